package main

import (
	"context"
	"os"

	"statefulsim/sim/check/against"
	"statefulsim/sim/check/runner"
)

// serve is the work of a worker process. It gets the manifests that its parent has read or rendered.
func (c *checking) serve(parent context.Context) error {
	order, err := fromParent()
	if err != nil {
		return err
	}
	var manifests []byte
	if c.against == nil { // the order of a comparison includes its manifests
		if manifests, err = fromParent(); err != nil {
			return err
		}
	}
	ctx, stop := workerContext(parent)
	defer stop()
	if c.against != nil {
		worker, err := against.NewWorker(order, c.options.Software)
		if err != nil {
			return err
		}
		return serveTasks(ctx, worker.Do)
	}
	tasks, err := runner.DrillTasks(ctx, c.request(), order, manifests)
	switch {
	case ctx.Err() != nil:
		return exit(wentBad) // the parent process reports it
	case err != nil:
		return blamed(err, os.Args[1:])
	}
	return serveTasks(ctx, tasks)
}
