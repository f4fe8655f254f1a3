package engine

import (
	"runtime"
	"time"
)

const (
	// sliceLasts is the real time after which the runtime may preempt a goroutine, even if its thread was not running
	// (runtime/proc.go:forcePreemptNS). Goroutines that wake each other share one slice.
	sliceLasts = 10 * time.Millisecond
	// briefTurn is more than Raft's goroutines usually need in a step. If they took less, the loop itself has used up
	// the slice, as it does in any large world. A preemption then almost always finds no other goroutine to run.
	briefTurn = time.Millisecond
)

// preempts reports whether real time can change the order of a bubble's goroutines. WebAssembly has no preemption, and
// runs goroutines in the order in which they were woken (runtime/proc.go:runqput).
func preempts() bool { return !StopsClock() && runtime.GOARCH != "wasm" }

// timeSlice follows the scheduler's time slice where the runtime's clock cannot be stopped. It makes preemption rare,
// and marks the run as disturbed if a preemption may have reordered goroutines.
type timeSlice struct {
	began int64 // in real time; never later than the scheduler's own slice
}

// renew starts a new slice. The bubble must have settled, since yielding would otherwise reorder its goroutines.
func (s *timeSlice) renew() {
	if !preempts() {
		return
	}
	defer keepChoices(Choices)
	s.began = realTime()
	runtime.Gosched()
}

// share calls wait, which blocks the loop while the other goroutines of the bubble run.
func (s *timeSlice) share(wait func()) {
	if !preempts() {
		wait()
		return
	}
	from := realTime()
	wait()
	if s.ranOut(from, realTime()) {
		ranOn.Store(1)
	}
}

// ranOut reports whether the runtime may have preempted the goroutines that ran between two real times.
func (s *timeSlice) ranOut(from, to int64) bool {
	return time.Duration(to-s.began) >= sliceLasts && time.Duration(to-from) >= briefTurn
}
