// Package enginetest prepares a test program that runs simulations.
package enginetest

import (
	"os"
	"runtime/debug"

	"statefulsim/sim/engine"
)

// Main is the body of a TestMain. It runs the tests with the settings of the sim command: runs repeat on every system,
// and garbage is collected less often.
func Main(m interface{ Run() int }) {
	debug.SetGCPercent(400)
	if err := engine.StartAgain(os.Environ()); err != nil {
		panic(err)
	}
	os.Exit(m.Run())
}
