//go:build !linux || !(amd64 || arm64) || !go1.26 || go1.28

package engine

import (
	"runtime"
	"time"
	_ "unsafe" // for linkname
)

// Here the runtime's clock cannot be stopped. Goroutines are reordered only after 10 ms without a switch (runtime/proc.go:forcePreemptNS),
// which the loop detects instead.

// preempts is false for WebAssembly, which has no sysmon. Goroutines run there in the order in which they were woken (runtime/proc.go:runqput),
// so neither a long step nor a timer of the rest of the process can disturb a run.
const preempts = runtime.GOARCH != "wasm"

// slice is half the time after which sysmon marks a goroutine for preemption.
const slice = 5 * time.Millisecond

// begun is when the loop began to wait for the others.
var begun int64

//go:linkname nanotime runtime.nanotime
func nanotime() int64

func clockHolds() bool { return false }

func holdClock() { runtime.GOMAXPROCS(1) }

func freeClock() {}

func realTime() int64 { return nanotime() }

// settling is called before the loop waits for the other goroutines. It gives them a new time slice.
func settling() {
	if preempts {
		runtime.Gosched()
		begun = nanotime()
	}
}

// beat counts a step of the bubble, at its end.
func beat() uint64 {
	if preempts && nanotime()-begun > int64(slice) {
		ranOn.Store(1)
	}
	return beats.Add(1)
}
