package engine

import (
	"cmp"
	"context"
	"errors"
	"math"
	"math/rand"
	"runtime"
	"runtime/debug"
	"sync"
	"testing"
	"testing/synctest"

	"statefulsim/sim/engine/defect"
)

// running allows only one run at a time, since Bubble changes settings of the whole process (processors, garbage collector, clock, global
// random source). Parallel runs need several processes.
var running sync.Mutex

// dealt is the chance of the running bubble.
var dealt *chance

// Panic is the error of Bubble if f panicked or got stuck. sim.Run documents its error under this name.
type Panic = defect.Panic

// ErrDisturbed is the error of Bubble if goroutines may have run in an order that does not depend on the seed, because
// the host held up a step: for seconds if StopsClock is true, and otherwise for a time slice. f was completed, but
// another call may give another result. See Tries.
var ErrDisturbed = errors.New("the host held up the simulation, so the run may not be repeatable")

// Bubble calls f in a bubble of virtual time: inside it package time starts at midnight UTC of 2000-01-01 and advances only when every
// goroutine of the bubble waits for time or for another one. Every goroutine that f starts must have ended when f returns. A panic of f is
// returned as *Panic, and so is a bubble that got stuck: one that makes no step for seconds of wall time. Its goroutines keep existing, and
// the process cannot run another bubble. f must end soon after ctx is cancelled. If it makes no more steps then, Bubble abandons it in the
// same way and returns ErrAbandoned.
//
// The bubble is that of testing/synctest, which also works in an ordinary program. Nothing else of package testing is used: a zero testing.T
// cannot report a failure, so panics are caught here and returned.
//
// For the same seed the goroutines of a bubble run in the same order. The package's documentation says how.
func Bubble(ctx context.Context, seed uint64, f func()) error { return NewResumable(seed, f).Run(ctx) }

// exclusively calls run with the settings of the process that a bubble needs. The global source of math/rand
// continues after as many numbers as the bubble has drawn before.
func exclusively(seed uint64, draws int, run func() error) error {
	running.Lock()
	defer running.Unlock()
	if leftBehind {
		return &defect.Bug{Message: "an earlier run got stuck in this process; start a new process"}
	}
	processors := runtime.GOMAXPROCS(0)
	defer func() { runtime.GOMAXPROCS(processors) }()
	percent := debug.SetGCPercent(-1)
	defer debug.SetGCPercent(percent)
	sparing = 0 <= percent && percent < 100
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(math.MaxInt64))
	defer func(rate int) { runtime.MemProfileRate = rate }(runtime.MemProfileRate)
	runtime.MemProfileRate = 0 // its sampling is random too
	//lint:ignore SA1019 raft uses the global source, and only Seed makes that repeatable.
	rand.Seed(int64(mix(seed)))
	for range draws {
		rand.Int63()
	}

	firstPages()
	ranOn.Store(0)
	holdClock()
	defer freeClock()
	if err := run(); err != nil {
		return err
	}
	if ranOn.Load() != 0 {
		return ErrDisturbed
	}
	return nil
}

// inside calls f in the bubble.
func inside(f func()) (err error) {
	// After a panic of f its goroutines still exist, so the bubble panics too.
	defer func() { err = cmp.Or(err, defect.Caught(recover())) }()
	synctest.Test(new(testing.T), func(*testing.T) {
		defer func() { err = defect.Caught(recover()) }()
		dealt.turn()
		f()
	})
	return err
}
