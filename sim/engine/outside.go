package engine

import (
	"os"
	"runtime"
	"runtime/debug"
	"time"
)

// Outside is real time and the rest of the process, for a loop that shares its processor with them. A timer that is made in a bubble is
// virtual, so a goroutine outside keeps the alarm.
type Outside struct {
	Began time.Time // the date at which Now is 0

	zero     int64
	breathed time.Duration // when the rest of the process last had a turn
	woken    chan struct{}
	alarms   chan time.Duration
	rang     chan struct{}

	// A byte through this pipe comes back on polled, after the runtime has looked at all connections.
	pipe   *os.File
	polled chan struct{}
}

// NewOutside must be called outside any bubble. Run must be called then.
func NewOutside() (*Outside, error) {
	r, w, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	one := func() chan struct{} { return make(chan struct{}, 1) }
	o := &Outside{Began: time.Now(), zero: realTime(), woken: one(), alarms: make(chan time.Duration), rang: one(), pipe: w, polled: one()}
	go o.ring()
	go o.echo(r)
	return o, nil
}

// Run calls f in a goroutine of its own, and then frees everything that o holds.
func (o *Outside) Run(f func()) {
	go func() {
		defer o.pipe.Close()
		defer close(o.alarms)
		f()
	}()
}

func (o *Outside) ring() {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	for {
		select {
		case after, open := <-o.alarms:
			if !open {
				return
			}
			timer.Reset(after)
		case <-timer.C:
			nudge(o.rang)
		}
	}
}

func (o *Outside) echo(r *os.File) {
	defer close(o.polled)
	defer r.Close()
	for b := make([]byte, 1); ; o.polled <- struct{}{} {
		if _, err := r.Read(b); err != nil {
			return
		}
	}
}

// Now returns the real time since Began. Any goroutine may call it.
func (o *Outside) Now() time.Duration { return time.Duration(realTime() - o.zero) }

// Wake ends the loop's present or next Wait. Any goroutine may call it.
func (o *Outside) Wake() { nudge(o.woken) }

// Heed undoes the calls of Wake so far, for a loop that is about to look at their reasons.
func (o *Outside) Heed() {
	select {
	case <-o.woken:
	default:
	}
}

const (
	// collectAfter is how long a loop waits before it turns the garbage collector on. That stops the world twice, which is too much for each
	// of many short waits.
	collectAfter = 20 * time.Millisecond
	// breatheEvery is for how long a busy loop keeps the processor.
	breatheEvery = 2 * time.Millisecond
)

// Wait lets the rest of the process run for at most d, or until Wake is called. The bubble must have settled. It does not count as stuck.
func (o *Outside) Wait(l *Loop, d time.Duration) {
	o.rest(l, func() {
		if o.woke(min(d, collectAfter)) || d <= collectAfter {
			return
		}
		defer debug.SetGCPercent(debug.SetGCPercent(100))
		o.woke(d - collectAfter)
	})
}

// woke waits for at most d, and reports whether Wake ended that.
func (o *Outside) woke(d time.Duration) bool {
	o.alarms <- d
	select {
	case <-o.rang: // an earlier alarm
	default:
	}
	select {
	case <-o.woken:
		return true
	case <-o.rang:
		return false
	}
}

// Breathe gives the rest of the process a turn if it has had none for a while, or in any case if urgent is true. The bubble must have settled.
//
// Yielding is not enough: the runtime looks at connections only if no goroutine can run (runtime/proc.go:findRunnable).
func (o *Outside) Breathe(l *Loop, urgent bool) {
	if !urgent && o.Now() < o.breathed+breatheEvery {
		return
	}
	o.rest(l, func() {
		if _, err := o.pipe.Write([]byte{0}); err == nil {
			<-o.polled
		}
		runtime.Gosched()
	})
}

func (o *Outside) rest(l *Loop, f func()) {
	rest(f)
	l.collectNow() // the others allocate too
	l.rested = realTime()
	o.breathed = time.Duration(l.rested - o.zero)
}

// Stopwatch returns a function that tells the real time since this call, in a bubble too.
func Stopwatch() func() time.Duration {
	began := realTime()
	return func() time.Duration { return time.Duration(realTime() - began) }
}
