package world

import (
	"os"
	"runtime/debug"
	"testing"

	"statefulsim/sim/engine"
)

// TestMain restarts the tests in the environment that repeatable runs need.
func TestMain(m *testing.M) {
	debug.SetGCPercent(400) // as in the command
	if err := engine.StartAgain(os.Environ()); err != nil {
		panic(err)
	}
	os.Exit(m.Run())
}
