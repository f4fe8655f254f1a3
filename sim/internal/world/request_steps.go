package world

import (
	"maps"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
)

// began returns the data of the event with which a step begins.
func began(do scenarios.Action) any {
	if _, is := do.(scenarios.Request); is {
		return record.Requested{}
	}
	return nil
}

// levelOf returns the level of the events about a step.
func levelOf(do scenarios.Action) Level {
	if a, is := do.(scenarios.Request); is && a.Routine() {
		return Detail
	}
	return Headline
}

// unannotated returns a scenario as its run knows it at the start: without what annotations say. The run adds that to the maps of the copy when
// the request comes, as the session did that recorded it.
func unannotated(s *scenarios.Scenario) *scenarios.Scenario {
	if !s.Served && !slices.ContainsFunc(s.Steps, func(step scenarios.Step) bool { _, is := step.Do.(scenarios.Request); return is }) {
		return s
	}
	return keepingRuns(s, func(p scenarios.Process) bool { return !p.Annotated })
}

// keepingRuns returns a copy of a scenario with its own maps of processes, which have those that keep accepts.
func keepingRuns(s *scenarios.Scenario, keep func(scenarios.Process) bool) *scenarios.Scenario {
	kept := func(all map[string]scenarios.Process) map[string]scenarios.Process {
		own := map[string]scenarios.Process{}
		maps.Copy(own, all)
		maps.DeleteFunc(own, func(_ string, p scenarios.Process) bool { return !keep(p) })
		return own
	}
	copied := *s
	copied.Runs, copied.Clusters = kept(s.Runs), slices.Clone(s.Clusters)
	for i := range copied.Clusters {
		if site := &copied.Clusters[i]; site.Name == s.Here {
			site.Runs = copied.Runs
		} else {
			site.Runs = kept(site.Runs)
		}
	}
	return &copied
}
