//go:build !slim

// Package live lets real programs use a world while it runs. It paces the loop, and turns each of their writes into a
// step of the scenario.
//
// Package sim exports its types, so their exported fields and methods are promised to users.
package live

import (
	"cmp"
	"context"
	"errors"
	"io"
	"math"
	"sync"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/internal/world/bugs"
	"statefulsim/sim/record"
)

// Live is the hold on a running world. Its methods may be called from any goroutine outside the bubble if it comes from
// Start, and from any goroutine inside if it comes from Hold. Those that only read never wait for the world.
//
// Every order becomes a step of the scenario, so sim.Run gives the same trace for the scenario of the final recording.
type Live struct {
	outside *engine.Outside // nil if the world is held from inside
	loop    *engine.Loop
	begins  time.Time
	names   []string
	done    chan struct{}

	mu       sync.Mutex
	throttle engine.Throttle
	patience time.Duration // as it was asked for
	orders   []*order      // that the loop has not taken
	open     map[*order]bool
	aside    *order // a call of Aside that waits
	ending   bool
	shown    // what readers see

	rec *record.Recording // with err the result, once done is closed
	err error
}

// Options are the options of a world that is held. Speed, Paused, Patience and Past count only for Start.
type Options struct {
	Seed    uint64
	DataDir string    // as in sim.Options
	Bug     string    // likewise
	Trace   io.Writer // likewise
	Logs    bool      // likewise

	Speed    float64       // virtual seconds for each real one, or FullSpeed; 0 means 1
	Paused   bool          // it begins at the speed 0
	Patience time.Duration // see SetPatience
	Past     time.Duration // how long the world has run already when Start returns

	Longest time.Duration // the virtual time at which it ends by itself; 0 means LongestSession
	Journal Journal       // may be nil
}

// Journal is told the scenario of a world piece by piece, each before it happens. So what it keeps replays all that was
// answered, and what ended the process. The loop calls it, and waits.
type Journal interface {
	Begin(*scenarios.Scenario) // with its own steps
	Add(*scenarios.Step)       // of an order
	Reach(time.Duration)       // the world may get to this time
}

// FullSpeed is the speed of a world that runs as fast as it can.
var FullSpeed = math.Inf(1)

const (
	// UsualPatience is the patience of a world that is faster than real time.
	UsualPatience = 20 * time.Millisecond
	// NoPatience turns patience off, except at full speed.
	NoPatience time.Duration = -1
	// LongestSession is the virtual time after which a world ends by itself.
	LongestSession = core.LongestSession
)

// ErrEnded is the error of an order to a world that has ended.
var ErrEnded = record.ErrEnded

// errBug is part of the error of the orders that were open when a world panicked.
var errBug = errors.New("this is a bug in sim, not in your request")

// Start runs a world in the background, paced by real time. See sim.Start.
func Start(ctx context.Context, s *scenarios.Scenario, o Options) (*Live, error) {
	plant, err := bugs.Planter(o.Bug)
	if err != nil {
		return nil, err
	}
	return StartWith(ctx, s, o, plant)
}

// StartWith is Start with a function that plants a bug in the first cluster, instead of Options.Bug.
func StartWith(ctx context.Context, s *scenarios.Scenario, o Options, plant func(*cluster.Cluster)) (*Live, error) {
	if err := checkSpeed(o.Speed); err != nil {
		return nil, err
	}
	outside, err := engine.NewOutside()
	if err != nil {
		return nil, err
	}
	begins := s.Begins
	if begins.IsZero() {
		begins = outside.Began.Add(-o.Past).UTC().Truncate(time.Second)
	}
	l := newLive(s, begins)
	l.outside, l.done = outside, make(chan struct{})
	caughtUp := l.add(&order{until: o.Past})
	outside.Run(func() {
		defer close(l.done)
		defer l.release(ErrEnded)
		defer context.AfterFunc(ctx, l.stop)()
		l.rec, l.err = (&session{Live: l, ctx: ctx, options: o}).run(s, plant)
	})
	if caughtUp.wait() != nil {
		_, err := l.End()
		return nil, cmp.Or(err, ctx.Err(), ErrEnded)
	}
	l.setOff(o, s.Begins.IsZero())
	return l, nil
}

// setOff gives a world that has caught up its speed. At 1x it also makes up for the time of its start, so that its date
// is the real one.
func (l *Live) setOff(o Options, today bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	speed, from, at := o.Speed, l.now, l.outside.Now()
	switch {
	case o.Paused:
		speed = 0
	case speed == 0 || speed == 1:
		if speed = 1; today {
			from, at = l.outside.Began.Sub(l.begins), 0
		}
	}
	l.throttle.Set(speed, from, at)
	l.patience = o.Patience
	l.paced()
}

// Hold runs a world, and f as a goroutine in its bubble of virtual time. See sim.Hold.
func Hold(ctx context.Context, s *scenarios.Scenario, o Options, f func(*Live)) (*record.Recording, error) {
	plant, err := bugs.Planter(o.Bug)
	if err != nil {
		return nil, err
	}
	begins := s.Begins
	if begins.IsZero() {
		begins = engine.Epoch
	}
	l := newLive(s, begins)
	l.throttle.Speed = FullSpeed
	return (&session{Live: l, ctx: ctx, options: o, holder: f}).run(s, plant)
}

func newLive(s *scenarios.Scenario, begins time.Time) *Live {
	return &Live{begins: begins, names: s.ClusterNames(), open: map[*order]bool{}}
}

// End ends the world and returns its recording, whose Scenario has all orders as steps. It may be called again, and
// after the world has ended by itself. In a function of Hold it returns nothing, and at once.
//
// If the world has panicked, the error is an *engine.Panic. The recording then has only the seed, the time, and the
// scenario that shows the bug again.
func (l *Live) End() (*record.Recording, error) {
	if l.stop(); l.outside == nil {
		return nil, nil
	}
	<-l.done
	return l.rec, l.err
}

// Done returns a channel that is closed when the world has ended.
func (l *Live) Done() <-chan struct{} { return l.done }

func (l *Live) stop() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.ending = true
	l.call()
}

// call makes the loop look at what has changed.
func (l *Live) call() {
	switch {
	case l.outside != nil:
		l.outside.Wake()
	case l.open != nil: // afterwards the caller may be outside the bubble
		l.loop.Call()
	}
}

// Clusters returns the names of the clusters. A world with only one has the name "".
func (l *Live) Clusters() []string { return l.names }

// Begins returns the date at which the world began.
func (l *Live) Begins() time.Time { return l.begins }

// Time returns the world's date.
func (l *Live) Time() time.Time { return l.begins.Add(l.Now()) }

// Now returns the virtual time since the world began.
func (l *Live) Now() time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.present()
}

// present is Now for a caller that has the lock. Time passes between two events too, while the loop sleeps.
func (l *Live) present() time.Duration {
	switch {
	case l.open == nil:
		return l.now
	case l.outside == nil:
		return l.loop.Present()
	}
	return max(l.now, min(l.throttle.Due(l.outside.Now()), l.until-1))
}
