package main

import (
	"context"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"time"

	"statefulsim/sim/explore"
)

// workerCommand starts this program again as a worker, with the same command line. When ctx is cancelled, the worker is asked to end, so that it can
// delete its volumes. If it does not end in time, it is killed.
func workerCommand(ctx context.Context) *exec.Cmd {
	program, err := os.Executable()
	if err != nil {
		program = os.Args[0]
	}
	cmd := exec.CommandContext(ctx, program, append([]string{"--worker=true"}, os.Args[1:]...)...) // first, since behind a "--" it would be a file
	cmd.Stderr = os.Stderr
	cmd.Cancel = func() error {
		if err := cmd.Process.Signal(syscall.SIGTERM); err != nil {
			return cmd.Process.Kill() // Windows has no other way
		}
		return nil
	}
	cmd.WaitDelay = 5 * time.Second
	return cmd
}

// workerContext returns a context that is cancelled when the parent process asks this worker to end. The worker ignores keyboard interrupts, which
// the parent handles.
func workerContext(parent context.Context) (context.Context, context.CancelFunc) {
	signal.Ignore(os.Interrupt)
	return signal.NotifyContext(parent, syscall.SIGTERM)
}

// contextOf returns the context for a worker, or for a command that the user can interrupt.
func contextOf(worker bool, parent context.Context) (context.Context, context.CancelFunc) {
	if worker {
		return workerContext(parent)
	}
	return interruptible(parent)
}

// serveTasks runs a worker's tasks. If the worker was asked to end, the parent process reports it.
func serveTasks(ctx context.Context, task func(context.Context, uint64) (any, error)) error {
	err := explore.Serve(ctx, os.Stdin, os.Stdout, task)
	if ctx.Err() != nil {
		return exit(wentBad)
	}
	return err
}
