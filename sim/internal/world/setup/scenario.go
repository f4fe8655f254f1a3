package setup

import (
	"maps"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/sim/whatif/workloads"
)

// Recognised returns a scenario in which each set of its real cluster runs what its profile says, unless the scenario
// says otherwise. It has its own Runs, since a run changes those of databases that do not form.
func Recognised(s *scenarios.Scenario) *scenarios.Scenario {
	if s.From == nil {
		return s
	}
	s = Copy(s)
	if !workloads.Assigned(s) {
		all, _ := workloads.Of(s.From).Databases(workloads.Options{}) // only Options.Runs can be wrong
		workloads.Assign(s, all, nil)
	}
	return s
}

// Unannotated returns a scenario as its run knows it at the start: without what annotations say. The run adds that to
// the maps of the copy when the request comes, as the session did that recorded it.
func Unannotated(s *scenarios.Scenario) *scenarios.Scenario {
	isRequest := func(step scenarios.Step) bool {
		_, is := step.Do.(scenarios.Request)
		return is
	}
	if !s.Served && !slices.ContainsFunc(s.Steps, isRequest) {
		return s
	}
	return keepingRuns(s, func(p scenarios.Process) bool { return !p.Annotated })
}

// Copy returns a copy of a scenario that does not change when a run learns what the pods of a set run.
func Copy(s *scenarios.Scenario) *scenarios.Scenario {
	return keepingRuns(s, func(scenarios.Process) bool { return true })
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
