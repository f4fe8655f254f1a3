package settings

import (
	"io"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/software/shell"
)

// scope gives package expand the variables of a session.
type scope struct {
	*session
	needed map[string]bool // the variables that the words use without a default
}

// scopeOf returns the scope for a part of a script. A variable that is tested for being empty is a switch that the manifests may leave out.
func (s *session) scopeOf(part syntax.Node) scope {
	needed := map[string]bool{}
	syntax.Walk(part, func(n syntax.Node) bool {
		if p, is := n.(*syntax.ParamExp); is && p.Param != nil && p.Exp == nil && !s.optional {
			needed[p.Param.Value] = true
		}
		return true
	})
	return scope{s, needed}
}

func text(value string) expand.Variable {
	return expand.Variable{Set: true, Kind: expand.String, Str: value}
}

func (s scope) Get(name string) expand.Variable {
	v, is := s.vars[name]
	n, err := strconv.Atoi(name)
	switch {
	case is:
	case name == "@" || name == "*":
		v = list(s.args[1:])
	case name == "#":
		v = text(strconv.Itoa(len(s.args) - 1))
	case name == "?":
		v = text(strconv.Itoa(s.exactStatus()))
	case err == nil && n >= 0 && n < len(s.args):
		v = text(s.args[n])
	case name == "$" || name == "!" || name == "RANDOM" || name == "SECONDS":
		v = text(Hidden)
	case (s.sourced || s.files.env.Missing != nil) && isConstant(name) && s.needed[name]:
		v = text(Hidden)
	}
	s.blurred = s.blurred || !Known(v.Str) || len(v.List) == 1 && !Known(v.List[0])
	return v
}

func (s scope) Set(name string, v expand.Variable) error {
	v.Exported = v.Exported || s.vars[name].Exported
	if s.vars[name] = v; v.Exported {
		s.exported = nil
	}
	return nil
}

func (scope) Each(func(string, expand.Variable) bool) {}

func (s *session) assign(name, value string) { _ = scope{session: s}.Set(name, text(value)) }

func (s *session) export(name, value string) {
	v := text(value)
	v.Exported = true
	s.vars[name], s.exported = v, nil
}

// restoring returns what gives a variable its present value again.
func (s *session) restoring(name string) func() {
	v, is := s.vars[name]
	return func() {
		if s.vars[name], s.exported = v, nil; !is {
			delete(s.vars, name)
		}
	}
}

// environment is what a command gets.
func (s *session) environment() Env {
	if s.exported == nil {
		s.work.SpendEach(len(s.vars), shell.Element)
		s.exported = &Env{Vars: map[string]Variable{}, Missing: s.files.env.Missing}
		for name, v := range s.vars {
			if !v.Exported || !v.Set {
				continue
			}
			given, is := s.files.env.Vars[name]
			if !is || given.Value != v.Str {
				given = Variable{v.Str, Origin{Via: ViaVariable, Name: name, Container: s.files.container.Name}}
			}
			s.exported.Vars[name] = given
		}
	}
	return *s.exported
}

func (s *session) config(of syntax.Node) *expand.Config {
	return &expand.Config{
		Env:       s.scopeOf(of),
		ProcSubst: func(*syntax.ProcSubst) (string, error) { return Hidden, nil },
		CmdSubst: func(w io.Writer, c *syntax.CmdSubst) error {
			in := s.subshell()
			in.out = &strings.Builder{}
			if in.statements(c.Stmts); len(c.Stmts) == 1 && c.Stmts[0].Cmd == nil && len(c.Stmts[0].Redirs) == 1 { // $(< file)
				in.out.WriteString(s.read(s.literal(c.Stmts[0].Redirs[0].Word)).Text)
			}
			s.take(in)
			s.blurred = s.blurred || !Known(in.out.String())
			_, err := io.WriteString(w, in.out.String())
			return err
		},
	}
}

// fields expands words. What is computed from a Hidden value is Hidden, even if the computation drops that part.
func (s *session) fields(words ...*syntax.Word) (all []string) {
	for _, w := range words {
		s.blurred = false
		fields, err := s.work.Fields(s.config(w), w)
		if err != nil || s.blurred && Known(strings.Join(fields, "")) {
			fields = []string{Hidden}
		}
		all = append(all, fields...)
	}
	return all
}

// literal is fields for a word that is not split.
func (s *session) literal(w *syntax.Word) string {
	if w == nil {
		return ""
	}
	s.blurred = false
	value, err := s.work.Literal(s.config(w), w)
	if err != nil || s.blurred && Known(value) {
		return Hidden
	}
	return value
}

// globbed replaces patterns by the known files that they match.
func (s *session) globbed(words []string) (all []string) {
	for _, word := range words {
		var files []string
		if strings.ContainsAny(word, "*?") && s.work.SpendEach(len(s.files.files), shell.Step/4) {
			files = s.files.Glob(s.absolute(word))
		}
		if files == nil {
			files = []string{word}
		}
		all = append(all, files...)
	}
	return all
}

func (s *session) absolute(file string) string {
	if path.IsAbs(file) {
		return path.Clean(file)
	}
	return path.Join("/", s.dir, file)
}

// calculate evaluates arithmetic, and reports whether the result is not 0.
func (s *session) calculate(x syntax.ArithmExpr) bool {
	if x == nil {
		return false
	}
	s.blurred = false
	n, err := s.work.Arithm(s.config(x), x)
	if err != nil || s.blurred {
		return s.decide(x)
	}
	return n != 0
}

func (s *session) assignment(a *syntax.Assign) {
	name := a.Name.Value
	old := s.vars[name]
	switch {
	case a.Array != nil:
		var values []string
		if a.Append {
			values = slices.Clone(old.List)
		}
		for _, element := range a.Array.Elems {
			if element.Value != nil {
				values = append(values, s.fields(element.Value)...)
			}
		}
		s.vars[name] = list(values)
	case a.Index != nil:
		s.vars[name] = list(append(slices.Clone(old.List), s.literal(a.Value)))
	case a.Append:
		s.assign(name, old.Str+s.literal(a.Value))
	default:
		s.assign(name, s.literal(a.Value))
	}
	s.work.Spend(shell.Size(s.vars[name]))
}

// declare follows export, local, declare and readonly.
func (s *session) declare(c *syntax.DeclClause) {
	exports := c.Variant.Value == "export"
	for _, a := range c.Args {
		if a.Name == nil { // an option, or NAME=VALUE in quotes
			word := s.literal(a.Value)
			if name, value, is := strings.Cut(word, "="); is && exports {
				s.export(name, value)
			}
			exports = exports || word == "-x"
			continue
		}
		name := a.Name.Value
		if c.Variant.Value == "local" && s.locals != nil {
			if *s.locals = append(*s.locals, s.restoring(name)); a.Naked {
				s.vars[name] = expand.Variable{}
			}
		}
		if !a.Naked {
			s.assignment(a)
		}
		if v, is := s.vars[name]; is && exports {
			s.export(name, v.Str)
		}
	}
	s.ended(0)
}

// child returns the shell of a script that this one starts. It has only the exported variables.
func (s *session) child(args []string) *session {
	in := s.subshell()
	maps.DeleteFunc(in.vars, func(_ string, v expand.Variable) bool { return !v.Exported })
	in.functions, in.args, in.errexit = map[string]*syntax.Stmt{}, args, false
	return in
}

func list(values []string) expand.Variable {
	return expand.Variable{Set: true, Kind: expand.Indexed, List: values}
}
