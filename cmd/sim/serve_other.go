//go:build !unix

package main

// readOnlyInForeground does nothing: this platform does not stop jobs that read the terminal.
func readOnlyInForeground() {}
