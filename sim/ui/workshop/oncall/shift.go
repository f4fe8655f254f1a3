package oncall

import (
	"context"
	"time"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim/record"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/view/story"
)

// Simulate runs a scenario with Seed. The Run of a sim.Runner does so without repeating the past.
type Simulate func(context.Context, *scenarios.Scenario) (*record.Recording, error)

// Shift is an attempt at an incident, up to its present. It is immutable: Wait and Do return the next state.
type Shift struct {
	Incident Incident

	simulate Simulate
	session  *session.Session
	story    *story.Story
}

// Begin simulates an incident up to its page.
func (in *Incident) Begin(ctx context.Context, simulate Simulate) (*Shift, error) {
	scenario, err := in.untilPage()
	if err != nil {
		return nil, err
	}
	return (&Shift{Incident: *in, simulate: simulate}).with(ctx, session.NewLive(scenario))
}

// Wait lets time pass.
func (s *Shift) Wait(ctx context.Context, d time.Duration) (*Shift, error) {
	next := s.session.Clone()
	next.Advance(next.End() + d)
	return s.with(ctx, next)
}

// Do carries out the commands that Read has found in a line.
func (s *Shift) Do(ctx context.Context, commands []fork.Command) (*Shift, error) {
	next := s.session.Clone()
	next.Act(commands...)
	return s.with(ctx, next)
}

func (s *Shift) with(ctx context.Context, next *session.Session) (*Shift, error) {
	rec, err := s.simulate(ctx, next.Scenario())
	if err != nil {
		return nil, err
	}
	return &Shift{Incident: s.Incident, simulate: s.simulate, session: next, story: story.Of(rec)}, nil
}

// Elapsed returns the time since the page.
func (s *Shift) Elapsed() time.Duration { return s.now() - s.Incident.PagedAt }

func (s *Shift) now() time.Duration { return s.session.End() }

// Scenario returns the incident with the learner's commands. It gives the cause away.
func (s *Shift) Scenario() *scenarios.Scenario { return s.session.Scenario() }

// Recording returns the run so far. It gives the cause away.
func (s *Shift) Recording() *record.Recording { return s.story.Rec }
