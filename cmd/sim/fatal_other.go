//go:build !linux || !(amd64 || arm64)

package main

// exitOnAbort does nothing on this platform, so the signal ends the process.
func exitOnAbort(string) {}
