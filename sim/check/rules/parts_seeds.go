package rules

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/check/software"
)

// oneSeedHost finds masters of Elasticsearch or OpenSearch that all look for their cluster at one pod (Elasticsearch reference, "Discovery and cluster
// formation settings": discovery.seed_hosts lists the master-eligible nodes).
func (s *subject) oneSeedHost() []Spot {
	if !s.Duty(s.Set).Elects || s.Replicas < 2 || s.toldElsewhere() {
		return nil
	}
	seeds, founders := software.SeedHosts(s.serverTold())
	if len(seeds) != 1 || s.number(seeds[0]) < 0 {
		return nil
	}
	fix := "all master-eligible pods"
	if service := s.governing(); service != nil && service.Spec.ClusterIP == corev1.ClusterIPNone {
		fix += ", or the headless Service " + service.Name + " with publishNotReadyAddresses"
	}
	found := one(s.container(), "discovery.seed_hosts names only "+seeds[0]+" (fix: "+fix+")", "")
	found[0].Why = "While that pod is down, a node that starts finds no cluster. The drills do not show this: their nodes also look up the set's Service."
	if slices.Equal(seeds, founders) {
		found[0].Why += " If that pod loses its volume, it founds a second, empty cluster, because it is the only initial master too."
	}
	return found
}
