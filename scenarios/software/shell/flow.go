package shell

import (
	"slices"
	"strconv"

	"mvdan.cc/sh/v3/syntax"
)

// Leaving says what a script skips because of its latest command.
type Leaving int

// The kinds of Leaving. Each skips more than the one before it.
const (
	Stays     Leaving = iota
	Continues         // the rest of a loop's turn
	Breaks            // the rest of a loop
	Returns           // the rest of a function
	Abandons          // a branch that was taken on a guess and fails: another guess would not have led there
	Exits             // the rest of the script
)

// Flow is where a script goes on.
type Flow struct {
	Leaves Leaving
	Loops  int // around the present command
	levels int // how many of them it leaves
}

// Jump is the builtin break or continue.
func (f *Flow) Jump(name string, args []string) {
	if f.Loops == 0 {
		return
	}
	f.Leaves, f.levels = Breaks, min(max(count(args), 1), f.Loops)
	if name == "continue" {
		f.Leaves = Continues
	}
}

// NextTurn ends the turn of a loop, and reports whether the loop goes on.
func (f *Flow) NextTurn() bool {
	if f.Leaves != Breaks && f.Leaves != Continues {
		return f.Leaves == Stays
	}
	f.levels--
	if f.levels > 0 {
		return false
	}
	again := f.Leaves == Continues
	f.Leaves = Stays
	return again
}

// Shift is the builtin shift. The parameters begin with $0, and stay as they are if there are too few.
func Shift(parameters, args []string) (rest []string, shifted bool) {
	n := count(args)
	if n < 0 || n >= len(parameters) {
		return parameters, false
	}
	return slices.Concat(parameters[:1], parameters[n+1:]), true
}

// count returns the optional number that a builtin takes.
func count(args []string) int {
	if len(args) == 0 {
		return 1
	}
	n, _ := strconv.Atoi(args[0])
	return n
}

// FailsItself reports whether set -e looks at the status of a command, and not only at the commands inside it.
func FailsItself(c syntax.Command) bool {
	switch c := c.(type) {
	case *syntax.Block, *syntax.IfClause, *syntax.WhileClause, *syntax.ForClause, *syntax.CaseClause,
		*syntax.FuncDecl, *syntax.TimeClause:
		return false
	case *syntax.BinaryCmd:
		return c.Op != syntax.AndStmt && c.Op != syntax.OrStmt
	}
	return true
}
