package oncall

import (
	"context"
	"fmt"
	"slices"
	"time"

	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/view/narration"
)

// Reaction is how long after the page the best known fix starts at the latest.
const Reaction = time.Minute

// patience is how long after the page the best known fix must have worked.
const patience = 10 * time.Minute

// Score is the result of a shift.
type Score struct {
	Repaired bool
	Took     time.Duration // from the page until everything was healthy, or until the learner gave up
	Downtime time.Duration // of the client, including the time before the page
	Failing  bool          // that downtime has not ended
	Lost     int           // acknowledged writes
	Commands int           // that have changed the cluster
}

// Debrief is what the learner is told afterwards.
type Debrief struct {
	Incident   Incident
	Timeline   []narration.Moment // of the learner's run
	Your, Best Score
	BestFrom   time.Duration // how long after the page the best known fix has started
}

// Score returns the result so far.
func (s *Shift) Score() Score {
	health := s.Health()
	score := Score{
		Repaired: health.Repaired(),
		Took:     s.Elapsed(),
		Lost:     measure.LostWrites(s.Recording()),
		Failing:  s.Client(0).Err != nil,
	}
	for _, typed := range s.Transcript() {
		if !typed.Failed {
			score.Commands++
		}
	}
	if score.Repaired {
		score.Took -= health.For
	}
	for _, period := range narration.Of(s.story).Outages[0].Failing() {
		score.Downtime += period.Until - period.From
	}
	return score
}

// Debrief compares the shift with a run of the best known fix. If everything is healthy but has not been so for long
// enough, it first waits to see whether that lasts. It also returns the shift that it is about.
func (s *Shift) Debrief(ctx context.Context) (d *Debrief, last *Shift, err error) {
	if health := s.Health(); health.For > 0 && !health.Repaired() {
		if s, err = s.Wait(ctx, Hold-health.For); err != nil {
			return nil, nil, err
		}
	}
	best, err := s.Incident.solveAfter(ctx, s.simulate, s.reaction())
	if err != nil {
		return nil, nil, err
	}
	timeline := narration.Timeline(s.story, len(s.session.Base.Steps))
	return &Debrief{s.Incident, timeline, s.Score(), best.Score(), s.reaction()}, s, nil
}

// reaction returns the time from the page to the learner's first change, or Reaction if that is shorter. The best
// known fix starts then, so that pausing the clock gives no head start.
func (s *Shift) reaction() time.Duration {
	for i, typed := range s.Transcript() {
		if !typed.Failed {
			return min(s.session.Commands()[i].At-fork.JustAfter(s.Incident.PagedAt), Reaction)
		}
	}
	return Reaction
}

// Solve types the best known fix under the same rules as a learner, and waits until the incident is repaired.
func (in *Incident) Solve(ctx context.Context, simulate Simulate) (*Shift, error) {
	return in.solveAfter(ctx, simulate, Reaction)
}

func (in *Incident) solveAfter(ctx context.Context, simulate Simulate, pause time.Duration) (*Shift, error) {
	s, err := in.Begin(ctx, simulate)
	if err != nil {
		return nil, err
	}
	for _, line := range in.Fix {
		if s, err = s.untilIdle(ctx); err != nil {
			return nil, err
		}
		if s, err = s.typeAfter(ctx, pause, line); err != nil {
			return nil, fmt.Errorf("the fix of incident %s: %w", in.ID, err)
		}
		pause = 0 // a learner who has paused the clock needs no time to type either
	}
	for health := s.Health(); !health.Repaired(); health = s.Health() {
		if s.Elapsed() > patience {
			return nil, fmt.Errorf("the fix of incident %s has not worked after %s", in.ID, patience)
		}
		if s, err = s.Wait(ctx, Hold-health.For); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// untilIdle waits until every command has returned.
func (s *Shift) untilIdle(ctx context.Context) (_ *Shift, err error) {
	const glance = 200 * time.Millisecond
	running := func(typed Typed) bool { return typed.Running }
	for err == nil && slices.ContainsFunc(s.Transcript(), running) && s.Elapsed() <= patience {
		s, err = s.Wait(ctx, glance)
	}
	return s, err
}

// typeAfter waits, and then carries out a line that changes the cluster.
func (s *Shift) typeAfter(ctx context.Context, pause time.Duration, line string) (*Shift, error) {
	s, err := s.Wait(ctx, pause)
	if err != nil {
		return nil, err
	}
	order, err := s.Read(line, s.Incident.fixedManifest)
	if err != nil {
		return nil, err
	}
	return s.Do(ctx, order.Commands)
}

// Passed reports whether the learner has repaired the incident without losing acknowledged writes.
func (d *Debrief) Passed() bool { return d.Your.Repaired && d.Your.Lost == 0 }
