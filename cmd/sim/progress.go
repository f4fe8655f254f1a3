package main

import (
	"fmt"
	"os"
	"time"

	"golang.org/x/term"
)

// shown is when the progress line was last written, or zero if there is none.
var shown time.Time

// progressLine shows the progress of a long task on a terminal, a few times a second. "" removes it.
func progressLine(text string) {
	if text == "" {
		clearLine()
		return
	}
	if time.Since(shown) < 200*time.Millisecond || !term.IsTerminal(int(os.Stderr.Fd())) {
		return
	}
	shown = time.Now()
	fmt.Fprintf(os.Stderr, "\r\x1b[K%s", text)
}

// clearLine removes the progress line.
func clearLine() {
	if !shown.IsZero() {
		fmt.Fprint(os.Stderr, "\r\x1b[K")
		shown = time.Time{}
	}
}

// countTo returns a function that shows progress such as "3 of 20 events".
func countTo(total int, things string) func(done int) {
	return func(done int) { progressLine(fmt.Sprintf("%d of %d %s", done, total, things)) }
}
