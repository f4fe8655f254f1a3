//go:build !js

package diagnose

import (
	"context"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/engine/fleet"
	"statefulsim/sim/why/cure"
)

// worthSharing is the number of events, and of objects in a dump, from which worker processes pay off. Each of them
// repeats the run before it tries a fix.
const worthSharing = 10_000

// Trials returns the tasks of a worker, which has come to the same answer as its parent.
func (a *Answer) Trials() fleet.Task {
	proof := cure.NewProof(a.rec, a.At, a.Findings)
	return func(ctx context.Context, i uint64) (any, error) { return proof.Attempt(ctx, int(i)), nil }
}

// TryFixes gives the findings the results of their fixes. Each worker must answer its tasks with Trials.
// input returns what a worker reads before its tasks; a panic in it ends only the trials.
// progress is called only for a real cluster, which each trial has to load again.
func (a *Answer) TryFixes(ctx context.Context, workers fleet.Fleet, input func() []byte,
	progress func(done, of int)) error {
	return a.Isolate("the trials of fixes", func() error {
		proof := cure.NewProof(a.rec, a.At, a.Findings)
		shared, err := a.share(ctx, workers, input, proof.Affordable())
		if err != nil {
			return err
		}
		if a.dump {
			proof.Telling(progress)
		}
		a.Findings = proof.Conclude(ctx, shared)
		return nil
	})
}

// share has workers make the first trials. Results are missing if sharing would not pay off, or if a worker could not
// read the scenario again. This process then makes those trials, with the same results. The error is a bug.
func (a *Answer) share(ctx context.Context, workers fleet.Fleet, input func() []byte,
	trials int) (map[int]cure.Result, error) {
	size := a.rec.Total()
	if d := a.rec.Scenario.From; d != nil {
		size += len(d.Objects)
	}
	workers = workers.AtMost(trials)
	if workers.Workers < 2 || size < worthSharing {
		return nil, nil
	}
	results := map[int]cure.Result{}
	take := func(task uint64, r cure.Result) error {
		results[int(task)] = r
		return nil
	}
	fail := func(task uint64, bug defect.Bug) error { return take(task, cure.Result{Bug: &bug}) }
	err := workers.Handing(input()).Isolated(fail).Run(ctx, fleet.Numbers(trials), fleet.Decoded(take))
	if bug := fleet.BugIn(err); bug != nil && ctx.Err() == nil {
		return nil, bug
	}
	return results, nil
}
