package kubecmd

import (
	"fmt"
	"slices"
	"strings"
)

// A block is a procedure that the reader pastes as a whole: the lines of BlockStart, then links and comments, then BlockLast and BlockEnd.
//
// The links are one list joined by &&, as in a Line. So the first failure stops the rest, also if only a part is pasted, and a block that
// is cut short does not run at all. set -e would not do: it ignores a failure before &&.
//
// The list runs in a bash of its own. That keeps the reader's shell open and free of the block's variables, and hides the comments from
// an interactive zsh, which would run them. bash reads it from descriptor 3, so that standard input stays the terminal.
const (
	BlockLast = "echo Done."
	BlockEnd  = "END" // must not be indented
)

// BlockStart returns the first lines of a block. confirms says whether the block uses Confirm.
func BlockStart(confirms bool) []string {
	lines := []string{
		"bash -o pipefail /dev/fd/3 3<<'" + BlockEnd + "'",
		`trap '[ $? = 0 ] || echo "Stopped at step $STEP. The later steps have not run." >&2' EXIT`,
	}
	if confirms {
		lines = append(lines, `confirm() { read -rp "Have you done ${1:-step $STEP}? Type yes to go on: " && [ "$REPLY" = yes ]; }`)
	}
	return lines
}

// Link returns a line for bash as a link of a block.
func Link(line string) string {
	// Without braces, what follows these operators would run after an earlier failure.
	if strings.Contains(line, ";") || strings.Contains(line, "||") {
		line = "{ " + line + "; }"
	}
	return line + " &&"
}

// Step returns the link that begins a step.
func Step(number int) string { return Link(fmt.Sprintf("STEP=%d", number)) }

// Confirm returns the link that waits until the reader has done something by hand: what, or else the whole step.
func Confirm(what string) string { return Link("confirm" + flag(what != "", quote(what))) }

// Chain returns printed commands as lines of which each runs only if those before it succeed. Without comments they need no block.
func Chain(commands []string) []string {
	lines := slices.Clone(commands)
	for i := range len(lines) - 1 {
		lines[i] = Link(lines[i])
	}
	return lines
}
