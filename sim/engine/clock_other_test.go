//go:build !linux || !(amd64 || arm64) || !go1.26 || go1.28 || portable

package engine

import "testing"

// shorten does nothing, since the clock is never stopped.
func shorten(*testing.T) {}
