package runner

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/internal/world"
	"statefulsim/sim/record"
	"statefulsim/volume"
)

// heldWorld is a world that pauses at the end of its scenario. It is the Pace of its loop.
type heldWorld struct {
	bubble  *engine.Resumable
	disks   *volume.Disks
	options world.Options
	w       *world.World

	// The caller and the bubble use these fields in turns.
	ctx      context.Context
	scenario *scenarios.Scenario // as the caller gave it; nil ends the world
	rec      *record.Recording   // the preview at the last pause, until the caller takes it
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
	return len(step.Follows) == 0 && step.At > h.w.Now() && h.w.Loop().Unused(step.At) == step.At
}

// advance runs the world to the end of a scenario.
func (h *heldWorld) advance(ctx context.Context, s *scenarios.Scenario) (*record.Recording, error) {
	h.ctx, h.scenario, h.paused = ctx, new(*s), false
	took := engine.Stopwatch()
	err := h.bubble.Run(ctx)
	disturbed := errors.Is(err, engine.ErrDisturbed)
	if err != nil && !disturbed {
		return nil, world.Failure(s, h.options.Seed, h.disks, err)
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

// live is the life of the world in its bubble. It needs no world.ReserveChance, since no real client draws numbers
// here.
func (h *heldWorld) live() {
	w := world.New(h.scenario, h.options, h.disks)
	h.w = w
	w.SetEnd(core.LongestSession + 1)
	w.Loop().Alone = false
	w.Loop().SetPace(h)
	w.SetUp()
	w.Play(context.Background())
	w.Loop().SetPace(nil) // peers need time to end
	w.ShutDown()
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
		h.w.Steps().Add(h.scenario.Steps[len(h.w.Steps().All()):])
		if head, ok := h.w.Loop().Head(); ok {
			until = min(until, head)
		}
	}
	h.w.SetEnd(now)
	return now, now
}

func (h *heldWorld) preview() *record.Recording {
	rec := h.w.Preview(h.w.Now())
	rec.Scenario.For, rec.Scenario.Steps = h.scenario.For, h.scenario.Steps
	rec.Hash = h.w.Recorder().Hash()
	return rec
}
