package settings

import (
	"slices"
	"strings"

	"mvdan.cc/sh/v3/expand"

	"statefulsim/scenarios/software/shell"
)

// builtin follows a builtin or a text tool, and reports whether it is one.
func (s *session) builtin(name string, args []string) bool {
	first := ""
	if len(args) > 0 {
		first = args[0]
	}
	if name == "exit" || name == "return" {
		switch {
		case !Known(first):
			s.status, s.undecided = 0, Hidden
		case first != "":
			s.ended(shell.ExitStatus(args, s.status))
		}
		s.Leaves = map[string]shell.Leaving{"exit": shell.Exits, "return": shell.Returns}[name]
		return true
	}
	s.ended(0)
	switch name {
	case ":", "true", "exec", "umask", "ulimit", "shopt", "chown", "chmod", "chgrp", "mkdir", "sysctl", "sync":
	case "trap":
		if !slices.Contains(s.traps, first) && first != "-" {
			s.traps = append(slices.Clip(s.traps), first)
		}
	case "false":
		s.ended(1)
	case "sleep":
		s.naps++
		s.way.Slept = min(s.way.Slept+shell.Duration(args...), shell.Forever)
	case "wait":
		s.way.Slept = max(s.way.Slept, s.jobsEnd)
		if s.jobStalled {
			s.stall()
		}
	case "break", "continue":
		s.Jump(name, args)
	case "cd":
		s.dir = s.absolute(first)
	case "set":
		if parameters, given := s.Apply(args); given {
			s.args = slices.Concat(s.args[:1], parameters)
		}
	case "shift":
		rest, shifted := shell.Shift(s.args, args)
		s.args = rest
		s.answer(shifted)
	case "unset":
		for _, name := range args {
			delete(s.vars, name)
		}
		s.exported = nil
	case "eval":
		s.script(strings.Join(args, " "))
	case ".", "source":
		s.source(first)
	case "test", "[":
		s.test(name, args)
	case "read":
		s.consume(s.work.ReadLine(args, s.in, scope{session: s}.Get("IFS").Str))
	case "mapfile", "readarray":
		s.consume(s.work.ReadLines(args, s.in))
	case "hostname":
		host, known := shell.Host{Name: s.pod.hostname(), FullName: s.pod.FullName(), IP: PodIP}.Hostname(args)
		if known {
			s.print(host + "\n")
		}
		return known
	default:
		return s.textTool(name, args)
	}
	return true
}

func (s *session) source(name string) {
	if file, _ := s.files.Open(s.absolute(name)); file != nil && Known(file.Text) {
		s.script(file.Text)
	} else {
		s.sourced, s.way.Loads = true, true
		s.script(s.pod.Images[s.files.container.Name].Library)
	}
	if s.Leaves == shell.Returns {
		s.Leaves = shell.Stays
	}
}

// consume follows read and mapfile. Any part of a Hidden line is Hidden.
func (s *session) consume(read shell.Input) {
	known := Known(s.in[:read.Used])
	for name, v := range read.Vars {
		if !known && v.Kind == expand.String {
			v.Str = Hidden
		}
		s.set(name, v)
	}
	s.in = s.in[read.Used:]
	s.ended(read.Status)
}

// followTraps notes what the handlers of signals would run. They change nothing else in the way.
func (s *session) followTraps() {
	for _, handler := range s.traps {
		aside, in := *s.run, s.subshell()
		aside.way, aside.choices, aside.files.disks, aside.trial = &Way{}, &choices{}, s.files.clone(), nil
		s.work.SpendEach(len(s.files.files), shell.Element)
		in.run, in.Flow, in.out = &aside, shell.Flow{}, &strings.Builder{}
		in.script(handler)
		s.way.Trapped = append(s.way.Trapped, aside.way.Commands...)
	}
}
