package main

import (
	"errors"
	"fmt"
	"os"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/engine/fleet"
	"statefulsim/sim/view/reproduce"
)

// bug is an error caused by this program itself.
type bug struct {
	args  []string // the command line arguments
	what  string
	stack []byte // may be empty
}

func (b *bug) Error() string {
	return fmt.Sprintf(`sim: %s

This is a bug in sim, not in your scenario. Please report it with the scenario file, the output above and this:
  command: %s
  version: %s
%s`, b.what, quoted(append([]string{"sim"}, reproduce.Public(b.args)...)), version(), b.stack)
}

// Unwrap lets an enclosing item take the bug for its own.
func (b *bug) Unwrap() error { return &defect.Bug{Message: b.what, Stack: string(b.stack)} }

// outcome returns the error that gives a printed answer its exit code. Bugs count more than findings.
func outcome(passed bool, bugs defect.List) error {
	switch {
	case len(bugs) > 0:
		what := bugs.Summary() + ":"
		for _, b := range bugs {
			what += "\n  " + b.Error()
		}
		return &bug{args: os.Args[1:], what: what, stack: []byte(bugs[0].Stack)} // one stack is enough for a report
	case !passed:
		return exit(wentBad)
	}
	return nil
}

// blamed turns a panic of the simulator, as returned by sim.Run, or the death of a worker into a bug that names the command to reproduce it.
func blamed(err error, args []string) error {
	if found := fleet.BugIn(err); found != nil {
		return &bug{args: args, what: found.Error(), stack: []byte(found.Stack)}
	}
	if ended, is := errors.AsType[*fleet.WorkerEnded](err); is {
		if ended.Refused() {
			return exit(badInput)
		}
		return interrupted("while the workers started")
	}
	return err
}
