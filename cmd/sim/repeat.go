package main

import (
	"context"
	"fmt"
	"os"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/engine"
	"statefulsim/sim/explore"
)

// repeat runs a scenario several times, or until the user interrupts it. Only the first run gets all options and has
// its alerts judged: of the others, only the traces count.
func repeat(ctx context.Context, s *scenarios.Scenario, o sim.Options, times int) (*explore.Repeats, error) {
	defer clearLine()
	runs, run := new(explore.Repeats), judge
	for runs.Done < times && !runs.Interrupted {
		rec, err := run(ctx, s, o)
		if err != nil {
			return nil, err
		}
		tellBusy(rec)
		runs.Add(rec)
		if times > 1 {
			progressLine(fmt.Sprintf("%d of %d runs", runs.Done, times))
		}
		run, o = simulate, sim.Options{Seed: o.Seed, Bug: o.Bug}
	}
	return runs, nil
}

// tellBusy warns if the computer was too busy for a run, or was suspended during it.
func tellBusy(rec *sim.Recording) {
	switch {
	case !engine.StopsClock(): // a delay of milliseconds causes another try here, which is not worth a message
		if rec.Disturbed && !rec.Interrupted {
			clearLine()
			fmt.Fprintln(os.Stderr, "warning: this computer was too busy to keep Raft in order; another run may differ")
		}
	case rec.Disturbed:
		clearLine()
		fmt.Fprintln(os.Stderr, "warning: this computer stalled for seconds during the run; another run may differ")
	case rec.Tries > 1:
		clearLine()
		fmt.Fprintf(os.Stderr, "this computer stalled for seconds, so sim repeated the run: %d tries in all\n", rec.Tries)
	}
}

// exitAfter returns the exit code that sums up all runs.
func exitAfter(runs *explore.Repeats, times int) error {
	switch {
	case runs.Difference != nil:
		return &bug{args: os.Args[1:], what: runs.Difference.String()}
	case runs.Interrupted && !runs.First.Interrupted:
		return interrupted("after %d of %d runs", runs.Done, times)
	}
	return outcome(!runs.Interrupted && runs.First.Passed(), nil)
}
