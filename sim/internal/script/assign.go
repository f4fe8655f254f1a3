package script

import (
	"slices"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/software/shell"
)

// variable is a variable of the shell.
type variable struct {
	expand.Variable
	open bool // its value depends on something that is not simulated
}

// assign sets a variable to a text.
func (s *session) assign(name, value string, open bool) {
	s.vars[name] = variable{shell.Text(value), open}
}

// hide sets variables for a function, and returns what they were before.
func (s *session) hide(env map[string]string, open bool) map[string]variable {
	before := map[string]variable{}
	for name, value := range env {
		before[name] = s.vars[name]
		s.assign(name, value, open)
	}
	return before
}

// assign evaluates an assignment.
func (e *expansion) assign(a *syntax.Assign) error {
	name := a.Name.Value
	before := e.now(name)
	if a.Append || a.Index != nil {
		before = e.Get(name)
	}
	after, err := e.work.Assigned(before, a, e)
	if err != nil {
		return err
	}
	return e.Set(name, after)
}

// openIn reports whether a part of the script depends on something that is unknown. A variable that has a default in them is known.
func (e *expansion) openIn(part syntax.Node) bool {
	if e.dark || len(e.unknown) == 0 {
		return e.dark
	}
	defaults := shell.Defaults(part)
	return slices.ContainsFunc(e.unknown, func(name string) bool { return !defaults[name] })
}
