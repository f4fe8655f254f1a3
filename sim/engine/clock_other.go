//go:build !linux || !(amd64 || arm64) || !go1.26 || go1.28 || portable

package engine

import (
	"runtime"
	_ "unsafe" // for linkname
)

// Here the runtime's clock cannot be stopped, so the loop watches its timeSlice instead. The build tag "portable"
// selects this file on Linux too, for tests.

//go:linkname nanotime runtime.nanotime
func nanotime() int64

// StopsClock reports whether the runtime's clock stands still in a bubble.
func StopsClock() bool { return false }

func holdClock() { runtime.GOMAXPROCS(1) }

func freeClock() {}

func realTime() int64 { return nanotime() }
