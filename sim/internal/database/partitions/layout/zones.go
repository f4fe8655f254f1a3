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

var plainWord = lazy.Regexp(`^\w[\w.-]*$`)

// Zone returns the zone or rack that a setting gives a member, or "" if it has none or the manifest does not show which. A value that is
// computed at the start is assumed to be the zone of the node if it may come from one: $ZONE, or the label topology.kubernetes.io/zone.
func Zone(n *member.Node, config *workload.Settings, names ...string) string {
	value := config.Text(names...)
	if value == "" || plainWord.MatchString(value) {
		return value
	}
	fromLabel := slices.ContainsFunc(n.Spec().Env, func(v corev1.EnvVar) bool {
		return v.ValueFrom != nil && v.ValueFrom.FieldRef != nil && strings.Contains(v.ValueFrom.FieldRef.FieldPath, "zone")
	})
	start := config.Start()
	looksUp := start.Reads("zone", "*-zone", "*_zone") || start.Touches("zone*") || start.Touches("*[-_]zone")
	if strings.Contains(strings.ToLower(value), "zone") || fromLabel || looksUp {
		return n.Zone
	}
	return ""
}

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
