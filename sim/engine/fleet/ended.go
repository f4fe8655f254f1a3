package fleet

import (
	"errors"
	"os"
	"syscall"

	"statefulsim/sim/engine/defect"
)

// ExitRefused is the exit code of a worker that has reported bad input. The usual 2 could come from the Go runtime.
const ExitRefused = 66

// WorkerEnded is the error for a worker that ended before it answered, or that failed afterwards.
type WorkerEnded struct {
	State *os.ProcessState
}

func (w *WorkerEnded) Error() string { return "a worker process ended with " + w.State.String() }

// Refused reports whether the worker has told the user what is wrong with the input.
func (w *WorkerEnded) Refused() bool { return w.State.ExitCode() == ExitRefused }

// Bug returns the bug that has ended the worker. It is nil if the worker refused its input, or if a signal from the
// terminal reached it while it was starting.
func (w *WorkerEnded) Bug() *defect.Bug {
	const hangUp = syscall.Signal(1) // SIGHUP, which WebAssembly has no name for
	status, _ := w.State.Sys().(syscall.WaitStatus)
	switch {
	case w.Refused(), status.Signal() == syscall.SIGINT, status.Signal() == hangUp:
		return nil
	case status.Signal() == syscall.SIGKILL:
		return &defect.Bug{Message: w.Error() + ". If this computer ran out of memory, fewer workers may help"}
	}
	return &defect.Bug{Message: w.Error()}
}

// Isolated returns a fleet in which a bug or the death of a worker ends only the task at hand, which failed is told.
func (f Fleet) Isolated(failed func(task uint64, bug defect.Bug) error) Fleet {
	f.Persistent = true
	f.Failed = func(task uint64, err error) error {
		if bug := BugIn(err); bug != nil {
			return failed(task, *bug)
		}
		return err
	}
	return f
}

// BugIn is defect.In for an error that may also be the death of a worker.
func BugIn(err error) *defect.Bug {
	if ended, is := errors.AsType[*WorkerEnded](err); is {
		return ended.Bug()
	}
	return defect.In("", err)
}
