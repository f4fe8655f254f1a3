package simtest

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"math/rand"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"time"

	"github.com/go-logr/logr/funcr"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/klog/v2"
)

// These variables of other packages have no locks, so they are set before any test runs.
func init() {
	klog.SetLogger(funcr.New(logGlobally, funcr.Options{LogInfoLevel: new(""), Verbosity: math.MaxInt})) // klog filters by itself
	exit := klog.OsExit
	klog.OsExit = func(code int) {
		if w := around(); w != nil {
			w.fail("a program called klog.Fatal or klog.Exit")
			runtime.Goexit()
		}
		exit(code)
	}
	utilruntime.PanicHandlers = append(utilruntime.PanicHandlers, notePanic)
	for i, handle := range utilruntime.ErrorHandlers[1:] {
		utilruntime.ErrorHandlers[1+i] = func(ctx context.Context, err error, message string, pairs ...any) {
			// The handler after the one that logs sleeps until a millisecond after the previous error. That error has a real date, or one
			// of an earlier cluster, so it would sleep for years (k8s.io/apimachinery pkg/util/runtime/runtime.go:OnError).
			if i == 0 && inBubble() {
				time.Sleep(time.Millisecond)
				return
			}
			handle(ctx, err, message, pairs...)
		}
	}
}

// logGlobally takes the lines of klog's global logger. Those from inside join the log of the programs.
func logGlobally(_, text string) {
	if w := around(); w != nil {
		w.note("klog", text)
	} else {
		fmt.Fprintln(os.Stderr, text)
	}
}

// letSeedsCount makes rand.Seed work in a module whose go.mod lacks "godebug randseednop=0". The runtime follows changes of GODEBUG.
// The setting stays, because a test that replays its recording with sim.Run needs it too.
func letSeedsCount() {
	draw := func() int64 {
		//lint:ignore SA1019 raft and client-go use the global source, and only Seed makes that repeatable.
		rand.Seed(1)
		return rand.Int63()
	}
	if first := draw(); first != draw() {
		os.Setenv("GODEBUG", strings.TrimPrefix(os.Getenv("GODEBUG")+",randseednop=0", ","))
	}
}

// notePanic fails the test for a panic that a library has caught, as controller-runtime does with those of Reconcile.
func notePanic(_ context.Context, value any) {
	if w := around(); w != nil {
		w.fail("a program panicked: %v\n%s", value, fromPanic(debug.Stack()))
	}
}

// fromPanic returns the part of a stack that led to a panic.
func fromPanic(stack []byte) []byte {
	if at := bytes.LastIndex(stack, []byte("\npanic(")); at >= 0 {
		return bytes.SplitAfterN(stack[at+1:], []byte("\n"), 3)[2]
	}
	return stack
}
