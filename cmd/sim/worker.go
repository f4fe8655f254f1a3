package main

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"time"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/engine/fleet"
)

// asWorker is the first argument of a worker.
const asWorker = "--worker=true"

// workerRefused is the exit code of a worker that has reported bad input. Plain 2 could come from the Go runtime.
const workerRefused = orderly + badInput

// work is the main function of a worker. A panic simply ends it, since the parent process reports the bug.
func work() int {
	ownFatalErrors("")
	code := exitCode(command().Execute())
	if code == badInput {
		return workerRefused
	}
	return code
}

// lost returns what to report of a worker that has ended too soon.
func lost(ended *fleet.WorkerEnded, args []string) error {
	status, _ := ended.State.Sys().(syscall.WaitStatus)
	what := ended.Error()
	switch {
	case ended.State.ExitCode() == workerRefused:
		return exit(badInput)
	case status.Signal() == syscall.SIGINT, status.Signal() == syscall.SIGHUP: // from the terminal, while it was starting
		return interrupted("while the workers started")
	case status.Signal() == syscall.SIGKILL:
		what += ". If this computer ran out of memory, fewer workers may help"
	}
	return &bug{args: args, what: what}
}

// isolatedFleet returns workers whose bugs and deaths end only the task at hand, which is passed to failed.
func isolatedFleet(workers int, first []byte, failed func(task uint64, bug defect.Bug) error) *fleet.Fleet {
	return &fleet.Fleet{Command: workerCommand, Workers: max(workers, 1), First: first, Persistent: true,
		Failed: func(task uint64, err error) error {
			if ended, is := errors.AsType[*fleet.WorkerEnded](err); is {
				err = lost(ended, os.Args[1:])
			}
			if found := defect.In("", err); found != nil {
				return failed(task, *found)
			}
			return err
		}}
}

// workerCommand starts this program again as a worker, with the same command line. When ctx is cancelled, the worker is asked to end, so that it can
// delete its volumes. If it does not end in time, it is killed.
func workerCommand(ctx context.Context) *exec.Cmd {
	program, err := os.Executable()
	if err != nil {
		program = os.Args[0]
	}
	cmd := exec.CommandContext(ctx, program, append([]string{asWorker}, os.Args[1:]...)...) // first, since behind a "--" it would be a file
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
	err := fleet.Serve(ctx, os.Stdin, os.Stdout, task)
	if ctx.Err() != nil {
		return exit(wentBad)
	}
	return err
}
