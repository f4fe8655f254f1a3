package layout

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

var (
	plainWord    = lazy.Regexp(`^\w[\w.-]*$`)
	onlyVariable = lazy.Regexp(`^\$[({]?(\w+)[)}]?$`)
)

// Zone returns the zone or rack that a setting gives a member, or "" if it has none or the manifest does not show which. A value that is computed at
// the start is assumed to be the zone of the node if it speaks of a zone: $ZONE, or a variable from the label topology.kubernetes.io/zone.
func Zone(n *member.Node, told workload.Configuration, names ...string) string {
	for _, v := range n.Spec().Env {
		if v.ValueFrom != nil && v.ValueFrom.FieldRef != nil { // the configuration has no value for these
			told = workload.Configuration(strings.ReplaceAll(string(told), v.Name+"=\n", v.Name+"="+fieldOf(v.ValueFrom.FieldRef)+"\n"))
		}
	}
	line, _ := told.Line(names...)
	value := told.Setting(names...)
	if use := onlyVariable.FindStringSubmatch(value); use != nil {
		if defined, _ := told.Line(use[1]); defined != "" {
			line, value = line+defined, defined
		}
	}
	switch {
	case plainWord.MatchString(value):
		return value
	case workload.Configuration(line).Mentions("zone"):
		return n.Zone
	}
	return ""
}

func fieldOf(field *corev1.ObjectFieldSelector) string { return "<" + field.FieldPath + ">" }

// Alternating orders members so that their zones take turns.
func Alternating(members []string, zoneOf func(member string) string) []string {
	turn, seen := map[string]int{}, map[string]int{}
	for _, name := range members {
		turn[name] = seen[zoneOf(name)]
		seen[zoneOf(name)]++
	}
	return slices.SortedStableFunc(slices.Values(members), func(a, b string) int {
		return cmp.Or(cmp.Compare(turn[a], turn[b]), cmp.Compare(zoneOf(a), zoneOf(b)))
	})
}

// Across takes the first of some candidates, but none from a zone that has more of the copies than another one with a candidate left.
func Across(candidates []string, copies int, zoneOf func(member string) string) (on []string) {
	has, left := map[string]int{}, slices.Clone(candidates)
	for len(on) < copies && len(left) > 0 {
		next := slices.MinFunc(left, func(a, b string) int { return cmp.Compare(has[zoneOf(a)], has[zoneOf(b)]) })
		on, left = append(on, next), slices.DeleteFunc(left, func(name string) bool { return name == next })
		has[zoneOf(next)]++
	}
	return on
}
