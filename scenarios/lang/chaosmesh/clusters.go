package chaosmesh

import (
	"slices"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// elsewhere reports a step that is not about the first cluster alone. A Workflow acts on the cluster to which it is applied.
func (x *export) elsewhere(p *placed) bool {
	s := x.scenario
	_, moves := p.Do.(scenarios.MoveClient)
	switch {
	case moves:
		x.gap(p, "Chaos Mesh cannot move clients", "change the load balancer or the DNS record")
	case slices.ContainsFunc(lang.Targets(p.Do), scenarios.Target.NamesClusters):
		x.gap(p, "a Workflow acts inside one cluster", "stop the machines, or block the routes between the clusters, in their cloud")
	case !lang.Global(p.Do) && s.ClusterOr(p.Cluster()) != s.Here:
		x.gap(p, "the Workflow is for the cluster "+s.Here, "export a scenario in which "+p.Cluster()+" is the first cluster")
	default:
		return false
	}
	return true
}
