package main

import (
	"context"
	"fmt"
	"io"
	"os"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

// repetition is one scenario, run several times with the same seed.
type repetition struct {
	scenario *scenarios.Scenario
	seed     uint64
	bug      string    // a deliberate bug in the simulator; "" for none
	times    int       // at least 1
	logs     bool      // for the first run only
	dataDir  string    // for the first run only
	trace    io.Writer // for the first run only

	first       *sim.Recording
	done        int             // completed runs; the first counts even if it was interrupted
	traces      map[string]bool // by hash
	difference  string          // where a trace first differed from that of the first run; "" if none did
	interrupted bool
}

// run runs the scenario as often as requested, or until the user interrupts it.
func (r *repetition) run(ctx context.Context) error {
	r.traces = map[string]bool{}
	defer clearLine()
	for r.done < r.times {
		o := sim.Options{Seed: r.seed, Bug: r.bug}
		run := simulate
		if r.first == nil {
			o.DataDir, o.Trace, o.Logs, run = r.dataDir, r.trace, r.logs, judge // of the others, only the traces count
		}
		rec, err := run(ctx, r.scenario, o)
		if err != nil {
			return err
		}
		tellBusy(rec)
		r.interrupted = rec.Interrupted
		if r.first != nil && r.interrupted {
			return nil
		}
		r.add(rec)
		if r.interrupted {
			return nil
		}
		if r.times > 1 {
			progressLine(fmt.Sprintf("%d of %d runs", r.done, r.times))
		}
	}
	return nil
}

// tellBusy warns if the computer was too busy for a run, or was suspended during it.
func tellBusy(rec *sim.Recording) {
	switch {
	case rec.Disturbed:
		clearLine()
		fmt.Fprintln(os.Stderr, "warning: this computer stalled for seconds during the run; another run may differ")
	case rec.Tries > 1:
		clearLine()
		fmt.Fprintf(os.Stderr, "this computer stalled for seconds, so sim repeated the run: %d tries in all\n", rec.Tries)
	}
}

func (r *repetition) add(rec *sim.Recording) {
	r.done++
	r.traces[rec.Hash] = true
	if r.first == nil {
		r.first = rec
	}
	if r.difference == "" && rec.Hash != r.first.Hash {
		line, was, is := sim.FirstDifference(r.first.Events, rec.Events)
		if r.difference = fmt.Sprintf("the traces of run 1 and run %d differ", r.done); line > 0 {
			r.difference += fmt.Sprintf(", first in line %d:\n- %s\n+ %s", line, was, is)
		}
	}
}

// verdict returns the error that sums up all runs.
func (r *repetition) verdict() error {
	switch {
	case r.difference != "":
		return &bug{args: os.Args[1:], what: r.difference}
	case r.interrupted && !r.first.Interrupted:
		return interrupted("after %d of %d runs", r.done, r.times)
	case r.interrupted, !r.first.Passed():
		return exit(wentBad)
	}
	return nil
}
