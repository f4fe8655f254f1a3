package repo

import "golang.org/x/sys/unix"

// limitMemory bounds a tool that has just started. helm holds all its output in memory before it prints any.
func limitMemory(pid int) {
	// This fails if the tool has ended, or if its limit is lower already.
	_ = unix.Prlimit(pid, unix.RLIMIT_DATA, &unix.Rlimit{Cur: maxToolMemory, Max: maxToolMemory}, nil)
}
