package workloads

import (
	"slices"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// PlainClusters returns the clustered software of a real cluster that a scenario runs as independent servers, apart
// from the databases that are known already.
func PlainClusters(s *lang.Scenario, known []record.Unsimulated) (all []record.Unsimulated) {
	databases, _ := Of(s.From).Databases(Options{}) // only options can be wrong
	for _, d := range databases {
		u := record.Unsimulated{Kind: record.PlainServers, Name: trace.Name(d.Namespace, d.Name)}
		u.Misfit.Model = d.Model
		for _, m := range d.Members {
			for _, pod := range m.Pods {
				u.Objects = append(u.Objects, store.KeyOf(pod))
			}
		}
		isCluster := len(u.Objects) > 1 && (d.clustered || d.Needs != Neither)
		hasModel := func(m Member) bool { return m.Set != nil && s.Runs.Of(m.Set).Stores() }
		isSame := func(other record.Unsimulated) bool { return slices.Contains(other.Objects, u.Objects[0]) }
		if isCluster && !slices.ContainsFunc(d.Members, hasModel) && !slices.ContainsFunc(known, isSame) {
			all = append(all, u)
		}
	}
	return all
}
