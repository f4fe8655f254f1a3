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

	"statefulsim/scenarios/redact/secret"
	"statefulsim/scenarios/software/shell"
)

// scope gives package expand the variables of a session.
type scope struct {
	*session
	needed    map[string]bool // the variables that the words use without a default
	dissected map[string]bool // those whose length or letters they use
}

// scopeOf returns the scope for a part of a script. A variable that is tested for being empty is a switch that the manifests may leave out.
func (s *session) scopeOf(part syntax.Node) scope {
	in := scope{session: s, needed: map[string]bool{}, dissected: map[string]bool{}}
	word, _ := part.(*syntax.Word)
	optional := slices.Contains(s.optional, word)
	syntax.Walk(part, func(n syntax.Node) bool {
		if p, is := n.(*syntax.ParamExp); is && p.Param != nil {
			if p.Exp == nil && !optional {
				in.needed[p.Param.Value] = true
			}
			if p.Length || p.Slice != nil {
				in.dissected[p.Param.Value] = true
			}
		}
		return true
	})
	return in
}

// testedForEmpty returns the operands of -n and -z in a command.
func testedForEmpty(c syntax.Command) (words []*syntax.Word) {
	if call, is := c.(*syntax.CallExpr); is {
		if len(call.Args) > 2 && (call.Args[1].Lit() == "-n" || call.Args[1].Lit() == "-z") {
			return call.Args
		}
		return nil
	}
	syntax.Walk(c, func(n syntax.Node) bool {
		if test, is := n.(*syntax.UnaryTest); is && (test.Op == syntax.TsEmpStr || test.Op == syntax.TsNempStr) {
			if word, is := test.X.(*syntax.Word); is {
				words = append(words, word)
			}
		}
		return true
	})
	return words
}

func (s scope) Get(name string) expand.Variable {
	v, is := s.vars[name]
	n, err := strconv.Atoi(name)
	switch {
	case s.dissected[name] && secret.HasStandIn(v.Str), !is && secret.IsStandIn(name): // arithmetic looks values up
		v = shell.Text(Hidden)
	case is:
	case name == "IFS":
		v = shell.Text(" \t\n")
	case s.trial != nil && s.trial.AnyEnv && isConstant(name) && name != "PWD":
		v = shell.Text(Hidden)
	case name == "@" || name == "*":
		v = shell.List(s.args[1:])
	case name == "#":
		v = shell.Text(strconv.Itoa(len(s.args) - 1))
	case name == "?":
		v = shell.Text(strconv.Itoa(s.exactStatus()))
	case err == nil && n >= 0 && n < len(s.args):
		v = shell.Text(s.args[n])
	case name == "$" || name == "!" || name == "RANDOM" || name == "SECONDS":
		v = shell.Text(Hidden)
	case (s.sourced || s.files.env.Missing != nil) && isConstant(name) && s.needed[name]:
		v = shell.Text(Hidden)
	}
	s.blurred = s.blurred || !Known(v.Str) || len(v.List) == 1 && !Known(v.List[0])
	return v
}

// Set is for ${A:=b} and arithmetic.
func (s scope) Set(name string, v expand.Variable) error {
	if s.blurred && Known(v.Str) {
		v = shell.Text(Hidden)
	}
	s.set(name, v)
	return nil
}

func (s *session) set(name string, v expand.Variable) {
	v.Exported = v.Exported || s.vars[name].Exported
	if v.Exported {
		s.exported = nil
	}
	s.vars[name] = v
}

func (scope) Each(func(string, expand.Variable) bool) {}

func (s *session) assign(name, value string) { s.set(name, shell.Text(value)) }

func (s *session) export(name, value string) {
	v := shell.Text(value)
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
		Env: s.scopeOf(of),
		ProcSubst: func(c *syntax.ProcSubst) (string, error) {
			if s.trial == nil || c.Op != syntax.CmdIn {
				return Hidden, nil
			}
			in := s.subshell()
			in.out = &strings.Builder{}
			in.statements(c.Stmts)
			pipe := "/dev/fd/" + strconv.Itoa(int(c.Pos().Offset()))
			s.files.write(pipe, &File{Text: in.out.String()})
			return pipe, nil
		},
		CmdSubst: func(w io.Writer, c *syntax.CmdSubst) error {
			in := s.subshell()
			// Only sh passes set -e on.
			in.out, in.Errexit = &strings.Builder{}, s.Errexit && s.posix
			if in.statements(c.Stmts); len(c.Stmts) == 1 && c.Stmts[0].Cmd == nil && len(c.Stmts[0].Redirs) == 1 { // $(< file)
				in.out.WriteString(s.read(s.literal(c.Stmts[0].Redirs[0].Word)).Text)
			}
			s.take(in)
			s.substituted = true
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
		if s.work.Excess == shell.TooManyWays { // {1..100000} counts attempts
			s.work.Excess = ""
		}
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
	n, err := expander{s}.Arithm(x)
	if x != nil && (err != nil || s.blurred) {
		return s.decide(x)
	}
	return n != 0
}

func (s *session) assignment(a *syntax.Assign) {
	v, err := s.work.Assigned(s.vars[a.Name.Value], a, expander{s})
	if err != nil {
		v = shell.Text(Hidden)
	}
	s.set(a.Name.Value, v)
	s.work.Spend(shell.Size(v))
}

// expander is the shell.Expander of a session.
type expander struct{ *session }

func (e expander) Literal(w *syntax.Word) (string, error)  { return e.literal(w), nil }
func (e expander) Fields(w *syntax.Word) ([]string, error) { return e.fields(w), nil }

func (e expander) Pattern(w *syntax.Word) (string, error) {
	if pattern, err := e.work.Pattern(e.config(w), w); err == nil {
		return pattern, nil
	}
	return Hidden, nil
}

func (e expander) Arithm(x syntax.ArithmExpr) (int, error) {
	if x == nil {
		return 0, nil
	}
	e.blurred = false
	return e.work.Arithm(e.config(x), x)
}

// declare follows export, local, declare and readonly.
func (s *session) declare(c *syntax.DeclClause) {
	exports, keyed := c.Variant.Value == "export", false
	for _, a := range c.Args {
		if a.Name == nil { // an option, or NAME=VALUE in quotes
			word := s.literal(a.Value)
			if name, value, is := strings.Cut(word, "="); is && exports {
				s.export(name, value)
			}
			exports, keyed = exports || word == "-x", keyed || word == "-A"
			continue
		}
		name := a.Name.Value
		if c.Variant.Value == "local" && s.locals != nil {
			if *s.locals = append(*s.locals, s.restoring(name)); a.Naked {
				s.vars[name] = expand.Variable{}
			}
		}
		if keyed {
			s.vars[name] = expand.Variable{Kind: expand.Associative, Map: map[string]string{}}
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
	in.functions, in.args, in.Options, in.Loops = map[string]*syntax.Stmt{}, args, shell.Options{}, 0
	return in
}
