//go:build !slim

package live

import (
	"fmt"
	"math"
	"time"
)

// Speed returns the virtual seconds for each real one that were asked for: 0 if the world is paused, or FullSpeed.
func (l *Live) Speed() float64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.throttle.Speed
}

// SetSpeed changes the speed. 0 pauses the world: orders are still carried out, and each takes a nanosecond. It cuts
// short a call of Step. It has no effect in a function of Hold.
func (l *Live) SetSpeed(speed float64) error {
	if err := checkSpeed(speed); err != nil || l.outside == nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.throttle.Set(speed, l.present(), l.outside.Now())
	for o := range l.open {
		o.until = 0
	}
	l.paced()
	return nil
}

func checkSpeed(speed float64) error {
	if speed < 0 || math.IsNaN(speed) {
		return fmt.Errorf("the speed %v is not a factor of 0 or more", speed)
	}
	return nil
}

// Patience returns for how long the world stands still after Touch at its present speed.
func (l *Live) Patience() time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.throttle.Patience
}

// SetPatience sets for how long the world stands still after a request, so that clients can react at the same virtual
// instant. 0 means UsualPatience above 1x and in the steps of a paused world, and none otherwise.
func (l *Live) SetPatience(d time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.patience = d
	l.paced()
}

// paced is called after the speed or the patience has changed.
func (l *Live) paced() {
	switch t := &l.throttle; {
	case l.outside == nil:
	case l.patience > 0:
		t.Patience = l.patience
	case t.Speed == FullSpeed, l.patience == 0 && (t.Speed > 1 || t.Speed == 0):
		t.Patience = UsualPatience
	default:
		t.Patience = 0
	}
	l.call()
}

// Touch tells a patient world that a client has read something, or that a watch was sent a change. Request does so by
// itself.
func (l *Live) Touch() {
	if l.outside != nil {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.throttle.Touch(l.outside.Now())
	}
}

// OnClock returns how long a virtual duration takes on the caller's clock at the present speed. It is 0 for a world
// that is paused or at full speed.
func (l *Live) OnClock(d time.Duration) time.Duration {
	if l.outside == nil || d == 0 {
		return d
	}
	if speed := l.Speed(); speed > 0 {
		return time.Duration(min(float64(d)/speed, float64(LongestSession)))
	}
	return 0
}
