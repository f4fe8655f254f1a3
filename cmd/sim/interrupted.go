package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/engine/defect"
)

// interrupted reports on stderr how far a command got before the user stopped it. It returns the exit code.
func interrupted(how string, args ...any) error {
	fmt.Fprintln(os.Stderr, harmless("interrupted "+fmt.Sprintf(how, args...)))
	return exit(wentBad)
}

// reached says how far a run got.
func reached(rec *sim.Recording) string {
	return "at " + words.Seconds(rec.Virtual) + " of " + words.Seconds(rec.Scenario.For)
}

// unlessInterrupted does work that cannot be stopped halfway. It reports false if the user interrupts it, and the process has to end then. An interrupt
// from before, which ended a run, does not count.
func unlessInterrupted(ctx context.Context, work func()) bool {
	if ctx.Err() != nil {
		work()
		return true
	}
	done := make(chan error, 1)
	go func() { done <- defect.Try(work) }()
	select {
	case panicked := <-done:
		if panicked != nil {
			panic(panicked) // here the caller can confine it to its item
		}
		return true
	case <-ctx.Done():
		return false
	}
}

// interruptible returns a context that the first interrupt cancels, so that a run stops at its next step and cleans up. The second interrupt ends the
// process. If the user started the process with hang-ups ignored, they stay ignored.
func interruptible(parent context.Context) (context.Context, context.CancelFunc) {
	ctx, stop := signal.NotifyContext(parent, stopSignals()...)
	context.AfterFunc(ctx, stop)
	return ctx, stop
}

// stopSignals returns the signals with which the user stops a command.
func stopSignals() []os.Signal {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) {
		signals = append(signals, syscall.SIGHUP)
	}
	return signals
}
