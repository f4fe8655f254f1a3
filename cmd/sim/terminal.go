package main

import (
	"os"
	"runtime"

	"golang.org/x/term"

	"statefulsim/sim"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/termtext"
)

// textOptions returns the options of a report for its destination. A terminal has a width, is read by a person, and can show colours, unless the user
// disabled them.
func textOptions(out *os.File, c report.Context, level sim.Level) report.Options {
	o := report.Options{Context: c, Level: level}
	if term.IsTerminal(int(out.Fd())) {
		o.Chart = true
		o.Colour = !noColour() && os.Getenv("TERM") != "dumb"
		if width, _, err := term.GetSize(int(out.Fd())); err == nil {
			o.Width = width
		}
	}
	return o
}

// understandsColours reports whether the terminal supports escape sequences. The old Windows console prints them as text.
func understandsColours() bool { return runtime.GOOS != "windows" || os.Getenv("WT_SESSION") != "" }

// harmless escapes everything that a terminal might interpret, except line breaks and tabs.
func harmless(s string) string { return termtext.Harmless(s) }

// pageWidth returns the width for a page: that of the terminal, within limits set by readability and by the tables.
func pageWidth(out *os.File) int {
	const most, usual, least = 120, 80, 50
	if width, _, err := term.GetSize(int(out.Fd())); err == nil {
		return max(min(width, most), least)
	}
	return usual
}

// proseWidth returns the width for text without tables. It is unlimited if the output is not a terminal, so that programs find each sentence on one
// line.
func proseWidth(out *os.File) int {
	if !term.IsTerminal(int(out.Fd())) {
		return 0
	}
	return pageWidth(out)
}

// noTerminal says why there is no terminal to draw on, or returns "".
func noTerminal() string {
	switch {
	case os.Getenv("TERM") == "dumb":
		return "tui cannot draw on this terminal: TERM is dumb"
	case !term.IsTerminal(int(os.Stdin.Fd())):
		return "tui needs a keyboard: stdin is not a terminal"
	case !term.IsTerminal(int(os.Stdout.Fd())):
		return "tui needs a screen: stdout is not a terminal"
	}
	return ""
}

func noColour() bool { return os.Getenv("NO_COLOR") != "" || !understandsColours() }

// canDraw reports whether there is a terminal to draw on.
func canDraw() bool { return noTerminal() == "" }
