package world

import (
	"slices"
	"time"

	"statefulsim/scenarios"
)

// preview returns the recording as if the run ended at an instant before its next event. It counts the lost writes,
// but decides no expectation. The world can go on afterwards, and then changes nothing in the result.
func (w *world) preview(end time.Duration) *Recording {
	w.catchUpLogs()
	own, broken := w.rec, w.broken
	var results []ClientResult
	for _, c := range w.clients {
		results = append(results, c.result)
	}
	defer func() {
		w.rec, w.broken = own, broken
		for i, c := range w.clients {
			c.result = results[i]
		}
	}()
	w.rec = detached(*own)
	w.conclude(end, w.judgeData)
	w.rec.Holders = w.holders(w.rec.Lost)
	return w.rec
}

// detached copies the parts of a recording that a running world changes in place.
func detached(r Recording) *Recording {
	r.Scenario = keepingRuns(r.Scenario, func(scenarios.Process) bool { return true })
	r.Events, r.Frames = slices.Clone(r.Events), slices.Clone(r.Frames)
	r.Expectations, r.Notes = slices.Clone(r.Expectations), slices.Clone(r.Notes)
	r.Violations, r.Broken = slices.Clone(r.Violations), slices.Clone(r.Broken)
	r.Processes, r.Lives = slices.Clone(r.Processes), slices.Clone(r.Lives)
	r.Doubles, r.SplitBrains = slices.Clone(r.Doubles), slices.Clone(r.SplitBrains)
	r.Primaries, r.Failovers = slices.Clone(r.Primaries), slices.Clone(r.Failovers)
	r.Cuts, r.Blackouts = slices.Clone(r.Cuts), slices.Clone(r.Blackouts)
	r.Requests = slices.Clip(r.Requests) // the world only appends to them
	r.FailedLookups = slices.Clone(r.FailedLookups)
	r.Copies, r.Drains = slices.Clone(r.Copies), slices.Clone(r.Drains)
	r.Logs, r.Ballots = slices.Clone(r.Logs), slices.Clone(r.Ballots)
	for i := range r.Failovers {
		r.Failovers[i].Phases = slices.Clone(r.Failovers[i].Phases)
	}
	return &r
}
