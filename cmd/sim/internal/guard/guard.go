// Package guard runs the terminal UI in a child process, and restores the terminal however that process ends. The
// process cannot do this itself: a panic in another goroutine or a kill ends it at once.
package guard

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"slices"
	"strings"

	"golang.org/x/term"
)

// guarded is the environment variable that marks a guarded process.
const guarded = "SIM_TUI_GUARDED"

// plainAgain resets a terminal after a program that drew on it. It leaves the alternate screen, shows the cursor, ends all text attributes, and turns
// off reports of the mouse, pastes, focus and kitty keys.
const plainAgain = "\x1b[<u" + // kitty keyboard protocol, on this screen
	"\x1b[?1000l\x1b[?1002l\x1b[?1003l\x1b[?1006l" + // mouse
	"\x1b[?1004l" + // focus
	"\x1b[?2004l" + // bracketed paste
	"\x1b[?2026l" + // synchronized output
	"\x1b[>4;0m" + // xterm's modifyOtherKeys
	"\x1b[?1049l" + // alternate screen
	"\x1b[<u\x1b[?25h\x1b[0m\r"

// Orderly is what a guarded process adds to its exit code when it ends normally. Without it a panic could not be told
// apart, because Go then exits with 2.
const Orderly = 64

// Inside reports whether this process is the guarded one.
func Inside() bool { return os.Getenv(guarded) != "" }

// Outside returns the environment for a process that needs a guard of its own.
func Outside() []string {
	return slices.DeleteFunc(os.Environ(), func(entry string) bool { return strings.HasPrefix(entry, guarded+"=") })
}

// Ending is how a guarded process ended.
type Ending struct {
	Code       int              // without Orderly
	Crash      *os.ProcessState // nil if it ended normally
	Stderr     []byte
	Unrestored error // why the terminal could not be restored
}

// Run starts this program again with the same command line, waits for it, and restores the terminal.
// Any exit code outside Orderly to Orderly+highestCode counts as a crash.
func Run(environ []string, highestCode int) (Ending, error) {
	terminal := int(os.Stdin.Fd())
	before, err := term.GetState(terminal)
	if err != nil {
		return Ending{}, fmt.Errorf("cannot read the terminal's state: %w", err)
	}
	program, err := os.Executable()
	if err != nil {
		return Ending{}, err
	}
	var said tail
	child := &exec.Cmd{Path: program, Args: os.Args, Env: append(environ, guarded+"=1"),
		Stdin: os.Stdin, Stdout: os.Stdout, Stderr: &said}
	signals := make(chan os.Signal, 1)
	// Before the child starts, which would otherwise inherit them as ignored.
	signal.Notify(signals, append(endings(), os.Interrupt)...)
	if err := child.Start(); err != nil {
		return Ending{}, err
	}
	go passOn(signals, child.Process)
	err = child.Wait()
	var ended *exec.ExitError
	if err != nil && !errors.As(err, &ended) {
		return Ending{}, err
	}
	end := Ending{
		Code:       child.ProcessState.ExitCode() - Orderly,
		Stderr:     bytes.ReplaceAll(said.text(), []byte("\r\n"), []byte("\n")),
		Unrestored: term.Restore(terminal, before),
	}
	if end.Code < 0 || end.Code > highestCode {
		end.Crash = child.ProcessState
		os.Stdout.WriteString(plainAgain)
	}
	return end, nil
}

// passOn forwards signals to a process, which decides how to react. An interrupt from the keyboard reaches it anyway.
func passOn(signals <-chan os.Signal, to *os.Process) {
	for s := range signals {
		if s != os.Interrupt {
			_ = to.Signal(s) // it may have ended already
		}
	}
}
