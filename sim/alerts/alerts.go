// Package alerts answers "would anybody have been told?": it holds a scenario's alerting rules against the failures of its run.
//
// Run does it all. Underneath, Observe makes the series that Prometheus would have had, with a history before the run and the time after it, and
// Observation.Judge evaluates rules on them. All this happens after the run, so no trace depends on it.
package alerts

import (
	"context"

	"statefulsim/scenarios"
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

// Attach judges a recording by the rules of its scenario. It sets Recording.Alerts, and decides the expectations and notes about alerts. It costs
// nothing if the scenario has no rules. o are the options of the run. If ctx ends, the recording counts as interrupted.
func Attach(ctx context.Context, rec *sim.Recording, o sim.Options) error {
	if !Wanted(rec.Scenario) {
		return nil
	}
	var err error
	if !rec.Interrupted {
		var seen *Observation
		if seen, err = Observe(ctx, rec, o); err == nil {
			err = seen.Attach(ctx)
		}
	}
	if rec.Interrupted || err != nil && ctx.Err() != nil {
		rec.Interrupted = true
		leaveOpen(rec)
		return nil
	}
	return err
}
