package kubecmd

import (
	"cmp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
)

// CloudNativePG names a PVC like its pod, pg-1. The StatefulSet that stands in for its pods has to add a prefix:
// pgdata-pg-1. Fixes use the real name, and a run translates it back.

// WithRealClaims returns the line with the names that real operators give to the PVCs of a scenario.
func (l Line) WithRealClaims(s *lang.Scenario) Line {
	rename := func(namespace, name string) string {
		prefix, _ := claimPrefix(s, namespace, name)
		return strings.TrimPrefix(name, prefix)
	}
	l = slices.Clone(l)
	for i, c := range l {
		c.Do = renameClaims(c.Do, rename)
		l[i] = c.RenameRetained(rename)
	}
	return l
}

// WithSimulatedClaims returns a command with the names that these PVCs have in a run.
func WithSimulatedClaims(s *lang.Scenario, command cmdline.Command) cmdline.Command {
	return renameClaims(command, func(namespace, name string) string {
		if prefix, has := claimPrefix(s, namespace, name); !has {
			return prefix + name
		}
		return name
	})
}

// claimPrefix returns the prefix that a PVC has only in a run, or "", and whether the name has it.
func claimPrefix(s *lang.Scenario, namespace, name string) (prefix string, has bool) {
	stem, _ := identity.OfName(name)
	for _, m := range s.Objects {
		if m.Object.GetNamespace() != cmp.Or(namespace, metav1.NamespaceDefault) {
			continue
		}
		set := m.Object.GetName()
		if set == name && store.KindOf(m.Object) == store.PersistentVolumeClaim {
			return "", false
		}
		if m.MadeFor == nil {
			continue
		}
		if made := m.MadeFor.In(set); made != nil && (stem == set || stem == made.Prefix+set) {
			prefix, has = made.Prefix, stem != set
		}
	}
	return prefix, has
}

func renameClaims(command cmdline.Command, rename func(namespace, name string) string) cmdline.Command {
	in := func(o *cmdline.Objects) {
		o.Names = slices.Clone(o.Names)
		for i, n := range o.Names {
			if n.Kind == store.PersistentVolumeClaim.FullName() {
				o.Names[i].Name = rename(o.Namespace, n.Name)
			}
		}
	}
	switch do := command.(type) {
	case cmdline.Delete:
		in(&do.Objects)
		return do
	case cmdline.Label:
		in(&do.Objects)
		return do
	case cmdline.Patch:
		in(&do.Objects)
		return do
	case cmdline.Wait:
		in(&do.Objects)
		return do
	}
	return command
}
