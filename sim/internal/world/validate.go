package world

import (
	"slices"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// Validate checks the objects of a scenario against the API server's validation, which the parser does not do. It returns the errors with
// their positions in the files.
func Validate(s *scenarios.Scenario) scenarios.Problems { return inEach(s, cluster.Validate) }

// Warnings returns the warnings about a scenario: those of the parser, and what the storage and the definitions of custom kinds will refuse.
func Warnings(s *scenarios.Scenario) scenarios.Problems {
	return slices.Concat(scenarios.Problems(s.Warnings), inEach(s, cluster.Warn), inEach(s, cluster.WarnOfOthers))
}

// ResourceWarnings returns what kubectl apply refuses of the custom resources among some manifests, by the definitions among them.
func ResourceWarnings(manifests []scenarios.Manifest) scenarios.Problems {
	return cluster.WarnOfResources(manifests)
}

// inEach returns the problems of all clusters. One in a manifest that several of them have is listed once.
func inEach(s *scenarios.Scenario, find func(*scenarios.Scenario) scenarios.Problems) (all scenarios.Problems) {
	for _, name := range s.ClusterNames() {
		all = append(all, slices.DeleteFunc(find(s.In(name)), func(p scenarios.Problem) bool { return slices.Contains(all, p) })...)
	}
	return all
}
