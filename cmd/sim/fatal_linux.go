//go:build amd64 || arm64

package main

import (
	"os"
	"os/signal"
	"syscall"
	"unsafe"
)

// lastWords is what aborted writes.
//
//lint:ignore U1000 only aborted reads it
var lastWords string

// aborted is a signal handler that writes lastWords to stderr and exits with ownFault. It is in assembly, since the runtime no longer works by then.
//
//lint:ignore U1000 the runtime calls it
func aborted()

func abortedAddress() uintptr

// exitOnAbort puts aborted behind the runtime's own handler of SIGABRT. The runtime prints the stacks as always, and then passes the signal to the
// handler that it has found in its place (runtime/signal_unix.go: sigenable, dieFromSignal, sigfwdgo).
func exitOnAbort(notice string) {
	lastWords = notice
	signal.Ignore(syscall.SIGABRT) // the runtime gives the place up …
	action := struct{ handler, flags, restorer, mask uintptr }{handler: abortedAddress()}
	syscall.RawSyscall6(syscall.SYS_RT_SIGACTION, uintptr(syscall.SIGABRT), uintptr(unsafe.Pointer(&action)), 0, unsafe.Sizeof(action.mask), 0, 0)
	unread := make(chan os.Signal, 1)
	signal.Notify(unread, syscall.SIGABRT) // … and takes it again
	signal.Stop(unread)
}
