package shell

import (
	"io"
	"strings"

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

// Commands returns the commands of a script, those in functions and in $(…) included.
func Commands(text string, vars Variables) []Command { return Reading().Commands(text, vars) }

// Commands does the same for one of several scripts.
func (b *Budget) Commands(text string, vars Variables) (all []Command) {
	file := b.Read(text)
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
				fed[n] = fed[n] || r.Op == syntax.RdrIn || r.Op == syntax.Hdoc || r.Op == syntax.DashHdoc || r.Op == syntax.WordHdoc
			}
			if c, is := n.Cmd.(*syntax.CallExpr); is {
				all = append(all, Command{Words: b.Texts(c.Args, vars, nil), Fed: fed[n]})
			}
		}
		return true
	})
	return all
}

// Output returns the output of a command in $(…), if it is known.
type Output func(*syntax.CmdSubst) (output string, known bool)

// Texts returns the texts of words, as far as they are known without running a command.
func (b *Budget) Texts(words []*syntax.Word, vars Variables, output Output) []string {
	all, _ := b.Known(words, vars, output)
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

// Known returns the texts of words. known is false if they depend on a variable or a command that is not known, or go beyond a limit.
func (b *Budget) Known(words []*syntax.Word, vars Variables, output Output) (all []string, known bool) {
	known = true
	defaults := map[string]bool{}
	if b.Excess == "" {
		defaults = Defaults(words...)
	}
	b.Output = 253 // what is known is the name of a pod or a namespace
	config := &expand.Config{
		Env: environment(func(name string) (string, bool) {
			value, is := vars(name)
			known = known && (is || defaults[name] || name == "IFS" || name == "PWD")
			return value, is
		}),
		CmdSubst: func(w io.Writer, c *syntax.CmdSubst) error {
			text, is := "", false
			if output != nil {
				text, is = output(c)
			}
			known = known && is
			_, err := io.WriteString(w, text)
			return err
		},
		ProcSubst: func(*syntax.ProcSubst) (string, error) { known = false; return "", nil },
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
		known = known && err == nil
		all = append(all, fields...)
	}
	return all, known
}

// environment makes variables readable for package expand.
type environment Variables

// Separator is between the elements of an array in a value.
const Separator = "\x00"

func (vars environment) Get(name string) expand.Variable {
	value, known := vars(name)
	if strings.Contains(value, Separator) {
		return expand.Variable{Set: true, Kind: expand.Indexed, List: strings.Split(value, Separator)}
	}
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
