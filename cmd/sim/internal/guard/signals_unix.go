//go:build unix

package guard

import (
	"os"
	"syscall"
)

// endings returns the signals that ask a process to end, apart from the keyboard interrupt.
func endings() []os.Signal { return []os.Signal{syscall.SIGTERM, syscall.SIGHUP, syscall.SIGQUIT} }
