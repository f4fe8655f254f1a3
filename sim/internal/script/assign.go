package script

import (
	"errors"
	"maps"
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
func (s *session) assign(name, value string, open bool) { s.vars[name] = variable{text(value), open} }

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
	if a.Array != nil {
		return e.assignArray(a, before)
	}
	value, err := e.work.Literal(e.config, a.Value)
	if err != nil {
		return err
	}
	switch {
	case before.Kind == expand.Associative && a.Index != nil:
		word, is := a.Index.(*syntax.Word) // the parser takes a key such as a-b for a difference
		if !e.work.Holds(is, shell.Unevaluable) {
			return e.work.Excess
		}
		key, err := e.work.Literal(e.config, word)
		if err != nil {
			return err
		}
		e.work.SpendEach(len(before.Map), 4*shell.Element)
		before.Map = maps.Clone(before.Map)
		if a.Append {
			value = before.Map[key] + value
		}
		before.Map[key] = value
	case before.Kind == expand.Indexed || a.Index != nil:
		n := 0
		if a.Index != nil {
			if n, err = e.work.Arithm(e.config, a.Index); err != nil {
				return err
			}
		}
		if before.Kind != expand.Indexed {
			before.Kind, before.List = expand.Indexed, nil
			if before.Str != "" {
				before.List = []string{before.Str}
			}
		}
		if n < 0 {
			return errors.New(name + ": bad array subscript")
		}
		if !e.work.Holds(n < shell.MostText/shell.Element, shell.TooMuchText) {
			return e.work.Excess
		}
		e.work.SpendEach(max(n, len(before.List)), shell.Element)
		before.List = slices.Clone(before.List)
		for len(before.List) <= n {
			before.List = append(before.List, "")
		}
		if a.Append {
			value = before.List[n] + value
		}
		before.List[n] = value
	default:
		if a.Append {
			value = before.String() + value
		}
		before.Kind, before.Str = expand.String, value
	}
	before.Set = true
	e.work.Holds(len(value) <= shell.MostText, shell.TooMuchText)
	if a.Append {
		e.work.Spend(len(value) / 4) // it was only copied
	}
	return e.Set(name, before)
}

// assignArray evaluates a=(…) and a+=(…).
func (e *expansion) assignArray(a *syntax.Assign, before expand.Variable) error {
	if before.Kind == expand.Associative {
		e.work.SpendEach(len(before.Map), 4*shell.Element)
		before.Map, before.Set = maps.Clone(before.Map), true
		for _, element := range a.Array.Elems {
			word, is := element.Index.(*syntax.Word)
			if !is {
				return errors.New(a.Name.Value + ": an element has no key")
			}
			key, err := e.work.Literal(e.config, word)
			if err != nil {
				return err
			}
			if before.Map[key], err = e.work.Literal(e.config, element.Value); err != nil {
				return err
			}
		}
		return e.Set(a.Name.Value, before)
	}
	var all []string
	if a.Append {
		e.work.SpendEach(len(before.List), shell.Element)
		all = slices.Clone(before.List)
		if before.Kind == expand.String && before.Set {
			all = []string{before.Str}
		}
	}
	for _, element := range a.Array.Elems {
		values, err := e.work.Fields(e.config, element.Value)
		if err != nil {
			return err
		}
		if all = append(all, values...); !e.work.Holds(len(all) <= shell.MostText/shell.Element, shell.TooMuchText) {
			return e.work.Excess
		}
	}
	return e.Set(a.Name.Value, list(all))
}

// openIn reports whether a part of the script depends on something that is unknown. A variable that has a default in them is known.
func (e *expansion) openIn(part syntax.Node) bool {
	if e.dark || len(e.unknown) == 0 {
		return e.dark
	}
	defaults := shell.Defaults(part)
	return slices.ContainsFunc(e.unknown, func(name string) bool { return !defaults[name] })
}
