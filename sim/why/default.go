package why

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
)

// inDefault adds -n default to the commands of a finding's cures if the manifests name that namespace: the reader's context may have another one.
// Objects without a namespace are in that of the context, and their commands need nothing.
func (s *scan) inDefault(f *Finding) {
	if !slices.ContainsFunc(s.Rec.Scenario.Objects, func(m lang.Manifest) bool { return m.ExplicitNamespace() == corev1.NamespaceDefault }) {
		return
	}
	for i := range f.Cure {
		c := &f.Cure[i]
		if !c.Typed() {
			continue
		}
		commands := strings.Split(c.line, and)
		for j, command := range commands {
			if !strings.Contains(command, " -n ") && !clusterWide(strings.Fields(command)) {
				before, after, more := strings.Cut(command, " -- ") // what the container is to run
				if commands[j] = before + " -n " + corev1.NamespaceDefault; more {
					commands[j] += " -- " + after
				}
			}
		}
		explicit := typed(strings.Join(commands, and))
		c.line, c.Do = explicit.line, explicit.Do
	}
}

// clusterWide reports whether a command is about objects that are in no namespace.
func clusterWide(command []string) bool {
	if len(command) < 3 || slices.Contains([]string{"taint", "drain", "cordon", "uncordon"}, command[1]) {
		return true
	}
	name, _, _ := strings.Cut(command[2], "/")
	return slices.ContainsFunc(kinds.All(), func(k kinds.Kind) bool {
		return !k.Namespaced() && slices.Contains([]string{strings.ToLower(k.String()), k.GroupResource().Resource, k.Short()}, name)
	})
}
