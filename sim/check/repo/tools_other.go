//go:build !linux

package repo

// limitMemory does nothing: prlimit exists only on Linux.
func limitMemory(int) {}
