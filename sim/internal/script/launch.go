package script

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/software/shell"
	"statefulsim/sim/trace"
)

// launch replaces the command with the one that it runs: that of exec, env, timeout, sudo -u postgres. It returns false if there is none.
func (c *call) launch() bool {
	for words := append([]string{c.name}, c.args...); ; {
		command, of := shell.Launched(words)
		if !of {
			return true
		}
		c.replaces = c.replaces || c.name == "exec"
		if len(command) == 0 {
			c.done(stream{}, 0)
			return false
		}
		if c.name == "builtin" && !isBuiltin(command[0]) {
			c.murmur(command[0] + ": not a shell builtin")
			c.done(stream{}, 1)
			return false
		}
		own := len(c.args) - len(command)
		if path.Base(c.name) == "env" {
			c.setFor(c.args[:own])
		}
		limits := path.Base(c.name) == "timeout" && own > 0
		limit := ""
		if limits {
			limit = c.args[own-1]
		}
		if words, c.name, c.args, c.started = command, command[0], command[1:], true; limits {
			c.runFor(shell.Duration(limit))
			return false
		}
	}
}

// setFor sets the variables among the arguments of env.
func (c *call) setFor(args []string) {
	env := map[string]string{}
	maps.Copy(env, c.env)
	for _, a := range args {
		if name, value, is := strings.Cut(a, "="); is && syntax.ValidName(name) {
			env[name] = value
		}
	}
	c.p.spend(len(env), shell.Step/8)
	c.env = env
}

// runFor runs the command, and ends it with the status 124 if it takes longer. 0 is any length.
func (c *call) runFor(limit time.Duration) {
	in, ended, outer := c.inner(), false, c.over
	in.over = func() bool { return ended || outer() }
	if in.depth++; !c.p.holds(in.depth <= deepestCall, tooDeep) || !c.p.spend(len(c.args), shell.Element) {
		return
	}
	finish := func(out stream, status int) {
		if !ended {
			ended = true
			delete(c.p.shells, in)
			c.session.guess = in.guess
			c.done(out, status)
		}
	}
	command := *c
	command.session, command.done = in, finish
	if command.run(); !ended && limit > 0 {
		c.p.After(limit, func() { finish(stream{}, 124) })
	}
}

// scriptOf returns the script that a command runs: the argument of sh -c, a file, or what it reads.
func (p *Program) scriptOf(words []string, in stream) (i shell.Invocation, is bool) {
	if i, is = shell.Invoked(words); !is {
		text, mounted := p.env.File(words[0])
		i, is = shell.Executed(text)
		i.Args = words
		return i, mounted && is
	}
	if i.File == "" {
		i.Text = cmp.Or(i.Text, string(in.data))
		return i, i.Text != ""
	}
	if i.Text, is = p.env.File(i.File); !is && p.Host != nil {
		content, err := p.content(i.File)
		i.Text, is = string(content.data), err == nil
	}
	_, forShell := shell.Executed(i.Text)
	return i, is && forShell
}

// runScript runs a script in a shell of its own.
func (c *call) runScript(of shell.Invocation) {
	file, err := c.parsed(of.Text, cmp.Or(of.File, c.name))
	if c.over() {
		return
	}
	if err != nil { // bash may read what the parser cannot
		c.guess = true
		c.p.skipOnce(trace.VerbDump, trace.ReasonSkipped, unsimulatedCopy("a script that cannot be parsed, or is nested too deeply, is not simulated"))
		c.done(stream{}, 0)
		return
	}
	in := c.inner()
	in.argsOpen = c.open
	in.Options, in.posix, in.args, in.Loops, in.hidden, in.including, in.nested = shell.Options{}, of.Posix, of.Args, 0, nil, 0, false
	in.depth, c.p.shells[in] = in.depth+1, 0
	in.Apply(of.Options)
	maps.DeleteFunc(in.functions, func(name string, _ *syntax.Stmt) bool { return of.Posix || !in.vars[exported(name)].Set })
	in.in = &input{stream: c.in, shared: true}
	for name, value := range c.env {
		in.assign(name, value, c.open)
	}
	in.run(file.Stmts, false, func() {
		in.finish(func() {
			c.take(in)
			c.done(stream{}, c.status)
		})
	})
}

// exported returns the variable in which bash passes a function to another bash, after export -f (bash: variables.c, BASHFUNC_PREFIX).
func exported(function string) string { return "BASH_FUNC_" + function + "%%" }

// callFunction runs a function. It shares the variables of its caller, and has arguments of its own.
func (c *call) callFunction(body *syntax.Stmt) {
	s := c.session
	if !c.p.holds(s.depth < deepestCall, tooDeep) || !c.p.spend(s.depth, shell.Element) {
		return
	}
	args, open, loops := s.args, s.argsOpen, s.Loops
	s.args, s.argsOpen, s.Loops = append([]string{args[0]}, c.args...), c.open, 0
	c.open = false // its commands show what depends on that
	s.depth++
	onError := s.onError
	if !s.Errtrace {
		s.onError = nil
	}
	s.hidden = append(slices.Clip(s.hidden), s.hide(c.env, c.open))
	s.statement(body, c.tested, func() {
		for name, value := range s.hidden[len(s.hidden)-1] {
			s.vars[name] = value
			if !value.Declared() {
				delete(s.vars, name)
			}
		}
		s.hidden = s.hidden[:len(s.hidden)-1]
		s.args, s.argsOpen, s.Loops = args, open, loops
		s.depth--
		s.onError = onError
		if s.Leaves == shell.Returns {
			s.Leaves = shell.Stays
		}
		c.done(stream{}, s.status)
	})
}
