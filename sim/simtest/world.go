package simtest

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/serve"
	"statefulsim/sim/simtest/internal/patch"
)

// world is a cluster in its bubble, and the door through which calls from outside reach it.
type world struct {
	calls chan *call    // nil asks it to end
	over  chan struct{} // closed when it has ended, or has been given up
	close sync.Once
	rec   *sim.Recording // with err the result, once over is closed
	err   error
	told  atomic.Bool // somebody has got err

	patches *patch.Set

	now  atomic.Int64 // the virtual time at the end of the latest call
	idle atomic.Int64 // since when it has had no call, in real Unix nanoseconds; 0 during one

	// Only goroutines inside use these.
	live     *sim.Live
	server   *serve.Server
	programs []*Program
	stage    *stage
	troubled chan struct{} // has an item after a failure

	mu        sync.Mutex
	failures  []string
	mostLines int       // of the log
	log       []logLine // the latest lines of the programs
	ending    bool      // what they log now is about their shutdown

	errors, failedDials tally
	connected           bool // a dial has reached a pod
}

// call is a function that runs inside for a goroutine outside.
type call struct {
	f    func()
	done chan struct{}
}

var errEnded = errors.New("the cluster has ended")

// newWorld waits until the process is free, and starts a world for a test.
func newWorld(test string, s *scenarios.Scenario, seed uint64) (*world, error) {
	if inBubble() {
		return nil, errors.New("a cluster cannot start in a bubble of testing/synctest, since it brings its own: call Start in the test itself")
	}
	lines, err := chosenLogLines()
	if err != nil {
		return nil, err
	}
	mode, err := chosenPatches()
	if err != nil {
		return nil, err
	}
	w := &world{calls: make(chan *call), over: make(chan struct{}), mostLines: lines}
	release, err := occupy(test, w, seed)
	if err != nil {
		return nil, err
	}
	w.patches = patch.Apply(mode, hooks(seed))
	if w.patches.Undiverted != nil {
		prepareLookups()
	}
	go func() {
		rec, err := sim.Hold(context.Background(), s, sim.LiveOptions{Seed: seed}, w.serve)
		w.patches.Restore()
		release()
		w.finish(rec, explained(err))
	}()
	return w, w.call(func() {})
}

func (w *world) finish(rec *sim.Recording, err error) {
	w.close.Do(func() {
		w.rec, w.err = rec, err
		close(w.over)
	})
}

// serve carries out calls. The world stands still between them.
func (w *world) serve(live *sim.Live) {
	w.stage = newStage(w)
	defer w.stage.end()
	w.live, w.troubled = live, make(chan struct{}, 1)
	w.server = serve.New(live, serve.Options{Webhooks: serve.Webhooks{Strict: true},
		Bug: func(err error) { w.fail("this is a bug in sim, not in your test: %v", err) }})
	var c *call
	next := func() {
		if c != nil {
			close(c.done)
		}
		c = <-w.calls
	}
	for live.Aside(next) == nil && c != nil {
		c.f()
		w.now.Store(int64(live.Now()))
	}
	w.mu.Lock()
	w.ending = true
	w.mu.Unlock()
	for _, p := range w.programs {
		p.cancel()
	}
	for _, p := range w.programs {
		p.await()
	}
}

// call runs f inside, and waits for it.
func (w *world) call(f func()) error {
	c := &call{f: f, done: make(chan struct{})}
	select {
	case w.calls <- c:
		w.idle.Store(0)
		defer func() { w.idle.Store(time.Now().UnixNano()) }()
		if w.await(c.done) {
			return nil
		}
	case <-w.over:
	}
	if w.err != nil && !w.told.Swap(true) {
		return w.err
	}
	return errEnded
}

// end ends the world. The error is one that no call has returned.
func (w *world) end() error {
	select {
	case w.calls <- nil:
		w.await(nil)
	case <-w.over:
	}
	if w.told.Swap(true) {
		return nil
	}
	return w.err
}

// lookEvery is how often a long call looks for goroutines that keep time from passing.
const lookEvery = 2 * time.Second

// await reports whether done is closed before the world is over.
func (w *world) await(done <-chan struct{}) bool {
	look := time.NewTicker(lookEvery)
	defer look.Stop()
	for {
		select {
		case <-done:
			return true
		case <-w.over:
			return false
		case <-look.C:
			if err := waitsForIO(); err != nil {
				spoil()
				w.finish(nil, err)
			}
		}
	}
}

// sleep lets time pass inside, but no longer than until a program fails.
func (w *world) sleep(d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-w.troubled:
	case <-w.live.Done():
	}
}

// fail notes a failure of the test. It is called inside.
func (w *world) fail(format string, args ...any) {
	text := "at " + seconds(w.live.Now()) + ": " + fmt.Sprintf(format, args...)
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.failures) == 0 { // later ones mostly repeat it
		w.failures = append(w.failures, text)
	}
	select {
	case w.troubled <- struct{}{}:
	default:
	}
}

func (w *world) takeFailures() (all []string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	all, w.failures = w.failures, nil
	return all
}

// inBubble reports whether the calling goroutine is in a bubble. Only there does time.Now have no monotonic reading (runtime/time.go:time_runtimeNow).
func inBubble() bool {
	now := time.Now()
	return now == now.Round(0)
}
