package diagnose

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
)

// mostSilent is how many silent nodes are named.
const mostSilent = 6

// silentNodes says which nodes of a dump do not report, and whether they are whole zones; "" if all report.
func silentNodes(d *lang.Dump) string {
	var names, dead []string
	silent, all := map[string]int{}, map[string]int{}
	unknown := func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionUnknown
	}
	for node := range lang.Dumped[*corev1.Node](d) {
		zone := node.Labels[corev1.LabelTopologyZone]
		if all[zone]++; slices.ContainsFunc(node.Status.Conditions, unknown) {
			names = append(names, node.Name)
			silent[zone]++
		}
	}
	n, inDead := len(names), 0
	if n == 0 {
		return ""
	}
	for _, zone := range slices.Sorted(maps.Keys(silent)) {
		if zone != "" && silent[zone] == all[zone] {
			dead, inDead = append(dead, zone), inDead+all[zone]
		}
	}
	if slices.Sort(names); n > mostSilent+1 {
		names = append(names[:mostSilent], fmt.Sprintf("%d more", n-mostSilent))
	}
	text := words.Count(n, "node") + words.Plural(n, " is", " are") + " silent: " + words.And(names) + "."
	zones := words.Plural(len(dead), "the whole zone ", "the whole zones ") + words.And(dead)
	switch inDead {
	case 0:
		return text
	case n:
		return text + " That is " + zones + "."
	}
	return text + " That includes " + zones + "."
}
