package command

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/kinds"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// Ambiguous is the error for a name that objects in several namespaces have.
type Ambiguous struct {
	Kind, Name string
	Candidates []string // as they are typed: "shop/mysql-2"
}

func (a *Ambiguous) Error() string {
	return words.Printable(fmt.Sprintf("%d namespaces have a %s named %s: which one do you mean? %s",
		len(a.Candidates), a.Kind, words.Quoted(a.Name), words.OneOf(a.Candidates)))
}

// The kinds that targets and fields of actions name.
const (
	podKind   = "Pod"
	setKind   = "StatefulSet"
	claimKind = "PersistentVolumeClaim"
)

// homes has the namespaces in which there is an object now, by its kind and name. A node is in the namespace "".
type homes map[[2]string][]string

func homesOf(objects []object) homes {
	h := make(homes, len(objects))
	for _, o := range objects {
		key := [2]string{o.kind, o.name}
		if all := h[key]; len(all) == 0 || all[len(all)-1] != o.namespace { // objects are sorted by namespace
			h[key] = append(all, o.namespace)
		}
	}
	return h
}

func (h homes) of(kind, name string) []string { return h[[2]string{kind, name}] }

// has reports whether there is an object of a name, which may have a namespace.
func (h homes) has(kind, written string) bool {
	namespace, name := lang.CutNamespace(written)
	return len(h.of(kind, name)) > 0 && (name == written || namespace != "" && slices.Contains(h.of(kind, name), namespace))
}

// shared reports whether several namespaces have an object of a name or, for a pod, a set that may create it.
func (h homes) shared(kind, name string) bool {
	if set, ordinal := identity.OfName(name); kind == podKind && ordinal >= 0 && h.shared(setKind, set) {
		return true
	}
	return len(h.of(kind, name)) > 1
}

// called returns the name of an object as it is typed: with its namespace only if the name alone is not enough.
func (h homes) called(kind, namespace, name string) string {
	if h.shared(kind, name) {
		return namespace + "/" + name
	}
	return name
}

// Written returns the name of a thing for a command line. In views a name alone is in the namespace default; in a line it may be ambiguous.
func Written(t inspect.Thing, scene *story.Scene) string {
	return homesOf(objectsIn(scene)).written(t)
}

func (h homes) written(t inspect.Thing) string {
	namespace, name := trace.SplitName(t.Name)
	for kind, word := range thingKinds {
		if word == t.Kind && h.shared(kind, name) {
			return namespace + "/" + name
		}
	}
	return t.Name
}

// bare removes the namespaces that are not needed from names.
func (t *parser) bare(all []string) []string {
	all = slices.Clone(all)
	for i, word := range all {
		namespace, name := lang.CutNamespace(word)
		has := func(kind string) bool { return t.homes.has(kind, word) }
		needs := func(kind string) bool { return has(kind) && t.homes.shared(kind, name) }
		if targeted := []string{podKind, setKind, claimKind}; namespace != "" && slices.ContainsFunc(simpleKinds, has) && !slices.ContainsFunc(targeted, needs) {
			all[i] = name
		}
	}
	return all
}

// runsOf returns what the set of a name runs, which may have a namespace.
func (t *parser) runsOf(set string) lang.Process {
	namespace, name := lang.CutNamespace(set)
	if homes := t.homes.of(setKind, name); namespace == "" && len(homes) == 1 {
		return t.scenario.Runs.In(homes[0], name)
	}
	return t.scenario.Runs[t.scenario.Runs.Find(set)]
}

// namespacesOf returns the namespaces that have an object of a name. A pod counts also while its set replaces it. For kinds that a scene
// does not show, it goes by the beginning of the scenario.
func (t *parser) namespacesOf(kind, name string) []string {
	all := slices.Clone(t.homes.of(kind, name))
	if of, ordinal := identity.OfName(name); kind == podKind && ordinal >= 0 && t.homes.shared(setKind, of) {
		for i := range t.scene.Sets {
			if set := &t.scene.Sets[i]; set.Name == of && ordinal < int(set.Replicas) {
				all = append(all, set.Namespace)
			}
		}
	}
	if !slices.Contains(simpleKinds, kind) {
		for obj := range lang.Initial[lang.Object](t.scenario) {
			if obj.GetName() == name && kinds.Of(obj).FullName() == kind {
				all = append(all, obj.GetNamespace())
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// unique returns an error of type *Ambiguous if a name needs a namespace.
func (t *parser) unique(kind, name string) error {
	all := t.namespacesOf(kind, name)
	if len(all) < 2 || t.stored {
		return nil
	}
	for i := range all {
		all[i] += "/" + name
	}
	return &Ambiguous{Kind: kind, Name: name, Candidates: all}
}

// uniqueTarget is unique for the names in a target.
func (t *parser) uniqueTarget(target lang.Target) error {
	switch {
	case target.Kind == lang.TargetPod:
		return t.unique(podKind, target.Name)
	case target.Set != "":
		return t.unique(setKind, target.Set)
	case target.Of != nil:
		return t.uniqueTarget(*target.Of)
	}
	for _, part := range target.Among {
		if err := t.uniqueTarget(part); err != nil {
			return err
		}
	}
	return nil
}

// namespaceFlag returns the namespace that a line names with kubectl's flag, or "".
func namespaceFlag(all []string) string {
	for i, word := range all {
		if (word == "-n" || word == "--namespace") && i+1 < len(all) {
			return all[i+1]
		}
		for _, flag := range []string{"--namespace=", "-n=", "-n"} {
			if namespace, is := strings.CutPrefix(word, flag); is {
				return namespace
			}
		}
	}
	return ""
}

// namespaceAsFlag turns "shop/mysql" and "statefulset/shop/mysql" in a kubectl command into what kubectl takes: the name, and -n shop.
func (t *parser) namespaceAsFlag(all []string) ([]string, error) {
	all = slices.Clone(all)
	for i := 1; i < len(all) && !strings.HasPrefix(all[i], "-"); i++ {
		kind, written := "", all[i]
		if strings.Count(written, "/") == 2 && !strings.ContainsAny(written, "=:") {
			at := strings.IndexByte(written, '/') + 1
			kind, written = written[:at], written[at:]
		}
		namespace, name := lang.CutNamespace(written)
		afterKind := kind != "" || kindCalled(all[i-1]) != "" && lang.ObjectName.MatchString(name)
		if namespace == "" || !afterKind && !t.exists(namespace, name) {
			continue
		}
		switch flag := namespaceFlag(all); flag {
		case "":
			all = append(all, "-n", namespace)
		case namespace:
		default:
			return nil, mistake("the command names two namespaces, "+flag+" and "+namespace, "give one command for each")
		}
		all[i] = kind + name
	}
	return all, nil
}

// exists reports whether a namespace has an object of a name, of any kind.
func (t *parser) exists(namespace, name string) bool {
	if slices.ContainsFunc(simpleKinds, func(kind string) bool { return t.homes.has(kind, namespace+"/"+name) }) {
		return true
	}
	for obj := range lang.Initial[lang.Object](t.scenario) {
		if obj.GetName() == name && obj.GetNamespace() == namespace {
			return true
		}
	}
	return false
}

// withNamespace appends the namespace, if the named object is not in the default one.
func (t *parser) withNamespace(all []string) ([]string, error) {
	if slices.ContainsFunc(all, isNamespaceFlag) {
		return all, nil
	}
	home := t.likelyNamespace(all)
	for _, o := range slices.Backward(t.namedIn(all)) {
		switch homes := t.namespacesOf(o.Kind, o.Name); len(homes) {
		case 1:
			home = homes[0]
			continue
		case 0: // its namespace would be guessed from the set of that name
			o.Kind = setKind
		}
		if err := t.unique(o.Kind, o.Name); err != nil {
			return nil, err
		}
	}
	if home == "" || home == corev1.NamespaceDefault {
		return all, nil
	}
	return append(all, "-n", home), nil
}

// likelyNamespace returns the namespace of any object whose name is in a command, or "". That finds a budget which is named like its set.
func (t *parser) likelyNamespace(all []string) (home string) {
	for _, word := range all[1:] {
		if strings.HasPrefix(word, "-") {
			break
		}
		for _, kind := range simpleKinds {
			for _, namespace := range t.homes.of(kind, word[strings.LastIndexByte(word, '/')+1:]) {
				if namespace != "" && home != corev1.NamespaceDefault {
					home = namespace
				}
			}
		}
	}
	return home
}

// inEveryNamespace returns the lines in which the last word of a line is continued to a name that needs its namespace.
func (t *parser) inEveryNamespace(line string) (lines []string) {
	at := strings.LastIndexByte(line, ' ') + 1
	if at == 0 || at == len(line) {
		return nil
	}
	for _, called := range t.things() {
		if namespace, name := lang.CutNamespace(called); namespace != "" && strings.HasPrefix(name, line[at:]) && !strings.HasPrefix(called, line[at:]) {
			lines = append(lines, line[:at]+called)
		}
	}
	return lines
}
