package members

import (
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
)

// WholeOf returns all the data of a set and of those that it is joined with, as one part.
func (t *Tracker) WholeOf(set store.Key) workload.Part {
	set.Name = t.cluster.Scenario.DatabaseOf(set.Namespace, set.Name)
	return workload.Part{Set: set}
}

// JoinedWith returns the sets that joins ties to a set, that itself first. They need not exist.
func (t *Tracker) JoinedWith(set store.Key) []store.Key {
	all := []store.Key{set}
	for _, name := range t.cluster.Scenario.Runs.SetsIn(set.Namespace) {
		if other := (store.Key{Kind: set.Kind, Namespace: set.Namespace, Name: name}); other != set &&
			t.WholeOf(other) == t.WholeOf(set) {
			all = append(all, other)
		}
	}
	return all
}

// PeersOf returns the running members of a set, and those of joined sets that are their equals. The sets of a database
// in parts have roles of their own, and so do Sentinels.
func (t *Tracker) PeersOf(set store.Key) (all []*cluster.Process) {
	own := t.cluster.Scenario.Runs.In(set.Namespace, set.Name)
	for _, other := range t.JoinedWith(set) {
		if other == set || !own.Is().Divides &&
			t.cluster.Scenario.Runs.In(other.Namespace, other.Name).Watches() == own.Watches() {
			all = append(all, t.cluster.MembersOf(other)...)
		}
	}
	return all
}

// Selects reports whether a Service selects the pods of the process's set, in whatever role.
func Selects(service *corev1.Service, p *cluster.Process) bool {
	for key, value := range service.Spec.Selector {
		if !p.Sandbox.Machine.Cluster.Labelling(p.Sandbox.Set).Has(key) && p.Sandbox.Pod.Labels[key] != value {
			return false
		}
	}
	return service.Namespace == p.Sandbox.Set.Namespace && len(service.Spec.Selector) > 0
}
