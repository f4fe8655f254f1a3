package simtest

import (
	"bytes"
	"context"
	"fmt"
	"runtime/pprof"
	"strconv"
	"sync/atomic"
	"time"
)

// A manager of controller-runtime whose context is cancelled before its caches have synced loops without waiting until they have
// (pkg/manager/runnable_group.go:Start). In real time that ends. In a bubble it keeps the time from passing that the caches need. So the context
// of a program is cancelled only when no manager of it is starting.

// Functions of controller-runtime, as a goroutine's stack names them.
const (
	managerRuns   = "/pkg/manager.(*controllerManager).Start"
	managerStarts = "/pkg/manager.(*runnableGroup).Start"
)

const (
	// firstPause is the first wait for a program that is starting. It is odd so that the program's own timers do not fire at the same instant.
	firstPause = time.Millisecond + 13*time.Nanosecond
	// labelKey marks the goroutines of an attempt. Those that they start inherit it.
	labelKey = "simtest"
)

// attempts counts the attempts of the process, since goroutines of earlier clusters may be left.
var attempts atomic.Uint64

// attempt is one run of a program's function, with all that it starts. It corresponds to a process.
type attempt struct {
	label  string
	cancel context.CancelFunc

	cut     atomic.Bool  // its requests do not arrive
	asked   atomic.Int64 // when its latest request arrived, in Unix nanoseconds
	ending  atomic.Bool
	decided chan struct{} // closed when it has been cancelled or abandoned
	left    bool          // it was abandoned
}

func newAttempt(ctx context.Context) (*attempt, context.Context) {
	a := &attempt{label: strconv.FormatUint(attempts.Add(1), 10), decided: make(chan struct{})}
	ctx, a.cancel = context.WithCancel(pprof.WithLabels(ctx, pprof.Labels(labelKey, a.label)))
	return a, ctx
}

// isCut is asked before each request.
func (a *attempt) isCut() bool {
	if a.cut.Load() {
		return true
	}
	a.asked.Store(time.Now().UnixNano())
	return false
}

// end cancels the context, at once if that is safe. An attempt that is still starting after stopWithin is abandoned: its caches cannot sync, so
// it only waits. The bubble must have settled.
func (a *attempt) end() {
	if a.ending.Swap(true) {
		return
	}
	if !a.isStarting() {
		a.cancel()
		close(a.decided)
		return
	}
	go func() {
		defer close(a.decided)
		for pause := firstPause; pause < stopWithin/2; pause *= 2 {
			if time.Sleep(pause); !a.isStarting() {
				a.cancel()
				return
			}
		}
		a.cut.Store(true)
		a.left = true
	}()
}

func (a *attempt) isUndecided() bool {
	select {
	case <-a.decided:
		return false
	default:
		return true
	}
}

// isStarting reports whether a manager waits for its caches, or may be about to: the attempt has none yet, and is busy with requests.
func (a *attempt) isStarting() bool {
	var all bytes.Buffer
	_ = pprof.Lookup("goroutine").WriteTo(&all, 1) // a Buffer returns no errors
	label, managed := fmt.Appendf(nil, "%q:%q", labelKey, a.label), false
	for stack := range bytes.SplitSeq(all.Bytes(), []byte("\n\n")) {
		if !bytes.Contains(stack, label) {
			continue
		}
		if bytes.Contains(stack, []byte(managerStarts)) {
			return true
		}
		managed = managed || bytes.Contains(stack, []byte(managerRuns))
	}
	return !managed && time.Since(time.Unix(0, a.asked.Load())) < firstPause
}
