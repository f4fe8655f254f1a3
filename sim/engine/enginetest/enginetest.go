// Package enginetest prepares a test program that runs simulations.
package enginetest

import (
	"os"
	"runtime/debug"

	"statefulsim/sim/engine"
)

// Main is the body of a TestMain. It makes runs repeat on every system, and collects garbage as rarely as the sim
// command does by default.
func Main(m interface{ Run() int }) {
	debug.SetGCPercent(400)
	if err := engine.StartAgain(os.Environ()); err != nil {
		panic(err)
	}
	os.Exit(m.Run())
}
