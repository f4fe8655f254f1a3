package script

import (
	"errors"
	"io"
	"io/fs"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/software/shell"
	"statefulsim/sim/trace"
	"statefulsim/volume/files"
)

// expansion evaluates words. A command in $(…) takes time, so the words are evaluated again when it has ended. Variables that they set are
// set only at the end.
type expansion struct {
	*session
	work    *shell.Budget
	config  *expand.Config
	set     map[string]expand.Variable
	outputs map[*syntax.CmdSubst]string
	waits   *syntax.CmdSubst // whose output is not there yet
	unknown []string         // variables that are not in the manifests
	dark    bool             // the output of a command, or a variable that was set to it, is unknown
	open    bool             // the result depends on something that is not simulated, or not in the manifests
	ran     bool             // a command has run
}

var errWaits = errors.New("a command has to run first")

// expanded calls evaluate until the output of all commands in its words is there, and then calls then. part has the words.
func (s *session) expanded(part syntax.Node, evaluate func(*expansion) error, then func(*expansion, error)) {
	e := &expansion{session: s, work: &s.p.account().Budget, outputs: map[*syntax.CmdSubst]string{}}
	e.config = &expand.Config{Env: e, NoUnset: s.Nounset, NullGlob: s.Nullglob, CmdSubst: e.output, ReadDir2: e.directory,
		ProcSubst: func(*syntax.ProcSubst) (string, error) { e.dark = true; return "/dev/fd/63", nil }}
	if s.Noglob {
		e.config.ReadDir2 = nil
	}
	var try func()
	longest := 0
	try = func() {
		e.set, e.waits, e.unknown = map[string]expand.Variable{}, nil, nil
		e.work.Output = longest
		err := evaluate(e)
		if s.over() {
			return
		}
		if e.waits == nil {
			var unset expand.UnsetParameterError
			if errors.As(err, &unset) && e.config.NoUnset && slices.Contains(e.unknown, unset.Node.Param.Value) && s.mayBeSet(unset.Node.Param.Value) {
				e.config.NoUnset = false
				try()
				return
			}
			e.open = e.openIn(part) && (unset.Message != unbound || !e.config.NoUnset || e.dark)
			for name, value := range e.set {
				s.vars[name] = variable{value, e.open}
			}
			then(e, err)
			return
		}
		node, in := e.waits, s.inner()
		for name, value := range e.set {
			in.vars[name] = variable{value, e.dark}
		}
		in.substitute(node, func() {
			e.outputs[node], longest = string(in.out[1].data), max(longest, len(in.out[1].data))
			e.ran, e.dark = true, e.dark || in.out[1].unknown
			s.take(in)
			try()
		})
	}
	try()
}

// substitute runs the commands in $(…). Only sh passes set -e on to them.
func (s *session) substitute(c *syntax.CmdSubst, then func()) {
	s.out[1], s.nested = &output{}, true
	s.Errexit = s.Errexit && s.posix
	if len(c.Stmts) == 1 && c.Stmts[0].Cmd == nil && len(c.Stmts[0].Redirs) == 1 { // $(<file)
		s.redirected(c.Stmts[0].Redirs, func(_ []*output, opened bool) {
			if opened {
				s.out[1].stream = s.in.stream
				s.ended(0)
			}
			s.finish(then)
		})
		return
	}
	s.ended(s.status)
	s.run(c.Stmts, false, func() { s.finish(then) })
}

func (e *expansion) output(w io.Writer, c *syntax.CmdSubst) error {
	text, known := e.outputs[c]
	if !known {
		if e.waits == nil {
			e.waits = c
		}
		return errWaits
	}
	_, err := io.WriteString(w, text)
	return err
}

func (e *expansion) directory(dir string) ([]fs.DirEntry, error) {
	_, real := e.p.Mounted(dir)
	return files.ReadDir(real)
}

// Get returns a variable for a word.
func (e *expansion) Get(name string) expand.Variable {
	if v, is := e.set[name]; is {
		return v
	}
	v, known := e.session.get(name)
	e.dark = e.dark || v.open
	if !known && !slices.Contains(e.unknown, name) {
		e.unknown = append(e.unknown, name)
	}
	return v.Variable
}

// now returns a variable that is about to change.
func (e *expansion) now(name string) expand.Variable {
	if v, is := e.set[name]; is {
		return v
	}
	v, _ := e.session.get(name)
	return v.Variable
}

// Set sets a variable, as ${x:=y} does.
func (e *expansion) Set(name string, v expand.Variable) error {
	if e.now(name).ReadOnly {
		return errors.New(name + ": readonly variable")
	}
	e.set[name] = v
	return nil
}

// Each is for ${!prefix*}.
func (e *expansion) Each(f func(string, expand.Variable) bool) {
	for name, v := range e.vars {
		if !f(name, v.Variable) {
			return
		}
	}
}

// draw is what $RANDOM is. A script must do the same in each run.
const draw = "16384"

// get returns a variable, or what is like one. known is false if only the image may have set it.
func (s *session) get(name string) (v variable, known bool) {
	switch name {
	case "?":
		return variable{shell.Text(number(s.status)), s.guess}, true
	case "#":
		return variable{shell.Text(number(len(s.args) - 1)), s.argsOpen}, true
	case "@", "*":
		return variable{shell.List(s.args[1:]), s.argsOpen}, true
	case "$", "!", "PPID":
		v.Variable = shell.Text("1")
	case "-":
		v.Variable = shell.Text("")
	case "PIPESTATUS":
		return variable{shell.List(s.statuses), s.guess}, true
	case "RANDOM":
		v.Variable = shell.Text(draw)
	case "PWD":
		v.Variable = shell.Text(s.p.absolute("."))
	case "IFS": // a shell sets it when it starts (POSIX, Shell Variables), and scripts save and restore that
		if v = s.vars[name]; !v.Set {
			v.Variable = shell.Text(" \t\n")
		}
	case "BASH_REMATCH":
		return s.vars[name], true
	}
	if v.Set {
		return v, true
	}
	if strings.Trim(name, "0123456789") == "" {
		if n := atoi(name); n < len(s.args) {
			return variable{shell.Text(s.args[n]), s.argsOpen && n > 0}, true
		}
		return v, true
	}
	if v, is := s.vars[name]; is {
		return v, true
	}
	value, known := s.p.env.Vars(name)
	own := strings.ToUpper(name) != name // by convention the variables of images are in capitals
	return variable{Variable: expand.Variable{Set: known, Exported: true, Kind: expand.String, Str: value}}, known || own
}

// value returns a variable's value.
func (s *session) value(name string) (string, bool) {
	v, _ := s.get(name)
	return v.String(), v.IsSet()
}

// refuse ends the script because its words cannot be evaluated: a variable is unset, or the syntax is wrong. It continues if a word is
// unknown, since that may be the cause.
func (e *expansion) refuse(err error) {
	var unset expand.UnsetParameterError
	isUnset := errors.As(err, &unset)
	if isUnset && !e.open && !e.doubts {
		e.p.report(trace.Failed{Err: err, Program: "sh"})
	}
	switch s := e.session; {
	case e.open:
		s.status, s.guess = 1, true
	case s.posix:
		s.exit(2)
	case isUnset && !s.Errexit && !s.nested:
		s.exit(127)
	default:
		s.exit(1)
	}
}

// matches reports whether a text matches a pattern of the shell.
func (p *Program) matches(glob, value string) bool {
	return p.affords(p.account().Matches(glob, value))
}

// These methods make an expansion a shell.Expander.

func (e *expansion) Literal(w *syntax.Word) (string, error)  { return e.work.Literal(e.config, w) }
func (e *expansion) Fields(w *syntax.Word) ([]string, error) { return e.work.Fields(e.config, w) }
func (e *expansion) Pattern(w *syntax.Word) (string, error)  { return e.work.Pattern(e.config, w) }
func (e *expansion) Arithm(x syntax.ArithmExpr) (int, error) { return e.work.Arithm(e.config, x) }
