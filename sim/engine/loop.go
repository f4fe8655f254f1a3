package engine

import (
	"runtime"
	"sync"
	"testing/synctest"
	"time"
)

// Loop is used by the goroutine of a bubble that owns the world. It lets the other goroutines settle, and sleeps when nothing is due.
type Loop struct {
	Queue
	Collector
	// Alone says that the bubble will never have another goroutine. The loop then waits for none, and leaves the bubble's clock as it is, which saves a
	// fifth of a run. It must be set before the first step.
	Alone bool

	start time.Time     // on the clock of the bubble
	date  time.Time     // of the start
	now   time.Duration // advances only while the loop sleeps
	timer *time.Timer
	wake  chan struct{}

	rested int64 // when the timers of the process last ran, in real time
	slice  timeSlice

	pace    Pace // nil: time passes as fast as it can
	called  chan struct{}
	stirred time.Duration
}

// Epoch is the date at which the clock of a bubble starts.
var Epoch = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

// SkipTo moves the clock of the bubble forward to a date. It must be called before the bubble has another goroutine or a loop.
func SkipTo(date time.Time) {
	if date.After(time.Now()) {
		time.Sleep(time.Until(date))
	}
}

// NewLoop returns a loop whose time starts now. It must be called, and the loop used, inside a bubble.
func NewLoop() *Loop {
	timer := time.NewTimer(time.Hour)
	timer.Stop()
	return &Loop{
		start: time.Now(), date: time.Now(), timer: timer, wake: make(chan struct{}, 1),
		rested: realTime(), slice: timeSlice{began: realTime()},
	}
}

// Now returns the virtual time since the loop was made.
func (l *Loop) Now() time.Duration { return l.now }

// Present is Now for any goroutine of the bubble: the loop may still be asleep.
func (l *Loop) Present() time.Duration {
	if l.Alone {
		return l.now
	}
	return time.Since(l.start)
}

// Time returns the time d after the start.
func (l *Loop) Time(d time.Duration) time.Time { return l.date.Add(d) }

// The rest of the process may run after this many steps. Otherwise it might never run: the goroutines of a bubble wake each other, and the
// runtime lets such a chain continue until its time slice ends, which it never does. After this time its timers may run too, for example to
// draw on a terminal.
const (
	yieldEvery = 64
	restAfter  = 50 * time.Millisecond
)

// Settle returns when every other goroutine of the bubble is blocked.
func (l *Loop) Settle() {
	dealt.turn()
	if !l.Alone {
		l.waitForOthers()
		select {
		case <-l.wake: // the mailboxes are read after settling
		default:
		}
	}
	if beats.Add(1)%yieldEvery == 0 {
		l.yield()
	}
}

// waitForOthers returns when every other goroutine of the bubble is blocked.
func (l *Loop) waitForOthers() {
	l.slice.share(synctest.Wait)
	l.slice.renew()
}

func (l *Loop) yield() {
	defer keepChoices(Choices)
	if now := realTime(); now > l.rested+int64(restAfter) {
		rest(func() {})
		l.rested = now
		return
	}
	runtime.Gosched()
}

// rest lets the clock continue while f runs, and then lets the rest of the process run. The bubble must have settled.
func rest(f func()) {
	defer keepChoices(Choices)
	rests.Store(true)
	freeClock()
	f()
	postponeWatch()
	for range 3 { // goroutines that were woken may wake others
		runtime.Gosched()
	}
	holdClock()
	rests.Store(false)
}

// keepChoices undoes what the rest of the process has drawn, since real time decides when that runs.
func keepChoices(before uint64) { Choices = before }

// Woken must be called by a goroutine of the bubble after a long wait, before it selects from several ready channels. Then the seed and the
// time determine which channel the runtime chooses.
func (l *Loop) Woken() { dealt.set(uint64(time.Since(l.start)) << 16) }

// Sleep lets virtual time pass until a time, or until a mailbox of the loop receives an item.
func (l *Loop) Sleep(until time.Duration) {
	if l.Alone {
		l.now = max(l.now, until)
		return
	}
	if l.pace != nil {
		l.sleepPaced(until)
		return
	}
	l.timer.Reset(until - l.now)
	l.slice.share(func() {
		select {
		case <-l.timer.C:
		case <-l.wake:
			l.timer.Stop()
		}
	})
	l.now = time.Since(l.start)
}

// Mailbox passes items from other goroutines of the bubble to the loop, which collects them after settling.
type Mailbox[T any] struct {
	loop  *Loop
	mu    sync.Mutex
	items []T
	spare []T
}

// NewMailbox returns an empty mailbox that wakes the loop.
func NewMailbox[T any](l *Loop) *Mailbox[T] { return &Mailbox[T]{loop: l} }

// Put never blocks. The order of items from several goroutines is not repeatable: see Take.
func (m *Mailbox[T]) Put(item T) {
	m.mu.Lock()
	m.items = append(m.items, item)
	m.mu.Unlock()
	nudge(m.loop.wake)
}

// Take empties the mailbox. The caller must sort the items before their order can affect anything. The slice is valid until the next call.
func (m *Mailbox[T]) Take() []T {
	m.mu.Lock()
	defer m.mu.Unlock()
	items := m.items
	m.items, m.spare = m.spare[:0], items
	if len(items) > 0 {
		m.loop.stirred = m.loop.now
	}
	return items
}
