package world

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"sync"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/core"
	"statefulsim/volume"
)

// Runner runs a scenario that keeps growing. It holds on to the world of its last run. If the next scenario only adds
// time and later steps, that world goes on, and its past is not simulated again. The trace is the same as with Run.
//
// Only a scenario that has Planned and expects nothing can go on. Other runs can take place between two calls.
type Runner struct {
	Seed     uint64
	Progress func(now time.Duration) // is called after each step of the loop; may be nil

	mu   sync.Mutex
	held *heldWorld
}

// Run returns the recording of a scenario, with logs. Its errors are those of the function Run, or the context's.
func (r *Runner) Run(ctx context.Context, s *scenarios.Scenario) (*Recording, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if s = s.In(""); !canPause(s) {
		return Run(ctx, s, r.options())
	}
	for tries := 1; ; tries++ {
		rec, err := r.try(ctx, s)
		if err != nil {
			return nil, err
		}
		if rec.Tries = tries; !rec.Disturbed || tries == mostTries {
			return rec, nil
		}
	}
}

func (r *Runner) try(ctx context.Context, s *scenarios.Scenario) (*Recording, error) {
	goesOn := r.held != nil && r.held.leadsTo(s)
	if !goesOn || len(s.Steps) > len(r.held.scenario.Steps) {
		if problems := Validate(s); len(problems) > 0 {
			return nil, problems
		}
	}
	if !goesOn {
		if err := r.restart(); err != nil {
			return nil, err
		}
	}
	rec, err := r.held.advance(ctx, s)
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

func (r *Runner) options() Options {
	return Options{Seed: r.Seed, Logs: true, Enough: func(now time.Duration, _ *Frame) bool {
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

// heldWorld is a world that pauses at the end of its scenario. It is the Pace of its loop.
type heldWorld struct {
	bubble  *engine.Resumable
	disks   *volume.Disks
	options Options
	w       *world

	// The caller and the bubble use these fields in turns.
	ctx      context.Context
	scenario *scenarios.Scenario // as the caller gave it; nil ends the world
	rec      *Recording          // the preview at the last pause, until the caller takes it
	paused   bool
}

// leadsTo reports whether the paused world is a state that the run of a scenario passes through.
func (h *heldWorld) leadsTo(s *scenarios.Scenario) bool {
	was := h.scenario
	if s.For < was.For || len(s.Steps) < len(was.Steps) {
		return false
	}
	kept, added := s.Steps[:len(was.Steps)], s.Steps[len(was.Steps):]
	rest := *s
	rest.For, rest.Steps = was.For, was.Steps
	same := func(a, b scenarios.Step) bool { return reflect.DeepEqual(a, b) }
	if !reflect.DeepEqual(&rest, was) || !slices.EqualFunc(kept, was.Steps, same) {
		return false
	}
	for i := range added {
		if !h.canAdd(&added[i], added[:i]) {
			return false
		}
	}
	return true
}

// canAdd reports whether the past would have been the same if the world had known of a step from the start.
func (h *heldWorld) canAdd(step *scenarios.Step, added []scenarios.Step) bool {
	if _, isRequest := step.Do.(scenarios.Request); isRequest || step.When != nil || cluster.AppliesPolicy(step) {
		return false
	}
	if len(added) > 0 {
		return slices.Equal(step.Follows, []string{added[len(added)-1].Name})
	}
	// A step that is queued from the start would displace any other event of its instant.
	return len(step.Follows) == 0 && step.At > h.w.Now() && h.w.Loop.Unused(step.At) == step.At
}

// advance runs the world to the end of a scenario.
func (h *heldWorld) advance(ctx context.Context, s *scenarios.Scenario) (*Recording, error) {
	h.ctx, h.scenario, h.paused = ctx, new(*s), false
	took := engine.Stopwatch()
	err := h.bubble.Run(ctx)
	disturbed := errors.Is(err, engine.ErrDisturbed)
	if err != nil && !disturbed {
		return nil, failure(s, h.options.Seed, h.disks, err)
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	rec := h.rec
	h.rec = nil
	rec.Wall, rec.Disturbed = took(), disturbed
	return rec, nil
}

func (h *heldWorld) close() error {
	var err error
	if h.paused {
		h.scenario = nil
		if err = h.bubble.Run(context.Background()); errors.Is(err, engine.ErrDisturbed) {
			err = nil
		}
	}
	return errors.Join(err, h.disks.Close())
}

// live is the life of the world in its bubble. It needs no reserveChance, since no real client draws numbers here.
func (h *heldWorld) live() {
	w, _ := newWorld(h.scenario, h.options.Seed, h.disks, nil)
	h.w, w.end, w.Loop.Alone = w, core.LongestSession+1, false
	w.recordLogs()
	w.Loop.SetPace(h)
	w.setUp()
	w.run(context.Background(), h.options)
	w.Loop.SetPace(nil) // peers need time to end
	w.shutDown()
}

// Allow implements engine.Pace.
func (h *heldWorld) Allow(now, until time.Duration) (allowed, wakes time.Duration) {
	for h.ctx.Err() == nil {
		if now < min(h.scenario.For, core.LongestSession) {
			return min(until, h.scenario.For, core.LongestSession), until
		}
		h.rec, h.paused = h.preview(), true
		if h.bubble.Pause(); h.scenario == nil {
			break
		}
		h.w.schedule(h.scenario.Steps[len(h.w.steps):])
		if head, ok := h.w.Loop.Head(); ok {
			until = min(until, head)
		}
	}
	h.w.end = now
	return now, now
}

func (h *heldWorld) preview() *Recording {
	rec := h.w.preview(h.w.Now())
	rec.Scenario.For, rec.Scenario.Steps = h.scenario.For, h.scenario.Steps
	rec.Hash = h.w.tape.End()
	return rec
}
