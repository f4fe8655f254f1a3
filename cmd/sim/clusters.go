package main

import (
	"fmt"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
)

// checkContext returns an error if the flag --context names no cluster of the scenario.
func checkContext(s *scenarios.Scenario, context string) error {
	switch names := s.ClusterNames(); {
	case context == "" || slices.Contains(names, context):
		return nil
	case len(s.Clusters) == 0:
		return fmt.Errorf("--context chooses one of several clusters, but %s has no key clusters: remove the flag", s.Name)
	default:
		return fmt.Errorf("%s has no cluster %s: use --context with %s", s.Name, words.Quoted(context), words.OneOf(names))
	}
}
