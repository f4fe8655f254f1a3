//go:build e2e

package e2e

import "strings"

// need is what a spec needs beyond an empty cluster at the speed of real time.
type need struct {
	spec     string   // a part of its name
	cannot   string   // why it cannot pass; then it is not run
	exec     bool     // it gets the stand-in for "kubectl exec", and is counted apart
	world    string   // a scenario in testdata, instead of plain.yaml
	mayBreak []string // invariants
	flags    string   // for sim serve
}

// hasty is for specs that look once, at once, and then expect five pods to be replaced one by one within a poll of 10 s. The cluster stands still
// during the first look, and is fast after it.
const hasty = "--speed 50x --patience 1s"

// forced is for specs that delete pods with a grace period of 0. The successor may then start while the old container still runs, as in a real cluster.
var forced = []string{"one-process-per-identity"}

var needs = []need{
	{spec: "should provide basic identity", cannot: "it runs hostname, find, dd, ln and cat in the containers"},
	{spec: "should creating a working CockroachDB cluster", cannot: "it runs SQL with the program cockroach of the image"},

	{spec: "should adopt matching orphans and release non-matching pods", exec: true, world: "paused.yaml"},
	{spec: "should not deadlock when a pod's predecessor fails", exec: true, world: "paused.yaml", mayBreak: forced},
	{spec: "should perform rolling updates and roll backs of template modifications", exec: true},
	{spec: "Scaling should happen in predictable order", exec: true},
	{spec: "Burst scaling should run to completion", exec: true},

	{spec: "should perform canary updates and phased rolling updates", mayBreak: forced},
	{spec: "should implement legacy replacement", mayBreak: forced},
	{spec: "StatefulSet Recreate Update Strategy", world: "recreate.yaml", flags: hasty},
}

// needOf returns what a spec needs.
func needOf(spec string) need {
	for _, n := range needs {
		if strings.Contains(spec, n.spec) {
			return n
		}
	}
	return need{}
}
