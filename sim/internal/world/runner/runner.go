// Package runner keeps a world between runs, so that an interactive session does not simulate its past again.
package runner

import (
	"context"
	"errors"
	"sync"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/world"
	"statefulsim/sim/internal/world/validation"
	"statefulsim/sim/record"
	"statefulsim/volume"
)

// Runner runs a scenario that keeps growing. It holds on to the world of its last run. If the next scenario only adds
// time and later steps, that world goes on, and its past is not simulated again. The trace is the same as with sim.Run.
//
// Only a scenario that has Planned and expects nothing can go on. Other runs can take place between two calls.
type Runner struct {
	Seed     uint64
	Progress func(now time.Duration) // is called after each step of the loop; may be nil

	mu   sync.Mutex
	held *heldWorld
}

// Run returns the recording of a scenario, with logs. Its errors are those of sim.Run, or the context's.
func (r *Runner) Run(ctx context.Context, s *scenarios.Scenario) (*record.Recording, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if s = s.In(""); !canPause(s) {
		return world.Run(ctx, s, r.options())
	}
	var tries engine.Tries
	for {
		rec, err := r.try(ctx, s, &tries)
		if err != nil {
			return nil, err
		}
		if !rec.Disturbed || rec.Tries == world.MostTries {
			return rec, nil
		}
	}
}

func (r *Runner) try(ctx context.Context, s *scenarios.Scenario, tries *engine.Tries) (*record.Recording, error) {
	goesOn := r.held != nil && r.held.leadsTo(s)
	if !goesOn || len(s.Steps) > len(r.held.scenario.Steps) {
		if problems := validation.Errors(s); len(problems) > 0 {
			return nil, problems
		}
	}
	if !goesOn {
		if err := r.restart(); err != nil {
			return nil, err
		}
	}
	rec, err := r.held.advance(ctx, s)
	if err == nil {
		rec.Disturbed = !tries.Confirm(rec.Hash, rec.Disturbed)
		rec.Tries = tries.Count()
	}
	if err != nil || rec.Disturbed { // the next call starts again, and so gets the true trace
		err = errors.Join(err, r.release())
	}
	return rec, err
}

// Close ends the world that the runner holds, and deletes its volumes.
func (r *Runner) Close() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.release()
}

func (r *Runner) options() world.Options {
	return world.Options{Seed: r.Seed, Logs: true, Enough: func(now time.Duration, _ *record.Frame) bool {
		if r.Progress != nil {
			r.Progress(now)
		}
		return false
	}}
}

func (r *Runner) restart() error {
	if err := r.release(); err != nil {
		return err
	}
	disks, err := volume.Open("", false)
	if err != nil {
		return err
	}
	r.held = &heldWorld{disks: disks, options: r.options()}
	r.held.bubble = engine.NewResumable(r.Seed, r.held.live)
	return nil
}

func (r *Runner) release() error {
	h := r.held
	if h == nil {
		return nil
	}
	r.held = nil
	return h.close()
}

// canPause reports whether a preview has everything that the end of the scenario's run would add.
func canPause(s *scenarios.Scenario) bool {
	return s.Planned > 0 && s.Recovers == 0 && len(s.Expect)+len(s.Breaks)+len(s.Notes) == 0
}
