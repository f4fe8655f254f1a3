// Package core has what all parts of a run share: virtual time, seeded random choices, and the actor and cause of events.
package core

import (
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/trace"
)

// Run is a run as seen by one of its clusters. Only the loop's goroutine uses it.
type Run struct {
	*Present
	Dice        *engine.Dice // separate for each cluster, so that choices in one do not affect another
	ClusterName string       // the cluster's name; "" in a run that has only one
}

// Present is what all clusters of a run share: the loop, which owns the time, and the present actor and cause.
type Present struct {
	Loop *engine.Loop

	// The present actor, and the event that caused its action.
	Actor string
	Cause int

	hops   map[string]scenarios.Distribution
	record func(trace.Event) (seq int)

	Beyond time.Duration // when the run ends, if it may go on after its scenario; otherwise 0
}

// LongestSession is how long a cluster can be served. Nothing in such a run may depend on its length, which is known only at its end.
const LongestSession = 10 * 365 * 24 * time.Hour

// New returns a run that has not begun. record records each event and returns its number.
func New(s *scenarios.Scenario, seed uint64, record func(trace.Event) (seq int)) *Run {
	engine.SkipTo(s.Begins)
	r := &Run{Dice: engine.NewDice(seed), Present: &Present{Loop: engine.NewLoop(), hops: map[string]scenarios.Distribution{}, record: record}}
	if s.OpenEnded() {
		r.Beyond = LongestSession
	}
	for _, hop := range scenarios.Hops() {
		r.hops[hop.Name] = s.Latency(hop.Name)
	}
	return r
}

// In returns the same run as seen by another cluster.
func (r *Run) In(cluster string) *Run {
	return &Run{Present: r.Present, Dice: r.Dice.Apart(cluster), ClusterName: cluster}
}

// Prelude lets play drive the loop before the run begins, and records nothing meanwhile. It returns how long that took.
func (r *Run) Prelude(play func()) time.Duration {
	record := r.record
	r.record = func(trace.Event) int { return 0 }
	defer func() { r.record = record }()
	return r.Loop.Prelude(play)
}

// Now returns the time since the start of the run.
func (r *Run) Now() time.Duration { return r.Loop.Now() }

// Time returns the present time.
func (r *Run) Time() time.Time { return r.Loop.Time(r.Loop.Now()) }

// Since converts a time to the time since the start of the run.
func (r *Run) Since(t time.Time) time.Duration { return t.Sub(r.Loop.Time(0)) }

// Latency draws the duration of a hop. about distinguishes hops of one name.
func (r *Run) Latency(name, about string) time.Duration {
	return r.Draw(name, r.Dice.Throw(name, about))
}

// Draw returns the duration of a hop for the given random bits.
func (r *Run) Draw(name string, bits uint64) time.Duration { return r.hops[name].Draw(bits) }

// After calls f after a delay, as an action of the present actor.
func (r *Run) After(d time.Duration, f func()) *engine.Event {
	cause, actor := r.Cause, r.Actor
	return r.Loop.Push(r.Loop.Now()+d, func() { r.Because(cause, actor, f) })
}

// Because runs f as an action of this actor, caused by an earlier event.
func (r *Run) Because(cause int, actor string, f func()) {
	wasCause, wasActor := r.Cause, r.Actor
	r.Cause, r.Actor = cause, actor
	f()
	r.Cause, r.Actor = wasCause, wasActor
}

// Tell adds an event to the trace and returns its number. It sets the time, the actor and the cause.
func (r *Run) Tell(e trace.Event) (seq int) {
	e.At, e.Cause, e.Actor, e.Cluster = r.Loop.Now(), r.Cause, r.Actor, r.ClusterName
	e.Complete()
	return r.record(e)
}

// Causing returns the event that causes the present action.
func (r *Run) Causing() int { return r.Cause }
