package explore

import (
	"fmt"

	"statefulsim/sim"
)

// Repeats compares runs of one scenario with one seed, whose traces must all be the same.
type Repeats struct {
	First       *sim.Recording
	Done        int // completed runs; the first counts even if it was interrupted
	Interrupted bool
	Difference  *Difference // the first; nil if there is none

	hashes map[string]bool
}

// Difference is where a trace first differs from the first run's trace.
type Difference struct {
	Run     int // counted from 1
	Line    int // 0 if the events that were kept do not show it
	Was, Is string
}

func (d *Difference) String() string {
	text := fmt.Sprintf("the traces of run 1 and run %d differ", d.Run)
	if d.Line > 0 {
		text += fmt.Sprintf(", first in line %d:\n- %s\n+ %s", d.Line, d.Was, d.Is)
	}
	return text
}

// Add compares a run with the first one, unless it was interrupted.
func (r *Repeats) Add(rec *sim.Recording) {
	r.Interrupted = rec.Interrupted
	if r.First == nil {
		r.First, r.hashes = rec, map[string]bool{}
	} else if rec.Interrupted {
		return
	}
	r.Done++
	r.hashes[rec.Hash] = true
	if r.Difference == nil && rec.Hash != r.First.Hash {
		line, was, is := sim.FirstDifference(r.First.Events, rec.Events)
		r.Difference = &Difference{Run: r.Done, Line: line, Was: was, Is: is}
	}
}

// Traces counts the different traces.
func (r *Repeats) Traces() int { return len(r.hashes) }
