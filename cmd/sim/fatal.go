package main

import (
	"os"
	"runtime"
	"runtime/debug"
)

// ownFatalErrors keeps the Go runtime from ending this process with 2, which would blame the user's file. It does that after a fatal error, such as a
// stack overflow or a lack of memory, and after a panic in a goroutine that recovers none. No Go code runs then, but the runtime can be told to
// end with SIGABRT instead. Where we can, we turn that into the notice and ownFault.
//
// A parent that watched this process would do on every system, but it would double the time to start, and stand between us and every signal.
func ownFatalErrors(notice string) {
	if runtime.GOOS != "windows" && os.Getenv("GOTRACEBACK") != "crash" { // Windows has no such signal, and the setting asks for a core dump
		exitOnAbort(notice)
		debug.SetTraceback("crash")
	}
}
