package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"slices"
	"syscall"
	"time"

	"github.com/spf13/pflag"

	"statefulsim/sim/engine/fleet"
)

// asWorker is the first argument of a worker.
const asWorker = "--worker=true"

// work is the main function of a worker. A panic simply ends it, since the parent process reports the bug.
func work() int {
	ownFatalErrors("")
	code := exitCode(command().Execute())
	if code == badInput {
		return fleet.ExitRefused
	}
	return code
}

// workers returns a fleet of this program. Each worker gets first before its tasks.
func workers(count int, first ...[]byte) fleet.Fleet {
	return fleet.Fleet{Command: workerCommand, Workers: max(count, 1), First: slices.Concat(first...)}
}

// workerFlag defines the hidden flag that asWorker sets.
func workerFlag(set *pflag.FlagSet, worker *bool) {
	set.BoolVar(worker, "worker", false, "internal: run as a child process")
	set.Lookup("worker").Hidden = true
}

// fromParent reads a piece of what a worker gets before its tasks. A worker reads no manifests, rules or dumps itself,
// because a pipe can be read only once, and a file may have changed in the meantime.
func fromParent() ([]byte, error) {
	signal.Ignore(os.Interrupt) // the parent process handles it
	data, err := fleet.ReadFrame(os.Stdin)
	if err != nil {
		return nil, fmt.Errorf("read the manifests: %w", err)
	}
	return data, nil
}

// ownProgram returns the file of this program.
func ownProgram() string {
	if program, err := os.Executable(); err == nil {
		return program
	}
	return os.Args[0]
}

// workerCommand starts this program again as a worker, with the same command line. When ctx is cancelled, the worker is asked to end, so that it can
// delete its volumes. If it does not end in time, it is killed.
func workerCommand(ctx context.Context) *exec.Cmd {
	cmd := exec.CommandContext(ctx, ownProgram(), append([]string{asWorker}, os.Args[1:]...)...) // first, since behind a "--" it would be a file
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
func serveTasks(ctx context.Context, task fleet.Task) error {
	err := fleet.Serve(ctx, os.Stdin, os.Stdout, task)
	if ctx.Err() != nil {
		return exit(wentBad)
	}
	return err
}
