package command

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/story"
)

// byTime is the flag that lists Events in the order in which they last occurred.
const byTime = "--sort-by=.lastTimestamp"

var commonTables = []string{"pods", "sts", "pvc", "nodes"}

// listedBy returns the kinds that a word such as "pods", "sts,pvc" or "all" stands for.
func listedBy(word string, defined kinds.Catalog) []string {
	do, _ := cmdline.ParseIn("get "+word, defined)
	get, _ := do.(cmdline.Get)
	return get.Kinds
}

// isResource reports whether a line begins with the name of a resource instead of a verb, as in k9s.
func isResource(all []string, defined kinds.Catalog) bool {
	v, _ := verbOf(all)
	return v == nil && len(listedBy(all[0], defined)) > 0
}

// table returns the get command for a line such as "pods", "pods shop" or "sts -o wide".
func (t *parser) table(all []string) string {
	isNamespace := func(name string) bool {
		return slices.ContainsFunc(t.objects, func(o object) bool { return o.namespace == name })
	}
	switch {
	case len(all) == 1 && t.hasNamespaces(), len(all) == 2 && all[1] == "all":
		all = []string{all[0], "-A"}
	case len(all) == 2 && isNamespace(all[1]):
		all = []string{all[0], "-n", all[1]}
	}
	line := "get " + strings.Join(all, " ")
	output, _ := cmdline.CutFlag(all, "output")
	switch listed := listedBy(all[0], t.scenario.Kinds()); {
	case output == "" && slices.Equal(listed, []string{podKind}):
		if slices.ContainsFunc(podsOf(t.scene), func(p story.Pod) bool { return p.Role != "" }) {
			return line + " -o wide -L role"
		}
		return line + " -o wide"
	case slices.Equal(listed, []string{"Event"}):
		return line + " " + byTime
	}
	return line
}

// hasNamespaces reports whether anything is outside the default namespace.
func (t *parser) hasNamespaces() bool {
	return slices.ContainsFunc(t.objects, func(o object) bool {
		return o.namespace != "" && o.namespace != corev1.NamespaceDefault
	})
}

// tablesFor returns the names of resources that begin with a text. Rare ones need three letters, or they would hide
// the verbs.
func tablesFor(begun string, s *lang.Scenario) []string {
	names := slices.Clone(commonTables)
	if len(begun) >= 3 {
		for _, kind := range kinds.Nameable() {
			if plural := kind.GroupResource().Resource; !slices.Contains(names, plural) {
				names = append(names, plural)
			}
		}
		for _, custom := range s.Defined {
			names = append(names, custom.Plural)
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == begun || !strings.HasPrefix(name, begun) })
}

// tableDoc describes the name of a resource, or returns "".
func tableDoc(word string) string {
	if listed := listedBy(word, kinds.BuiltIn()); len(listed) == 1 {
		return "a live table with a row for each " + listed[0]
	}
	return ""
}
