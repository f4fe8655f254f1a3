package main

import (
	"context"
	"encoding/json"
	"errors"
	"os"

	"statefulsim/sim"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/explore"
	"statefulsim/sim/why/cure"
)

// worthSharing is the number of events, and of objects in a dump, from which worker processes pay off. Each of them repeats the run before it tries a cure.
const worthSharing = 10_000

// share tries the cures in worker processes, and returns the results. The caller must try the cures that are missing, because sharing would not pay
// off or a worker could not read the scenario again. The results are the same either way. The error is a bug.
func (f *whyFlags) share(ctx context.Context, rec *sim.Recording, proof *cure.Proof) (map[int]cure.Result, error) {
	count := proof.Affordable()
	results := map[int]cure.Result{}
	workers := isolatedFleet(min(f.workers, count), f.from.handOver(), func(task uint64, bug defect.Bug) error {
		results[int(task)] = cure.Result{Bug: &bug}
		return nil
	})
	work := rec.Total()
	if d := rec.Scenario.From; d != nil {
		work += len(d.Objects)
	}
	if workers.Workers < 2 || work < worthSharing {
		return nil, nil
	}
	tasks := explore.Seeds{Count: uint64(count)}
	err := workers.Run(ctx, tasks.All(), func(task uint64, answer []byte) error {
		var r cure.Result
		if err := json.Unmarshal(answer, &r); err != nil {
			return err
		}
		results[int(task)] = r
		return nil
	})
	if ours, is := errors.AsType[*bug](blamed(err, os.Args[1:])); is && ctx.Err() == nil {
		return nil, ours
	}
	return results, nil
}
