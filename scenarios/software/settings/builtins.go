package settings

import (
	"cmp"
	"slices"
	"strconv"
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
		s.leaves = map[string]leaving{"exit": exits, "return": returns}[name]
		return true
	}
	s.ended(0)
	switch name {
	case ":", "true", "exec", "trap", "umask", "ulimit", "shopt", "chown", "chmod", "chgrp", "mkdir", "sysctl", "sync":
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
		if levels, _ := strconv.Atoi(first); s.loops > 0 {
			s.leaves, s.levels = map[string]leaving{"break": breaks, "continue": continues}[name], min(levels, s.loops)
		}
	case "cd":
		s.dir = s.absolute(first)
	case "set":
		if parameters, given := s.Apply(args); given {
			s.args = slices.Concat(s.args[:1], parameters)
		}
	case "shift":
		n, _ := strconv.Atoi(cmp.Or(first, "1"))
		s.args = slices.Concat(s.args[:1], s.args[min(max(n, 0), len(s.args)-1)+1:])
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
		return s.hostname(strings.Join(args, " "))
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
	if s.leaves == returns {
		s.leaves = goesOn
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

func (s *session) hostname(options string) bool {
	full := s.pod.FullName()
	_, domain, _ := strings.Cut(full, ".")
	name, known := map[string]string{
		"": s.pod.hostname(), "-s": s.pod.Name, "-f": full, "--fqdn": full, "-d": domain, "-i": PodIP, "-I": PodIP,
	}[options]
	if known {
		s.print(name + "\n")
	}
	return known
}
