package scrape

import (
	"context"
	"slices"
	"time"

	"statefulsim/sim/alerts/series"
	"statefulsim/sim/engine"
	"statefulsim/sim/view/story"
)

// Interval is how often a target is scraped, unless its ServiceMonitor or PodMonitor says otherwise.
const Interval = 30 * time.Second

// timeout is how long Prometheus waits for an answer.
const timeout = 10 * time.Second

// Plan says which scrapes to play. Times count from the start of the run.
type Plan struct {
	Seed uint64 // gives each target its phase

	// All scrapes from Steady-History until Steady see the world as it is at Steady. With History 0, scrapes begin with the run, and see it
	// start.
	Steady, History time.Duration

	Until time.Duration // scrapes after the end of the run see its last state, up to this instant; 0: they end with the run

	Wanted func(metric string) bool // nil: all. Every target has up in any case
}

// Fill writes all scrapes of the story's cluster into db. It fails only if ctx ends.
func Fill(ctx context.Context, db *series.DB, s *story.Story, p Plan) error {
	if p.History == 0 {
		p.Steady = 0
	}
	f := &filler{world: worldOf(s, p), db: db, dice: engine.NewDice(p.Seed), known: map[string]bool{}}
	f.clock = db.Time
	f.discover(p.Steady)
	f.hold(p.Steady-p.History, p.Steady, p.Steady)

	// What depends on the age of an event needs a little longer than the run to settle.
	until := max(p.Until, s.Rec.Virtual) + 1
	settled := max(min(s.Rec.Virtual+statusLasts, until), p.Steady)
	for from := p.Steady; from < settled; from += Interval {
		if err := ctx.Err(); err != nil {
			return err
		}
		f.round(from, min(from+Interval, settled))
	}
	f.hold(settled, until, settled)
	return nil
}

// filler plays the scrapes of all targets.
type filler struct {
	*world
	db    *series.DB
	dice  *engine.Dice
	loops []*loop
	known map[string]bool // the keys of their targets
}

// loop is Prometheus' loop for one target.
type loop struct {
	*target
	phase  time.Duration
	follow time.Duration // the instant after its last scrape, if that succeeded
	ended  bool
}

// next returns the first instant at or after from at which the target is scraped.
func (l *loop) next(from time.Duration) time.Duration {
	return from + ((l.phase-from)%l.interval+l.interval)%l.interval
}

// discover starts a loop for each target that is new at an instant. Prometheus takes the phase from a hash of the target's labels too
// (prometheus/prometheus: scrape/target.go, offset).
func (f *filler) discover(at time.Duration) {
	for _, t := range f.at(at).targets() {
		if !f.known[t.key] {
			phase := time.Duration(f.dice.At("scrape", t.key, 0)%uint64(t.interval.Milliseconds())) * time.Millisecond
			f.known[t.key], f.loops = true, append(f.loops, &loop{target: t, phase: phase, follow: never})
		}
	}
}

// round plays the scrapes of a period that is no longer than Interval.
func (f *filler) round(from, until time.Duration) {
	f.discover(until - 1)
	for _, l := range f.loops {
		for at := l.next(from); at < until && !l.ended; at += l.interval {
			f.scrape(l, f.at(at))
		}
	}
	f.loops = slices.DeleteFunc(f.loops, func(l *loop) bool { return l.ended })
}

// hold plays the scrapes of a period in which the world stays as it is at an instant.
func (f *filler) hold(from, until, state time.Duration) {
	now := f.at(state)
	if now.away {
		return
	}
	for _, l := range f.loops {
		for at := l.next(from); at < until && !l.ended; at += l.interval {
			now.shows = at
			if f.scrape(l, now); !l.ticks {
				f.db.Repeat(l.key, l.interval, until-1)
				break
			}
		}
	}
}

// scrape plays one scrape. The series of a target that is no longer listed end at the instant at which it would have been scraped.
func (f *filler) scrape(l *loop, now *instant) {
	at, follows := now.shows, l.follow == now.shows
	l.follow = never
	switch {
	case now.away:
	case l.listed != nil && !l.listed(now):
		f.db.Scrape(l.key, at, nil)
		l.ended = true
		delete(f.known, l.key)
	case !l.answers(now):
		f.db.Scrape(l.key, at, func(emit series.Emit) { emit("up", 0, l.labels...) })
	case follows && l.same != nil && l.same(now):
		f.db.Repeat(l.key, l.interval, at)
		l.follow = at + l.interval
	default:
		f.db.Scrape(l.key, at, func(emit series.Emit) {
			emit("up", 1, l.labels...)
			if l.samples != nil {
				l.samples(now, l.labelled(f.wanted, emit))
			}
		})
		l.follow = at + l.interval
	}
}
