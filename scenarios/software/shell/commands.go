package shell

import (
	"errors"
	"io"
	"path"
	"slices"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"
)

// Variables returns the value of a variable, if it is known.
type Variables func(name string) (value string, known bool)

// Command is a command in a script, with the texts of its words. What is known only when it runs is left out of them.
type Command struct {
	Words []string
	Fed   bool // it reads a file, a here-document or the output of another command
}

// Is reports whether the command runs one of some programs.
func (c Command) Is(programs ...string) bool {
	return len(c.Words) > 0 && slices.Contains(programs, path.Base(c.Words[0]))
}

// Feeds reports whether a redirection gives a command its input.
func Feeds(r *syntax.Redirect) bool {
	return r.Op == syntax.RdrIn || r.Op == syntax.Hdoc || r.Op == syntax.DashHdoc || r.Op == syntax.WordHdoc
}

// Commands returns the commands of a script, those in functions and in $(…) included.
func (b *Budget) Commands(text string, vars Variables) (all []Command) {
	file, err := b.Read(text)
	b.Unread = b.Unread || errors.As(err, new(Excess))
	fed := map[*syntax.Stmt]bool{}
	syntax.Walk(file, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.BinaryCmd:
			fed[n.X] = fed[n.X] || fed[n.Y]
			if n.Op == syntax.Pipe || n.Op == syntax.PipeAll {
				fed[n.Y] = true
			}
		case *syntax.Stmt:
			for _, r := range n.Redirs {
				fed[n] = fed[n] || Feeds(r)
			}
			if c, is := n.Cmd.(*syntax.CallExpr); is {
				all = append(all, Command{Words: b.texts(c.Args, vars), Fed: fed[n]})
			}
		}
		return true
	})
	return all
}

// Defaults returns the variables that have a default in a part of a script, as in ${PORT:-80}.
func Defaults[N syntax.Node](part ...N) map[string]bool {
	all := map[string]bool{}
	for _, of := range part {
		syntax.Walk(of, func(n syntax.Node) bool {
			if p, is := n.(*syntax.ParamExp); is && p.Exp != nil && (p.Exp.Op == syntax.DefaultUnset || p.Exp.Op == syntax.DefaultUnsetOrNull) {
				all[p.Param.Value] = true
			}
			return true
		})
	}
	return all
}

// texts returns the texts of words, as far as they are known without running a command.
func (b *Budget) texts(words []*syntax.Word, vars Variables) (all []string) {
	config := &expand.Config{
		Env:       environment(vars),
		CmdSubst:  func(io.Writer, *syntax.CmdSubst) error { return nil },
		ProcSubst: func(*syntax.ProcSubst) (string, error) { return "", nil },
	}
	for _, w := range words {
		before := b.Excess
		fields, err := b.Fields(config, w)
		if b.Left >= 0 { // the next word may be known again
			b.Excess = before
		}
		if err != nil || len(fields) == 0 {
			fields = []string{w.Lit()}
		}
		all = append(all, fields...)
	}
	return all
}

// environment makes variables readable for package expand.
type environment Variables

func (vars environment) Get(name string) expand.Variable {
	value, known := vars(name)
	return expand.Variable{Set: known, Kind: expand.String, Str: value}
}

func (environment) Each(func(string, expand.Variable) bool) {}

// Leaves reports whether a part of a script ends a loop, a function or the script, and not with an error.
func Leaves(part ...*syntax.Stmt) (is bool) {
	for _, st := range part {
		syntax.Walk(st, func(n syntax.Node) bool {
			if c, call := n.(*syntax.CallExpr); call && len(c.Args) > 0 {
				name := c.Args[0].Lit()
				is = is || name == "break" || (name == "return" || name == "exit") && (len(c.Args) == 1 || c.Args[1].Lit() == "0")
			}
			return !is
		})
	}
	return is
}
