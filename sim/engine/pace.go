package engine

import (
	"time"

	"statefulsim/sim/engine/defect"
)

// Pace decides when the time of a loop may pass.
type Pace interface {
	// Allow is called before time passes, while every other goroutine of the bubble is blocked. The clock stands still until it returns. The
	// loop wants to sleep from now until a later time. Allow returns how far it may go before it asks again, and when its sleep ends: earlier
	// than it wanted if Allow has queued an event.
	Allow(now, until time.Duration) (allowed, wakes time.Duration)
}

// SetPace makes the loop ask p before it sleeps, or nobody if p is nil. It must be called before any event is cancelled. The loop must not be Alone.
func (l *Loop) SetPace(p Pace) {
	l.pace, l.called, l.spent = p, make(chan struct{}, 1), map[time.Duration]bool{}
}

// sleepPaced sleeps in slices. It does not return between them, because the same run without a Pace would not.
func (l *Loop) sleepPaced(until time.Duration) {
	for {
		var allowed time.Duration
		if allowed, until = l.pace.Allow(l.now, until); len(l.wake) > 0 {
			return
		}
		l.timer.Reset(allowed - l.now)
		woken := false
		l.slice.share(func() {
			select {
			case <-l.timer.C:
			case <-l.called:
			case <-l.wake:
				woken = true
			}
		})
		l.timer.Stop()
		if l.now = time.Since(l.start); woken || l.now >= until {
			return
		}
		if l.Wait(); len(l.wake) > 0 {
			return
		}
		l.Collect()
	}
}

// Wait returns when every other goroutine of the bubble is blocked. Unlike Settle it is not a step of the run.
func (l *Loop) Wait() {
	l.waitForOthers()
	beats.Add(1)
}

// Aside calls f while the clock of the rest of the process runs, so f may wait for something outside. The bubble must have settled.
func (l *Loop) Aside(f func()) {
	rest(f)
	l.collectNow()
	l.rested = realTime()
	l.Woken() // this may be another thread
}

// Call makes a sleeping loop ask its Pace again at this instant. Only goroutines of the bubble may call it.
func (l *Loop) Call() { nudge(l.called) }

// Stirred returns when a mailbox last received an item. ok is false if none ever has.
func (l *Loop) Stirred() (at time.Duration, ok bool) { return l.stirred, l.stirred > 0 }

// Host runs f as a goroutine of the bubble. It calls ended in that goroutine afterwards, however f ends, with a *Panic if it panicked.
func (l *Loop) Host(f func(), ended func(error)) {
	go func() {
		defer func() { ended(defect.Caught(recover())) }()
		f()
	}()
}

// nudge sends to a channel unless that is full.
func nudge(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
