package world

import (
	"slices"
	"time"

	"statefulsim/sim/internal/world/setup"
	"statefulsim/sim/record"
)

// Preview returns the recording as if the run ended at an instant before its next event. It counts the lost writes,
// but decides no expectation. The world can go on afterwards, and then changes nothing in the result.
func (w *World) Preview(end time.Duration) *record.Recording {
	w.logs.CatchUp(w.Now())
	// All parts of the world write to w.rec, so a copy takes its place while they complete it.
	own := *w.rec
	defer func() { *w.rec = own }()
	*w.rec = detached(own)
	w.conclude(end, w.judgeData)
	return new(*w.rec)
}

// detached copies the parts of a recording that a running world changes in place.
func detached(r record.Recording) record.Recording {
	r.Scenario = setup.Copy(r.Scenario)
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
	return r
}
