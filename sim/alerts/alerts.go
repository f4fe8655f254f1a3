// Package alerts answers "would anybody have been told?": it holds a scenario's alerting rules against the failures of its run.
//
// Run does it all. Underneath, Observe makes the series that Prometheus would have had, with a history before the run and the time after it, and
// Observation.Judge evaluates rules on them. All this happens after the run, so no trace depends on it.
package alerts

import (
	"context"
	"maps"
	"slices"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
)

// Run is sim.Run followed by Attach. It reads the rules first: a mistake in them is an error of type scenarios.Problems, and nothing runs.
func Run(ctx context.Context, s *scenarios.Scenario, o sim.Options) (*sim.Recording, error) {
	if problems := Validate(s); len(problems) > 0 {
		return nil, problems
	}
	rec, err := sim.Run(ctx, s, o)
	if err == nil {
		err = Attach(ctx, rec, o)
	}
	if err != nil {
		return nil, err
	}
	return rec, nil
}

// Wanted reports whether a scenario has rules: in Alerts, or as PrometheusRules among its manifests or those of its steps.
func Wanted(s *scenarios.Scenario) bool { return len(s.Alerts.Rules) > 0 || len(allObjects(s)) > 0 }

// allObjects returns the PrometheusRules of all clusters, and those in the files of commands.
func allObjects(s *scenarios.Scenario) (all []scenarios.Manifest) {
	for _, name := range s.ClusterNames() {
		all = append(all, ruleObjects(s.In(name).Objects, s.In(name).Others)...)
	}
	for _, step := range s.Steps {
		if k, is := step.Do.(scenarios.Kubectl); is {
			for _, name := range slices.Sorted(maps.Keys(k.Files)) {
				all = append(all, ruleObjects(k.Files[name])...)
			}
		}
	}
	return all
}

func ruleObjects(lists ...[]scenarios.Manifest) (found []scenarios.Manifest) {
	for _, m := range slices.Concat(lists...) {
		if o, is := m.Object.(*kinds.Other); is && lang.IsRules(o.APIVersion, o.Kind) {
			found = append(found, m)
		}
	}
	return found
}

// questions returns the expectations and the conditions of notes that are about alerts.
func questions(s *scenarios.Scenario) []scenarios.Expectation {
	all := slices.Clone(s.Expect)
	for _, note := range s.Notes {
		all = append(all, note.Expectation)
	}
	return slices.DeleteFunc(all, func(e scenarios.Expectation) bool { return !e.That.AboutAlerts() })
}
