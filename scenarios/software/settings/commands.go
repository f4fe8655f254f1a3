package settings

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/software/shell"
)

// call follows a simple command, or assignments.
func (s *session) call(c *syntax.CallExpr) {
	s.optional = len(c.Args) > 2 && (c.Args[1].Lit() == "-n" || c.Args[1].Lit() == "-z")
	words := s.fields(c.Args...)
	s.optional = false
	status, undecided := s.status, s.undecided
	for _, a := range c.Assigns {
		if len(words) > 0 {
			defer s.restoring(a.Name.Value)()
		}
		s.assignment(a)
		if len(words) > 0 {
			s.export(a.Name.Value, s.vars[a.Name.Value].Str)
		}
	}
	if len(words) == 0 {
		if s.status == status && s.undecided == undecided { // no $(…) has left its own
			s.ended(0)
		}
		return
	}
	s.calling = c
	if s.execute(words); !Known(s.undecided) {
		s.undecided = site(c)
	}
}

// isScript reports whether some words start a shell or a script of the manifests.
func (s *session) isScript(words []string) bool {
	if words = shell.Innermost(words); len(words) == 0 {
		return false
	}
	_, is := shell.Invoked(words)
	file, _ := s.files.Open(s.absolute(words[0]))
	return is || file != nil && (strings.HasPrefix(file.Text, "#!") || path.Ext(words[0]) == ".sh")
}

// execute follows a command.
func (s *session) execute(words []string) {
	if body := s.functions[words[0]]; body != nil {
		s.function(body, words)
		return
	}
	if launched, is := shell.Launched(words); is {
		s.launch(words, launched)
		return
	}
	if at := slices.IndexFunc(words[1:], func(word string) bool { return !strings.HasPrefix(word, "-") }); words[0] == "numactl" && at >= 0 {
		s.launch(words, words[1+at:])
		return
	}
	if s.unrunnable(words) || s.scripted(words) {
		return
	}
	name := path.Base(words[0])
	c := Command{s.files.container.Name, words, s.in, s.environment(), true, s.stays, s.repeated, s.tested}
	s.work.Spend(len(s.in))
	if !s.builtin(name, words[1:]) && !s.onFiles(name, words[1:]) {
		c.Builtin = false
		s.unknown(words)
	}
	s.way.Commands = append(s.way.Commands, c)
}

// unknown ends a command whose output and status only a real run would tell.
func (s *session) unknown(words []string) {
	for _, key := range []string{strings.Join(words, " "), path.Base(words[0])} {
		if reply, is := s.pod.Replies[key]; is {
			s.print(reply.Prints + "\n")
			s.ended(reply.Status)
			return
		}
	}
	s.print(Hidden + "\n")
	s.status, s.undecided = 0, strings.Join(words, " ")+" < "+s.in
}

func (s *session) print(text string) {
	if s.work.Spend(len(text)) {
		s.out.WriteString(text)
	}
}

func (s *session) function(body *syntax.Stmt, words []string) {
	args, locals := s.args, s.locals
	s.args, s.locals = slices.Concat(args[:1], words[1:]), &[]func(){}
	if s.depth++; s.work.Holds(s.depth < 50, shell.TooNested) {
		s.statement(body)
	}
	s.depth--
	for _, restore := range slices.Backward(*s.locals) {
		restore()
	}
	if s.args, s.locals = args, locals; s.leaves == returns {
		s.leaves = goesOn
	}
}

// launch follows exec, env, gosu and the like.
func (s *session) launch(words, launched []string) {
	for _, word := range words[1 : len(words)-len(launched)] {
		if name, value, is := strings.Cut(word, "="); is && syntax.ValidName(name) {
			defer s.restoring(name)()
			s.export(name, value)
		}
	}
	if len(launched) == 0 {
		return
	}
	replaces := words[0] == "exec"
	s.stays = s.stays || replaces
	if s.execute(launched); replaces {
		s.leaves = exits
	}
}

// scripted follows a command that runs a script whose text is known, and reports whether it is one.
func (s *session) scripted(words []string) bool {
	run, is := shell.Invoked(words)
	if !is {
		run = shell.Invocation{File: words[0], Args: words}
	}
	if run.File != "" {
		file := s.program(run.File)
		if file == nil && is { // a script of the image
			s.execute(run.Args)
			return true
		}
		if file == nil || !is && !isShellScript(file.Text) {
			return false
		}
		run.Text = file.Text
	}
	in := s.child(run.Args)
	in.options(run.Options)
	in.script(cmp.Or(run.Text, s.in))
	s.take(in)
	return true
}

// notFound is the status of a command whose program, or whose script's interpreter, does not exist (POSIX, "Exit Status for Commands").
const notFound = 127

// unrunnable ends a command that needs an interpreter which the image lacks, and reports whether it is one.
func (s *session) unrunnable(words []string) bool {
	lacks := s.pod.Images[s.files.container.Name].Lacks
	if lacks == nil {
		return false
	}
	missing := Missing{Container: s.files.container.Name, Interpreter: words[0]}
	if file := s.program(words[0]); file != nil {
		named, _ := interpreter(file.Text)
		missing.Script, missing.Interpreter = words[0], cmp.Or(named...)
	}
	installs := func(c Command) bool { return c.Container == missing.Container && !c.Builtin && c.Program() == "apk" }
	_, unread := s.files.Open(s.absolute(missing.Interpreter))
	ofImage := unread == inImage || !strings.Contains(missing.Interpreter, "/")
	if !slices.Contains(lacks, path.Base(missing.Interpreter)) || !ofImage || slices.ContainsFunc(s.way.Commands, installs) {
		return false
	}
	if s.ended(notFound); !s.tested {
		s.way.Missing = append(s.way.Missing, missing)
	}
	return true
}

// program returns the file of the manifests that a command names, or nil.
func (s *session) program(name string) *File {
	for _, dir := range []string{"", "/usr/local/bin/", "/usr/bin/"} {
		if file, _ := s.files.Open(s.absolute(dir + name)); file != nil && Known(strings.SplitN(file.Text, "\n", 2)[0]) {
			return file
		}
	}
	return nil
}

// interpreter returns the command that the first line of a script names, without env.
func interpreter(text string) (words []string, named bool) {
	first, _, _ := strings.Cut(text, "\n")
	if command, is := strings.CutPrefix(first, "#!"); is {
		words = shell.Innermost(strings.Fields(command))
	}
	return words, len(words) > 0
}

func isShellScript(text string) bool {
	if words, is := interpreter(text); is {
		_, is = shell.Invoked(words)
		return is
	}
	return true
}

func (s *session) options(all []string) {
	for _, o := range all {
		if strings.HasPrefix(o, "-") && strings.Contains(o, "e") || o == "errexit" {
			s.errexit = true
		} else if strings.HasPrefix(o, "+") && strings.Contains(o, "e") {
			s.errexit = false
		}
	}
}

// builtin follows a command that needs no file, and reports whether it is one.
func (s *session) builtin(name string, args []string) bool {
	first := ""
	if len(args) > 0 {
		first = args[0]
	}
	if name == "exit" || name == "return" {
		if first != "" {
			status, _ := strconv.Atoi(first)
			s.ended(status)
		}
		s.leaves = map[string]leaving{"exit": exits, "return": returns}[name]
		return true
	}
	s.ended(0)
	switch name {
	case ":", "true", "exec", "trap", "wait", "umask", "ulimit", "shopt", "chown", "chmod", "chgrp", "mkdir", "sysctl", "sync":
	case "false":
		s.ended(1)
	case "sleep":
		s.naps++
	case "break":
		s.leaves = breaks
	case "continue":
		s.leaves = continues
	case "cd":
		s.dir = s.absolute(first)
	case "set":
		if at := slices.Index(args, "--"); at >= 0 {
			s.args, args = slices.Concat(s.args[:1], args[at+1:]), args[:at]
		}
		s.options(args)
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
		s.answer(s.test(s.asWritten(args), slices.DeleteFunc(slices.Clone(args), func(word string) bool { return word == "]" })))
	case "read":
		s.readLine(args)
	case "echo":
		s.echo(args)
	case "printf":
		out, err := s.work.Format(first, args[min(1, len(args)):])
		if err != nil || first == "-v" {
			return false
		}
		s.print(out)
	default:
		out, is := s.computed(name, args)
		s.print(out)
		return is
	}
	return true
}

// computed returns the output of a program that depends on its arguments and the pod alone.
func (s *session) computed(name string, args []string) (out string, is bool) {
	all := strings.Join(args, " ")
	switch {
	case !Known(all):
	case name == "hostname":
		_, domain, _ := strings.Cut(s.pod.FullName(), ".")
		full := s.pod.FullName()
		out, is = map[string]string{"": s.pod.hostname(), "-s": s.pod.Name, "-f": full, "--fqdn": full, "-d": domain, "-i": PodIP, "-I": PodIP}[all]
	case name == "basename" && len(args) > 0:
		out, is = strings.TrimSuffix(path.Base(args[0]), strings.Join(args[1:], "")), true
	case name == "dirname" && len(args) == 1:
		out, is = path.Dir(args[0]), true
	case name == "expr":
		if x, err := shell.ParseArithm(all); err == nil && x != nil {
			n, err := s.work.Arithm(s.config(x), x)
			out, is = strconv.Itoa(n), err == nil
		}
	case name == "seq" && len(args) > 0 && len(args) <= 2:
		bounds := append([]string{"1"}, args...)[len(args)-1:]
		from, wrong := strconv.Atoi(bounds[0])
		to, err := strconv.Atoi(bounds[1])
		var numbers []string
		for n := from; n <= to && len(numbers) < mostTurns; n++ {
			numbers = append(numbers, strconv.Itoa(n))
		}
		out, is = strings.Join(numbers, "\n"), wrong == nil && err == nil
	}
	if !is {
		return "", false
	}
	return out + "\n", true
}

func (s *session) source(name string) {
	if file, _ := s.files.Open(s.absolute(name)); file != nil && Known(file.Text) {
		s.script(file.Text)
	} else {
		s.sourced = true
		s.script(s.pod.Images[s.files.container.Name].Library)
	}
	if s.leaves == returns {
		s.leaves = goesOn
	}
}

func (s *session) echo(args []string) {
	end, escapes := "\n", false
	for len(args) > 0 && len(args[0]) > 1 && args[0][0] == '-' && strings.Trim(args[0][1:], "neE") == "" {
		if strings.Contains(args[0], "n") {
			end = ""
		}
		escapes, args = escapes || strings.Contains(args[0], "e"), args[1:]
	}
	line := strings.Join(args, " ")
	if escapes {
		line = strings.NewReplacer(`\n`, "\n", `\t`, "\t").Replace(line)
	}
	s.print(line + end)
}

func (s *session) readLine(args []string) {
	line, rest, _ := strings.Cut(s.in, "\n")
	s.answer(s.in != "")
	s.in = rest
	separators := cmp.Or(s.vars["IFS"].Str, " \t")
	fields := strings.FieldsFunc(line, func(r rune) bool { return strings.ContainsRune(separators, r) })
	options, names := split(args)
	for i, name := range names {
		switch {
		case strings.Contains(options, "a"):
			s.vars[name] = list(fields)
		case !Known(line):
			s.assign(name, Hidden)
		case i == len(names)-1:
			s.assign(name, strings.Join(fields[min(i, len(fields)):], separators[:1]))
		default:
			s.assign(name, strings.Join(fields[min(i, len(fields)):min(i+1, len(fields))], ""))
		}
	}
}

// split separates the letters of options from the other arguments.
func split(args []string) (options string, operands []string) {
	for _, word := range args {
		if len(word) > 1 && word[0] == '-' {
			if word[1] != '-' {
				options += word[1:]
			}
		} else {
			operands = append(operands, word)
		}
	}
	return options, operands
}
