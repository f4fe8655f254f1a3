package explore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/explore/schedule"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/trace"
)

// Sweep runs one scenario repeatedly, each time with an additional fault after another event of the run.
type Sweep struct {
	base   *scenarios.Scenario
	seed   uint64
	action scenarios.Action
	last   time.Duration // how long a lasting fault stays
	points []sim.Event
}

// Point is the result of the fault after one event.
type Point struct {
	Seq      int     `json:"seq"`       // of the event
	At       float64 `json:"atSeconds"` // the time of the event; the fault follows right after it
	Event    string  `json:"event"`     // a description
	Verdict  string  `json:"verdict"`   // one of the constants below
	Message  string  `json:"message,omitempty"`
	Recovery float64 `json:"recoverySeconds"` // of the slowest failover; 0 if there was none
	Lost     int     `json:"lostWrites"`
}

// The possible results of a fault, from best to worst.
const (
	Survived = "survived"    // everything recovered
	NoTarget = "no target"   // the target did not exist
	NoQuorum = "quorum lost" // no recovery in time, and raft peers without a leader
	Stuck    = "no progress" // no recovery in time for another reason
	Lost     = "data lost"   // acknowledged writes are missing
	Violated = "broken"      // a violation of another invariant
)

// NewSweep runs the scenario once without an additional fault, and prepares one run for each of its events with at least this level.
func NewSweep(ctx context.Context, base *scenarios.Scenario, seed uint64, fault string, target string, level sim.Level) (*Sweep, error) {
	action, lasts, err := actionOn(fault, target)
	if err != nil {
		return nil, err
	}
	s := &Sweep{base: base, seed: seed, action: action}
	if err := s.possible(); err != nil {
		return nil, err
	}
	if lasts {
		s.last = time.Minute
	}
	rec, err := sim.Run(ctx, s.scenario(nil), sim.Options{Seed: seed, StopWhenDecided: true})
	if err == nil && rec.Interrupted {
		err = ctx.Err()
	}
	if err != nil {
		return nil, err
	}
	for _, e := range rec.Events {
		// Several events with the same time are one point, since nothing can happen between them.
		if n := len(s.points); e.Level <= level && (n == 0 || s.points[n-1].At < e.At) {
			s.points = append(s.points, e)
		}
	}
	return s, nil
}

// actionOn returns the action with this key and target.
func actionOn(key, target string) (a scenarios.Action, lasts bool, err error) {
	var known []string
	for _, kind := range scenarios.Actions() {
		if kind.Key == key {
			a, err = kind.Make(map[string]string{kind.Fields[0].Key: target})
			return a, kind.Lasts, err
		}
		known = append(known, kind.Key)
	}
	return nil, false, fmt.Errorf("%s is not a fault: %s", words.Quoted(key), words.DidYouMean(key, known))
}

// possible returns an error if the fault is invalid in this scenario, such as for a target that never exists.
func (s *Sweep) possible() error {
	_, err := scenarios.ParseStep(s.base, scenarios.Step{Name: "sweep", Do: s.action, Optional: true}.String())
	var problems scenarios.Problems
	if errors.As(err, &problems) {
		return fmt.Errorf("the fault %q: %s; %s", s.action, problems[0].What, problems[0].Cure) // its position is not in a file of the user
	}
	return err
}

// Len returns the number of points.
func (s *Sweep) Len() int { return len(s.points) }

// Point runs the scenario with the fault right after the i-th event.
func (s *Sweep) Point(ctx context.Context, i int) (Point, error) {
	e := s.points[i]
	p := Point{Seq: e.Seq, At: e.At.Seconds(), Event: e.Actor + ": " + e.Verb + " " + e.Kind + " " + e.Name, Verdict: Survived}
	if e.Reason != "" {
		p.Event += ", " + e.Reason
	}
	step := scenarios.Step{Name: "sweep", At: e.At + 1, For: s.last, Do: s.action, Optional: true}
	rec, err := sim.Run(ctx, s.scenario(&step), sim.Options{Seed: s.seed, StopWhenDecided: true})
	if err != nil {
		return p, err
	}
	for _, f := range rec.Failovers {
		p.Recovery = max(p.Recovery, f.Recovery.Seconds())
	}
	p.Lost = measure.LostWrites(rec)
	p.judge(rec)
	return p, nil
}

func (p *Point) judge(rec *sim.Recording) {
	first := firstFailure(rec)
	switch {
	case p.Lost > 0:
		p.Verdict, p.Message = Lost, fmt.Sprintf("%d acknowledged writes are missing", p.Lost)
	case first != nil && first.Invariant == "recovers":
		p.Verdict, p.Message = Stuck, first.Message
		if leaderless(rec) {
			p.Verdict = NoQuorum
		}
	case first != nil:
		p.Verdict, p.Message = Violated, first.Invariant+": "+first.Message
	case slices.ContainsFunc(rec.Events, func(e sim.Event) bool {
		return e.Kind == trace.KindStep && e.Name == "sweep" && e.Verb == trace.VerbSkip
	}):
		p.Verdict = NoTarget
	}
}

// leaderless reports whether members that need a quorum ran at the end, but none of them served: as the leader, if they have one.
func leaderless(rec *sim.Recording) bool {
	if len(rec.Frames) == 0 {
		return false
	}
	voters := false
	for _, m := range rec.Frames[len(rec.Frames)-1].Members {
		kind := scenarios.Process{Kind: m.Kind}.Is()
		if kind.Family != lang.Quorum {
			continue
		}
		if voters = true; m.Trouble == nil && (m.Leads || !kind.Leads) {
			return false
		}
	}
	return voters
}

// scenario returns the base with an additional step, which must recover.
func (s *Sweep) scenario(step *scenarios.Step) *scenarios.Scenario {
	c := *s.base
	c.Recovers, c.For = schedule.Patience, s.base.For+schedule.Patience
	c.Expect = slices.DeleteFunc(slices.Clone(c.Expect), func(e scenarios.Expectation) bool {
		return e.Mode != scenarios.Always && e.Mode != scenarios.Never
	})
	c.Steps = slices.Clone(c.Steps)
	for i := range c.Steps {
		c.Steps[i].Optional = true // the fault may remove their targets
	}
	if step != nil {
		c.Steps = append(c.Steps, *step)
	}
	return &c
}

// Bad reports whether the fault had lasting consequences.
func (p Point) Bad() bool { return p.Verdict != Survived && p.Verdict != NoTarget }

// Range is a series of consecutive bad points with the same result.
type Range struct {
	First, Last Point
	Events      int
}

// Ranges returns the ranges of bad points.
func Ranges(points []Point) (ranges []Range) {
	open := false
	for _, p := range points {
		switch last := len(ranges) - 1; {
		case !p.Bad():
			open = false
		case open && ranges[last].First.Verdict == p.Verdict:
			ranges[last].Last = p
			ranges[last].Events++
		default:
			ranges = append(ranges, Range{p, p, 1})
			open = true
		}
	}
	return ranges
}

// FirstPrimary returns the default target of a sweep: the primary of the first set that has one, or the first pod.
func FirstPrimary(s *scenarios.Scenario) (string, error) {
	first := ""
	for _, m := range s.Objects {
		set, is := m.Object.(*appsv1.StatefulSet)
		if !is {
			continue
		}
		if runs := s.Runs.Of(set); runs.Leads() {
			return "the primary of " + set.Name, nil
		}
		if first == "" {
			first = identity.PodName(set, identity.Start(set))
		}
	}
	if first == "" {
		return "", fmt.Errorf("scenario %s has no StatefulSet", s.Name)
	}
	return first, nil
}
