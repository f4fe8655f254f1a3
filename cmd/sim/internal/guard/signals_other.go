//go:build !unix

package guard

import "os"

// endings returns the signals that ask a process to end, apart from the keyboard interrupt: none on this platform.
func endings() []os.Signal { return nil }
