package failures

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/whatif"
	"statefulsim/sim/whatif/workloads"
)

// reached returns the databases that need their protocol in a failure: those that it hits, and those that are not well.
func (p *Plan) reached(f Failure) func(*workloads.Database) bool {
	hit := p.podsHit(f)
	return func(db *workloads.Database) bool {
		return slices.ContainsFunc(db.Members, func(m workloads.Member) bool {
			return slices.ContainsFunc(m.Pods, func(pod *corev1.Pod) bool { return hit[store.KeyOf(pod)] || !condition.PodReady(pod) })
		})
	}
}

// sleepers returns the nodes that need not run until a change reaches them. Those of the failure and of running databases must.
func (p *Plan) sleepers(f Failure, runs lang.Processes) []string {
	awake := map[string]bool{}
	for _, node := range p.nodes(f) {
		awake[node] = true
	}
	for _, db := range p.databases {
		for _, m := range db.Members {
			for _, pod := range m.Pods {
				awake[pod.Spec.NodeName] = awake[pod.Spec.NodeName] || m.Set != nil && runs.Of(m.Set).Kind != lang.Plain
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(p.calm), func(node string) bool { return awake[node] })
}

// doubtsShortcuts reports whether an outcome may be due to the shortcuts. A new pod that does not become Ready may be waiting for a pod that
// sleeps, or for a database that runs without its protocol.
func doubtsShortcuts(o *whatif.Outcome) bool {
	return slices.ContainsFunc(o.Workloads, func(w measure.Workload) bool { return w.Stalled > 0 })
}
