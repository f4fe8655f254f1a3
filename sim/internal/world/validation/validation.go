// Package validation checks the objects in each cluster of a scenario before it runs.
package validation

import (
	"slices"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// Errors returns what the API server would reject of a scenario's objects, with the positions in the files.
func Errors(s *scenarios.Scenario) scenarios.Problems { return inEach(s, cluster.Validate) }

// Warnings returns the warnings about a scenario: those of the parser, and what the storage and the definitions of
// custom kinds will refuse.
func Warnings(s *scenarios.Scenario) scenarios.Problems {
	return slices.Concat(scenarios.Problems(s.Warnings), inEach(s, cluster.Warn), inEach(s, cluster.WarnOfOthers))
}

// inEach returns the problems of all clusters. One in a manifest that several of them have is listed once.
func inEach(s *scenarios.Scenario, find func(*scenarios.Scenario) scenarios.Problems) (all scenarios.Problems) {
	for _, name := range s.ClusterNames() {
		all = append(all, slices.DeleteFunc(find(s.In(name)),
			func(p scenarios.Problem) bool { return slices.Contains(all, p) })...)
	}
	return all
}
