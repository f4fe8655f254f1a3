package engine

import (
	"math"
	"time"
)

// Throttle decides how far virtual time may have passed at a real time. It reads no clock. The zero value is paused.
type Throttle struct {
	Speed    float64       // virtual seconds for each real one: 0 is paused, and +Inf as fast as possible. See Set
	Patience time.Duration // for how long the world stands still after Touch

	base, since     time.Duration // it is base in the world when it is since outside
	rush            time.Duration // up to here the world runs as fast as possible
	stands, resumes time.Duration // the latest standstill, in real time
}

const (
	// longestStandstill keeps clients that never pause from stopping the world for good. It then runs for as long as its patience is.
	longestStandstill = time.Second
	// mostDebt is how much real time a fast world makes up for after it has fallen behind. Up to 1x it makes up for all, to keep its date.
	mostDebt = time.Second
	// shortestWait gathers the events of a busy world, since each wait has its price.
	shortestWait = 2 * time.Millisecond
	// longestWait stands for no end.
	longestWait = time.Hour
)

// Set changes the speed when it is now in the world and at outside. It ends a rush.
func (t *Throttle) Set(speed float64, now, at time.Duration) {
	t.Speed, t.base, t.since, t.rush = speed, now, at, 0
}

// Rush lets the world run as fast as possible until a time, even if it is paused.
func (t *Throttle) Rush(until time.Duration) { t.rush = max(t.rush, until) }

// Touch says that somebody outside has asked for something, or has been told of something.
func (t *Throttle) Touch(at time.Duration) {
	if t.Patience == 0 {
		return
	}
	if at >= t.resumes+t.Patience {
		t.stands = at
	}
	if at < t.stands+longestStandstill {
		t.resumes = at + t.Patience
		t.base, t.since = t.Due(at), t.resumes
	}
}

// Stands reports whether the world waits for those outside.
func (t *Throttle) Stands(at time.Duration) bool { return at < t.resumes }

// Due returns the virtual time that a finite speed gives for a real time.
func (t *Throttle) Due(at time.Duration) time.Duration {
	if math.IsInf(t.Speed, 1) {
		return t.base
	}
	return t.base + time.Duration(min(t.Speed*float64(max(at-t.since, 0)), 1<<61))
}

// Allow returns how far a world may go that wants to sleep from now until a later time. If that is not so far, wait is the real time after
// which to ask again. told says that those outside have just been told of the present instant, so that their answer belongs to it.
func (t *Throttle) Allow(now, until, at time.Duration, told bool) (allowed, wait time.Duration) {
	switch {
	case t.Stands(at):
		if t.base = max(now, min(t.base, until-1)); told {
			t.base = now
		}
		return t.base, t.resumes - at
	case math.IsInf(t.Speed, 1):
		t.base = now
		return until, 0
	case now < t.rush:
		allowed = min(until, t.rush)
		t.base, t.since = now, at
		return allowed, 0
	case t.Speed == 0:
		t.base = max(now, min(t.base, until-1))
		return t.base, longestWait
	}
	due := t.Due(at)
	if due < now || t.Speed > 1 && float64(due-now) > t.Speed*float64(mostDebt) && due >= until {
		t.base, t.since, due = max(now, min(due, until)), at, max(now, min(due, until))
	}
	if due >= until {
		return until, 0
	}
	return due, max(shortestWait, time.Duration(min(float64(until-due)/t.Speed, float64(longestWait))))
}
