package engine

import "syscall/js"

// The runtime's clock is stopped while a bubble runs. WebAssembly has no preemption, but a timer of the rest of the process, such as that of
// watch or of the scavenger, would wake its goroutine in the middle of a step, and that changes the order of the others
// (runtime/proc.go:runqput). The runtime asks performance.now for the time (lib/wasm/wasm_exec.js), so a constant function stands in for it.
//
// Nothing continues the clock for a bubble that makes no steps. The page ends a worker that does not answer.
var (
	performance = js.Global().Get("performance")
	realNow     = performance.Get("now").Call("bind", performance)
)

func clockHolds() bool { return true }

func holdClock() { performance.Set("now", js.Global().Get("Number").Call("bind", nil, realNow.Invoke())) }

func freeClock() { performance.Delete("now") } // its prototype has the real one

func realTime() int64 { return int64(realNow.Invoke().Float() * 1e6) }

// settling is called before the loop waits for the other goroutines.
func settling() {}

// beat counts a step of the bubble, at its end.
func beat() uint64 { return beats.Add(1) }
