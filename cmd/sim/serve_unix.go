//go:build unix

package main

import (
	"os/signal"
	"syscall"
)

// readOnlyInForeground makes reading the terminal fail in a job in the background, which the shell would otherwise stop.
func readOnlyInForeground() { signal.Ignore(syscall.SIGTTIN) }
