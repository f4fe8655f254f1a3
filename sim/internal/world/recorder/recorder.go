// Package recorder writes down what happens in a run: events, violations, processes, and the logs of databases.
package recorder

import (
	"io"
	"slices"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// Recorder adds events to a recording, and to the trace.
type Recorder struct {
	Retention Retention // may be changed before the run begins

	rec     *record.Recording
	tape    *trace.Tape   // the whole trace
	volumes *volume.Disks // nil: there are no pods
}

// usualEvents is the capacity for the events of a run of two minutes.
const usualEvents = 1 << 14

// New begins the recording of a run. out receives the whole trace, and may be nil.
func New(s *scenarios.Scenario, seed uint64, disks *volume.Disks, out io.Writer) *Recorder {
	rec := &record.Recording{
		Scenario: s, Seed: seed, Events: make([]trace.Event, 0, usualEvents),
		Frames: make([]record.Frame, 0, usualEvents/8),
	}
	return &Recorder{Retention: retentionFor(s), rec: rec, tape: trace.NewTape(out), volumes: disks}
}

// Recording returns the recording, which grows with the run.
func (r *Recorder) Recording() *record.Recording { return r.rec }

// Add adds an event to the recording and to the trace, and returns its number. It removes the directory of the volumes
// from errors, since that differs between runs.
func (r *Recorder) Add(e trace.Event) int {
	if r.volumes != nil {
		e.Detail = strings.ReplaceAll(e.Detail, r.volumes.Root(), "")
	}
	e.Seq = r.rec.Total() + 1
	if events := r.rec.Events; len(events) == cap(events) {
		r.rec.Events = slices.Grow(events, len(events)/2) // append would copy a long list more often
	}
	r.rec.Events = append(r.rec.Events, e)
	r.tape.Add(&r.rec.Events[len(r.rec.Events)-1])
	return e.Seq
}

// Flush writes the new events to the trace, and drops old details if the recording has become too long.
func (r *Recorder) Flush() {
	r.tape.Write()
	r.Retention.limit(r.rec)
}

// Hash returns the hash of the trace so far.
func (r *Recorder) Hash() string { return r.tape.End() }

// AddViolation records a violation. It fails the run, unless the scenario declares it in breaks.
func AddViolation(rec *record.Recording, v record.Violation) {
	if slices.Contains(rec.Scenario.Breaks, v.Invariant) {
		rec.Broken = append(rec.Broken, v)
	} else {
		rec.Violations = append(rec.Violations, v)
	}
}
