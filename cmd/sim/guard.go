package main

import (
	"fmt"
	"os"

	"statefulsim/cmd/sim/internal/guard"
	"statefulsim/sim/engine"
)

// startGuarded runs the command in a guarded process, in an environment in which runs are repeatable. It passes on the
// messages and the exit code of that process.
func startGuarded() error {
	environ := os.Environ()
	if again := engine.RepeatableEnv(environ); again != nil {
		environ = again
	}
	end, err := guard.Run(environ, ownFault)
	switch {
	case err != nil:
		return err
	case end.Crash != nil:
		return &bug{args: os.Args[1:], what: "the terminal UI exited with " + end.Crash.String(), stack: end.Stderr}
	}
	os.Stderr.WriteString(harmless(string(end.Stderr)))
	switch {
	case end.Unrestored != nil:
		return fmt.Errorf("cannot restore the terminal; try \"stty sane\": %w", end.Unrestored)
	case end.Code != wentWell:
		return exit(end.Code)
	}
	return nil
}

// cleanly turns an error into the exit code of a guarded process that ends normally.
func cleanly(err error) error { return exit(guard.Orderly + exitCode(err)) }
