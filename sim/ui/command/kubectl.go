package command

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/lang"
)

// kubectl parses a kubectl command without the word kubectl. It adds words that users may omit because the names imply them.
func (t *parser) kubectl(line string) (lang.Action, error) { return t.kubectlCommand(line) }

// kubectlCommand is kubectl with the type of its result.
func (t *parser) kubectlCommand(line string) (k lang.Kubectl, err error) {
	if line, err = t.spelledOut(line); err != nil {
		return k, err
	}
	line = t.scenario.Secrets.Kubectl(line)
	do, err := cmdline.ParseIn(line, t.scenario.Kinds())
	if err != nil {
		return k, worded(err)
	}
	objects, named := objectsOf(do)
	if !named {
		return t.withFiles(line, cmdline.Files(do))
	}
	return lang.Kubectl{Line: line, Do: do}, t.exist(objects)
}

// worded adds the fix to the text of an error of package cmdline.
func worded(err error) error {
	problem, is := errors.AsType[*cmdline.Problem](err)
	switch {
	case !is:
		return err
	case problem.Shell != 0:
		return noShell(problem.Shell)
	case problem.Field != "":
		return mistake(problem.What, "use edit KIND NAME or patch to change "+problem.Field)
	}
	return mistake(problem.What, fmt.Sprint(problem.Cure))
}

// verbFirst removes the word kubectl, or its usual alias k, and moves a namespace from before the verb to the end.
func verbFirst(all []string) (rest []string, saidKubectl bool) {
	if len(all) == 0 || all[0] != "kubectl" && all[0] != "k" {
		return all, false
	}
	rest = all[1:]
	if len(rest) > 0 && isNamespaceFlag(rest[0]) {
		if namespace, others := cmdline.CutFlag(rest, "namespace"); namespace != "" {
			rest = append(others, "-n", namespace)
		}
	}
	return rest, true
}

// exist rejects the names of objects that do not exist now.
func (t *parser) exist(objects cmdline.Objects) error {
	for _, o := range objects.Names {
		home := ""
		if cmdline.Namespaced(o.Kind) {
			home = cmp.Or(objects.Namespace, corev1.NamespaceDefault)
		}
		if !slices.Contains(simpleKinds, o.Kind) || slices.Contains(t.homes.of(o.Kind, o.Name), home) {
			continue // for other kinds, the command itself reports that
		}
		var there []string
		for _, other := range t.objects {
			if other.kind == o.Kind && other.namespace == home {
				there = append(there, other.name)
			}
		}
		if err := refused(strings.ToLower(o.Kind), o.Name, there); err != nil {
			return err
		}
	}
	return nil
}

// simpleKinds are the kinds whose objects a scene shows.
var simpleKinds = []string{"Pod", "StatefulSet", "Node", "Service", "PersistentVolumeClaim"}

// objectsOf returns the objects that a command is about. ok is false for a command about files.
func objectsOf(do cmdline.Command) (o cmdline.Objects, ok bool) {
	switch do := do.(type) {
	case cmdline.Apply:
		return o, false
	case cmdline.Delete:
		return do.Objects, len(do.Files) == 0
	case cmdline.Scale:
		return do.Objects, true
	case cmdline.SetImage:
		return do.Objects, true
	case cmdline.Patch:
		return do.Objects, true
	case cmdline.Rollout:
		return do.Objects, true
	case cmdline.Label:
		return do.Objects, true
	case cmdline.Taint:
		return do.Objects, true
	case cmdline.Cordon:
		return do.Objects, true
	case cmdline.Drain:
		return do.Objects, true
	case cmdline.Evict:
		return do.Objects, true
	}
	return o, true // get and wait may name objects that do not exist
}

// spelledOut adds what was omitted: the kind before a name that only one object has, --replicas before a number, * before an image, and the namespace
// of objects outside the default one.
func (t *parser) spelledOut(line string) (string, error) {
	all := pieces(line)
	if len(all) < 2 {
		return line, nil
	}
	named, err := t.namespaceAsFlag(all)
	if err != nil {
		return "", err
	}
	last := len(all) - 1 // of what was typed
	switch all = named; all[0] {
	case "set":
		if all[1] == "partition" {
			if all, err = t.partition(all[2:]); err != nil {
				return "", err
			}
			break
		}
		all = t.withKind(all, 2)
		if last += len(all) - len(named); all[1] == "image" && last == 4 && !strings.ContainsAny(all[last], "=") && !strings.HasPrefix(all[last], "-") {
			all[last] = "*=" + all[last]
		}
	case "rollout":
		all = t.withKind(all, 2)
	case "scale":
		all = t.withKind(all, 1)
		last += len(all) - len(named)
		if _, err := strconv.ParseUint(all[last], 10, 31); err == nil && all[last-1] != "--replicas" && all[last-1] != "--current-replicas" {
			all[last] = "--replicas=" + all[last]
		}
	case "delete", "label", "annotate", "patch", "taint", "wait", "get", "describe":
		all = t.withKind(all, 1)
	}
	all, err = t.withNamespace(all)
	return strings.Join(all, " "), err
}

// withKind inserts the kind before the word at an index, if that word is the name of an object.
func (t *parser) withKind(all []string, at int) []string {
	if at >= len(all) {
		return all
	}
	for _, name := range []string{namespaceFlag(all) + "/" + all[at], all[at]} {
		for _, kind := range simpleKinds {
			if t.homes.has(kind, name) {
				return slices.Insert(slices.Clone(all), at, strings.ToLower(kind))
			}
		}
	}
	return all
}

// namedIn returns the objects in namespaces that a command names, or none if it is not valid.
func (t *parser) namedIn(all []string) []cmdline.Name {
	do, _ := cmdline.ParseIn(strings.Join(all, " "), t.scenario.Kinds())
	objects, _ := objectsOf(do)
	switch do := do.(type) {
	case cmdline.Get:
		objects = do.Objects
	case cmdline.Wait:
		objects = do.Objects
	}
	return slices.DeleteFunc(objects.Names, func(o cmdline.Name) bool { return !cmdline.Namespaced(o.Kind) })
}

func isNamespaceFlag(word string) bool {
	return strings.HasPrefix(word, "-n") || strings.HasPrefix(word, "--namespace") || word == "-A" || word == "--all-namespaces"
}

// partition reads "set partition mysql 2", for which kubectl itself needs a patch.
func (t *parser) partition(rest []string) ([]string, error) {
	const usage = "set partition mysql 2"
	if len(rest) > 0 && rest[0] == "statefulset" {
		rest = rest[1:]
	}
	if len(rest) < 2 {
		return nil, mistake("set partition needs a set and a number", usage)
	}
	if err := t.missing(setKind, setKind, rest[0]); err != nil {
		return nil, err
	}
	n, err := strconv.ParseUint(rest[1], 10, 31)
	if err != nil {
		return nil, mistake(fmt.Sprintf("%q is not an ordinal", rest[1]), usage)
	}
	patch := fmt.Sprintf(`'{"spec":{"updateStrategy":{"rollingUpdate":{"partition":%d}}}}'`, n)
	return append([]string{"patch", "statefulset", rest[0], "-p", patch}, rest[2:]...), nil
}
