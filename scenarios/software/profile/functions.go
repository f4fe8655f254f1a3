package profile

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/google/cel-go/cel"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"statefulsim/controller/imageref"
	"statefulsim/scenarios/software/settings"
)

// function is one that conditions can call with strings, or a variable.
type function struct {
	doc    string
	least  int // arguments
	result *cel.Type
	call   func(e *evaluation, args []string) any
}

// variables and functions are all that conditions have beside the settings of their profile. init fills them, since some evaluate others.
var variables, functions map[string]function

func init() {
	variable := func(doc string, result *cel.Type, value func(e *evaluation) any) function {
		return function{doc: doc, result: result, call: func(e *evaluation, _ []string) any { return value(e) }}
	}
	variables = map[string]function{
		"replicas":   variable("the number of pods", cel.IntType, func(e *evaluation) any { return e.Workload.Replicas }),
		"ordinal":    variable("that of the pod", cel.IntType, func(e *evaluation) any { return e.member.Ordinal }),
		"podName":    variable("the pod's name", cel.StringType, func(e *evaluation) any { return e.member.Name }),
		"podIP":      variable("what stands for the pod's address", cel.StringType, func(*evaluation) any { return settings.PodIP }),
		"image":      variable("the name of the entry of images that matches, or ''", cel.StringType, func(e *evaluation) any { return e.Image }),
		"imageName":  variable("the last two parts of the image's name", cel.StringType, func(e *evaluation) any { return lastTwo(e.Container.Image) }),
		"entrypoint": variable("a script of the image starts the server", cel.BoolType, func(e *evaluation) any { return e.config.Entrypoint }),
		"args":       variable("the server's arguments", stringList, func(e *evaluation) any { return e.config.Args }),
		"operands":   variable("those of them that are no flags", stringList, func(e *evaluation) any { return e.config.Operands }),
		"mode":       variable("the name of the mode", cel.StringType, (*evaluation).modeName),
		"container":  variable("the server's container, as in the manifest", cel.DynType, func(e *evaluation) any { return fields(e.Container) }),
		"pod":        variable("the pod's spec, as in the manifest", cel.DynType, func(e *evaluation) any { return fields(e.member.Spec) }),
		"all":        variable("in a runbook: the pods of each role", cel.DynType, func(e *evaluation) any { return e.scope.All }),
		"the":        variable("in a runbook: the first pod of each role", cel.DynType, func(e *evaluation) any { return e.scope.the() }),
		"it":         variable("in a runbook: the pod for which a line is repeated", cel.DynType, func(e *evaluation) any { return e.scope.It }),
		"given":      variable("in a runbook: the other values that the model names", cel.DynType, func(e *evaluation) any { return e.scope.Given }),
	}
	functions = map[string]function{
		"since": {"the image is of this version or a newer one", 1, cel.BoolType,
			func(e *evaluation, a []string) any { return Since(e.Container.Image, a[0]) }},
		"before": {"it is known to be of an older version", 1, cel.BoolType,
			func(e *evaluation, a []string) any { return Before(e.Container.Image, a[0]) }},
		"get":         {"the value of a key of the configuration, or ''", 1, cel.StringType, (*evaluation).get},
		"isSet":       {"one of these keys, or blocks, is set", 1, cel.BoolType, (*evaluation).isSet},
		"every":       {"all values that these keys are given", 1, stringList, (*evaluation).every},
		"keys":        {"the keys in a block, from there on; all with ''", 1, stringList, (*evaluation).keys},
		"across":      {"the values, other than '', that a setting has in any pod and any way of starting", 1, stringList, (*evaluation).across},
		"variable":    {"the value of the first of these variables that is set, or ''", 1, cel.StringType, (*evaluation).variable},
		"hasVariable": {"a variable that matches one of these patterns is set", 1, cel.BoolType, (*evaluation).hasVariable},
		"mounted":     {"a volume is mounted exactly at one of these paths", 1, cel.BoolType, (*evaluation).mounted},
		"files":       {"the mounted or written files that match a pattern", 1, stringList, (*evaluation).files},
		"beside":      {"another container of the pod has an image whose name matches one of these patterns", 1, cel.BoolType, (*evaluation).beside},
		"runs": {"a container, a hook or a Job may run a command such as 'redis-cli --cluster create'", 1, cel.BoolType,
			func(e *evaluation, a []string) any { return e.Runs(a...) }},
		"attempts": {"the first of these commands that a later start may run, even one that then fails; or ''", 1, cel.StringType, (*evaluation).attempts},
		"diesOf": {"the first of these commands whose failure ends each later start of some pod that has kept its data; or ''", 1, cel.StringType,
			(*evaluation).diesOf},
		"quantity": {"a size such as '1Gi' in bytes, or 0", 1, cel.IntType,
			func(_ *evaluation, a []string) any { n, _ := Bytes(a[0]); return n }},
	}
}

// Reference returns the meaning of each variable, and of each function with "()" behind its name.
func Reference() map[string]string {
	all := map[string]string{}
	for name, v := range variables {
		all[name] = v.doc
	}
	for name, f := range functions {
		all[name+"()"] = f.doc
	}
	return all
}

func fields(object any) map[string]any {
	all, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(object) // it is a type of the API
	return all
}

// use notes a fact that is no setting of the profile.
func (e *evaluation) use(name string, f settings.Fact) {
	e.used = append(e.used, Fact{Name: name, Fact: f})
}

func (e *evaluation) modeName() any {
	choice := e.Mode()
	e.used = append(e.used, choice.Unknown...)
	return cmp.Or(choice.Mode, &Mode{}).Name
}

func (e *evaluation) get(keys []string) any {
	f := e.config.Get(keys...)
	e.use(keys[0], f)
	return f.Value
}

func (e *evaluation) isSet(keys []string) any {
	for _, key := range keys {
		if all := append(e.config.All(key), e.config.Under(key)...); all != nil {
			e.use(key, settings.Fact{Value: all[0].Value, Ground: settings.Read, From: all[0].From})
			return true
		}
	}
	e.get(keys)
	return false
}

func (e *evaluation) every(keys []string) any {
	e.get(keys)
	values := []string{}
	for _, entry := range e.config.All(keys...) {
		values = append(values, entry.Value)
	}
	return values
}

func (e *evaluation) keys(args []string) any {
	entries, keys := e.config.Entries, []string{}
	if args[0] != "" {
		e.isSet(args[:1])
		entries = e.config.Under(args[0])
	}
	for _, entry := range entries {
		if !slices.Contains(keys, entry.Key) {
			keys = append(keys, entry.Key)
		}
	}
	return keys
}

// across is in doubt only if it finds nothing: a value that only the run tells is a value all the same.
func (e *evaluation) across(args []string) any {
	facts, values := e.values(args[0]), []string{}
	for _, f := range facts {
		if f.Value != "" {
			values = append(values, f.Value)
		}
	}
	if len(values) == 0 {
		e.used = append(e.used, facts...)
	}
	return values
}

func (e *evaluation) variable(names []string) any {
	for _, name := range names {
		if v, is := e.config.Env.Vars[name]; is {
			e.use(name, (&settings.Config{Entries: []settings.Entry{{Value: v.Value, From: v.From}}}).Get(""))
			return v.Value
		}
	}
	e.hasVariable(names)
	return ""
}

func (e *evaluation) hasVariable(patterns []string) any {
	env := e.config.Env
	if slices.ContainsFunc(env.Names(), func(name string) bool { return matchesAny(patterns, name) }) {
		return true
	}
	for _, ref := range env.Missing {
		e.use(patterns[0], settings.Fact{Ground: settings.Unknown, Why: "the " + ref.String() + " is not in these files"})
	}
	return false
}

func (e *evaluation) mounted(dirs []string) any {
	return slices.ContainsFunc(e.Container.VolumeMounts, func(m corev1.VolumeMount) bool { return slices.Contains(dirs, path.Clean(m.MountPath)) })
}

func (e *evaluation) files(args []string) any {
	return append([]string{}, e.config.Way.Files.Glob(args[0])...)
}

func (e *evaluation) beside(patterns []string) any {
	return slices.ContainsFunc(slices.Concat(e.member.Spec.InitContainers, e.member.Spec.Containers), func(c corev1.Container) bool {
		return c.Name != e.Container.Name && matchesAny(patterns, strings.ToLower(imageref.Parse(c.Image).Name))
	})
}
