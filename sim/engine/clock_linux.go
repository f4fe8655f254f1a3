//go:build (amd64 || arm64) && go1.26 && !go1.28 && !portable

package engine

import (
	"runtime"
	"sync/atomic"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// The runtime's clock is stopped while a bubble runs. Otherwise wall time would affect the order of goroutines: sysmon marks a goroutine for
// preemption after 10 ms on its thread, even if the thread was not running (runtime/proc.go:retake, which asyncpreemptoff does not turn off);
// a sync.Mutex changes its mode if a goroutine has waited for it for more than 1 ms; and timers of the rest of the process wake goroutines in
// between.
//
// The runtime asks a function of the kernel's vDSO for the time and keeps its address in a variable that other packages may set
// (runtime/badlinkname_linux.go). clockGettime stands in for that function. The build tags list the versions of Go that were checked.
//
// The process must be able to detect a bubble that makes no steps. So the clock continues if there was no step for as long as patience, and the run
// then counts as disturbed.

//go:linkname vdsoClockgettime runtime.vdsoClockgettimeSym
var vdsoClockgettime uintptr

// The state of clockGettime. Times are nanoseconds of the monotonic clock.
var (
	kernelClock uintptr                  // the vDSO's function
	held        atomic.Int64             // the time that it returns; 0: the real time
	patience    = int64(5 * time.Second) // longer than a busy host suspends a process

	//lint:ignore U1000 only clockGettime uses it
	heard uint64 // the number of beats at the last check
	//lint:ignore U1000 only clockGettime uses it
	release int64 // when the clock continues unless there is another beat
)

// clockGettime is clock_gettime(2) in C's calling convention.
//
//lint:ignore U1000 the runtime calls it
func clockGettime()

// clockGettimeAddress returns where clockGettime begins.
func clockGettimeAddress() uintptr

// StopsClock reports whether the runtime's clock stands still in a bubble. Some kernels lack the vDSO function.
func StopsClock() bool { return vdsoClockgettime != 0 }

// holdClock stops the runtime's clock, if possible, and reduces the process to one processor. No other goroutine of the bubble may be
// runnable.
func holdClock() {
	if kernelClock == 0 && StopsClock() {
		kernelClock = vdsoClockgettime
		atomic.StoreUintptr(&vdsoClockgettime, clockGettimeAddress())
	}
	beats.Add(1)
	held.Store(realTime())

	// Sysmon may be about to mark a goroutine because of an earlier clock value. It does so under a lock that the runtime also takes to
	// reduce the number of processors.
	if runtime.GOMAXPROCS(0) == 1 {
		runtime.GOMAXPROCS(2)
	}
	runtime.GOMAXPROCS(1)
	runtime.Gosched() // starts a new time slice
}

// realTime asks the kernel for the time. The runtime does not hear of the call: otherwise it could give the processor to another goroutine if a busy host suspends the
// thread meanwhile (runtime/proc.go:retake).
func realTime() int64 {
	var now unix.Timespec
	if _, _, errno := unix.RawSyscall(unix.SYS_CLOCK_GETTIME, unix.CLOCK_MONOTONIC, uintptr(unsafe.Pointer(&now)), 0); errno != 0 {
		panic(errno) // Linux always has this clock
	}
	return now.Nano()
}

// freeClock lets the clock continue.
func freeClock() { held.Store(0) }
