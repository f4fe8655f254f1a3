package script

import (
	"bytes"
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/software/shell"
	"statefulsim/scenarios/software/shell/texttools"
)

// builtins are the commands of the shell itself.
func builtins() map[string]func(*call) {
	succeeds := func(c *call) { c.done(stream{}, 0) }
	return map[string]func(*call){
		"test": test, "[": test, "read": read, "sleep": sleep,
		"true": succeeds, ":": succeeds, "false": func(c *call) { c.done(stream{}, 1) },
		"umask": succeeds, "ulimit": succeeds, "shopt": shopt, "alias": succeeds, "hash": succeeds, "disown": succeeds,
		"set": set, "unset": unset, "shift": shift, "exit": exit, "return": leave, "break": jump, "continue": jump,
		"eval": eval, ".": include, "source": include, "trap": trap, "wait": wait, "exec": succeeds, "command": command, "builtin": succeeds,
		"getopts": nextOption, "mapfile": readLines, "readarray": readLines, "type": command,
		"pwd": func(c *call) { c.print(c.p.absolute(".") + "\n") },
	}
}

// set turns options on and off, and sets the arguments.
func set(c *call) {
	if rest, given := c.session.Apply(c.args); given {
		c.session.args, c.session.argsOpen = append([]string{c.session.args[0]}, rest...), c.open
	}
	c.done(stream{}, 0)
}

// shopt turns options of bash on and off.
func shopt(c *call) {
	for _, name := range operands(c.args) {
		if o := c.session.Option(name); o != nil {
			*o = c.has("-s")
		}
	}
	c.done(stream{}, 0)
}

// shellsOwn are the builtins of bash (bash(1), "Shell Builtin Commands").
var shellsOwn = strings.Fields(`. : [ alias bg bind break builtin caller cd command compgen complete compopt continue declare dirs disown echo enable
	eval exec exit export false fc fg getopts hash help history jobs kill let local logout mapfile popd printf pushd pwd read readarray readonly
	return set shift shopt source suspend test times trap true type typeset ulimit umask unalias unset wait`)

func isBuiltin(name string) bool { return slices.Contains(shellsOwn, name) }

// command is command -v, which tells where a program is. Those that are simulated exist; images have others.
func command(c *call) {
	var found strings.Builder
	for _, name := range operands(c.args) {
		if c.functions[name] == nil && !isBuiltin(name) {
			c.session.guess = c.session.guess || tools[path.Base(name)] == nil && !texttools.Has(path.Base(name))
			name = path.Join("/usr/bin", path.Base(name))
		}
		found.WriteString(name + "\n")
	}
	c.print(found.String())
}

// unsetVariable is a variable that is not set, for certain: the image has not set it either.
var unsetVariable = expand.Variable{Local: true}

func unset(c *call) {
	for _, name := range operands(c.args) {
		if c.has("-f") {
			delete(c.functions, name)
		} else {
			c.vars[name] = variable{Variable: unsetVariable}
		}
	}
	c.done(stream{}, 0)
}

func shift(c *call) {
	c.p.spend(len(c.session.args), shell.Element/4)
	rest, shifted := shell.Shift(c.session.args, c.args)
	if !shifted {
		if c.posix {
			c.session.exit(2)
		}
		c.done(stream{}, 1+boolean(c.posix))
		return
	}
	c.session.args = rest
	c.done(stream{}, 0)
}

// atoi returns a number, or 0 if the text is none.
func atoi(text string) int {
	n, _ := strconv.Atoi(strings.TrimSpace(text))
	return n
}

func exit(c *call) {
	status := shell.ExitStatus(c.args, c.session.status)
	guess := c.after && status == c.session.status || c.open || c.missed && len(c.args) > 0 && c.source != nil && c.source.Args[len(c.source.Args)-1].Lit() != ""
	c.session.exit(status)
	c.session.guess = guess
	c.done(stream{}, status)
}

// leave is return: it ends the function, or the script.
func leave(c *call) {
	if len(c.hidden) == 0 && c.including == 0 { // only sh ends the script
		if c.posix {
			exit(c)
			return
		}
		c.done(stream{}, 2)
		return
	}
	status := shell.ExitStatus(c.args, c.session.status)
	c.Leaves = shell.Returns
	c.done(stream{}, status)
}

// jump is break and continue.
func jump(c *call) {
	c.Jump(c.name, c.args)
	c.done(stream{}, 0)
}

// eval runs its arguments as a script in the same shell.
func eval(c *call) { c.inline(strings.Join(c.args, " "), "", nil) }

// include is source: it runs a file in the same shell.
func include(c *call) {
	if len(c.args) == 0 {
		c.done(stream{}, 2)
		return
	}
	text, is := c.p.env.File(c.args[0])
	if !is {
		content, err := c.p.content(c.args[0])
		if err != nil { // the image may have the file
			c.session.guess, c.p.unread = true, true
			c.done(stream{}, 0)
			return
		}
		text = string(content.data)
	}
	c.inline(text, c.args[0], c.args[1:])
}

func (c *call) inline(text, from string, args []string) {
	file, err := c.parsed(text, from)
	if c.over() {
		return
	}
	c.p.unread = c.p.unread || c.open || err != nil
	if err != nil {
		c.session.guess = true
		c.done(stream{}, 0)
		return
	}
	s, before := c.session, c.session.args
	if len(args) > 0 {
		s.args = append([]string{before[0]}, args...)
	}
	s.depth++
	within := s.including
	if c.name != "eval" {
		s.including++
	}
	if len(file.Stmts) == 0 {
		s.status = 0
	}
	s.run(file.Stmts, c.tested, func() {
		s.depth--
		s.including = within
		if len(args) > 0 {
			s.args = before
		}
		if s.Leaves == shell.Returns && c.name != "eval" {
			s.Leaves = shell.Stays
		}
		c.done(stream{}, s.status)
	})
}

// trap keeps the commands that run when the script exits, or when a command fails. Signals end a script at once.
func trap(c *call) {
	signals := operands(c.args)
	if len(signals) > 1 {
		file, _ := c.parsed(signals[0], "")
		if signals[0] == "-" {
			file = &syntax.File{}
		}
		for _, signal := range signals[1:] {
			switch signal {
			case "EXIT", "0":
				c.session.onExit = file.Stmts
			case "ERR":
				c.session.onError = file.Stmts
			}
		}
	}
	c.done(stream{}, 0)
}

// wait ends when all commands in the background have ended. With a process it has the status of the latest.
func wait(c *call) {
	finish := func() {
		if len(c.args) == 0 {
			c.done(stream{}, 0)
			return
		}
		c.session.guess = c.latest.guess
		c.done(stream{}, c.latest.status)
	}
	if c.background == 0 {
		finish()
		return
	}
	c.session.wakes = finish
}

func sleep(c *call) {
	if length := shell.Duration(c.args...); length < shell.Forever {
		c.p.sleep(length, func() { c.done(stream{}, 0) })
	}
}

func read(c *call) {
	data := c.session.in.data
	if given, _ := shell.Getopt(c.args, "d"); !given.Has("d") { // a loop would copy all its input at each turn
		line, _, _ := bytes.Cut(data, []byte("\n"))
		data = data[:min(len(line)+1, len(data))]
	}
	if c.p.spend(len(data)/shell.Element, 1) {
		c.consume(c.p.account().ReadLine(c.args, string(data), c.value("IFS")))
	}
}

func readLines(c *call) { c.consume(c.p.account().ReadLines(c.args, string(c.session.in.data))) }

// consume ends a command that sets variables from its standard input.
func (c *call) consume(read shell.Input) {
	if !c.p.affords(true) {
		return
	}
	in := c.session.in
	in.data = in.data[read.Used:]
	for name, value := range read.Vars {
		c.vars[name] = variable{value, in.unknown}
	}
	c.done(stream{}, read.Status)
}

// nextOption is getopts: it takes the next option from the arguments. OPTIND says which that is, and a letter may be one of several behind a dash.
func nextOption(c *call) {
	if len(c.args) < 2 {
		c.done(stream{}, 2)
		return
	}
	args := c.args[2:]
	if len(args) == 0 {
		args = c.session.args[1:]
	}
	at, letter := max(atoi(c.value("OPTIND")), 1), max(c.session.letter, 1)
	finish := func(name, value string, status int) {
		c.assign(c.args[1], name, c.argsOpen)
		c.assign("OPTARG", value, c.argsOpen)
		c.assign("OPTIND", number(at), c.argsOpen)
		c.done(stream{}, status)
	}
	if at > len(args) || len(args[at-1]) < 2 || args[at-1][0] != '-' || args[at-1] == "--" {
		if at <= len(args) && args[at-1] == "--" {
			at++
		}
		finish("?", "", 1)
		return
	}
	word := args[at-1]
	if letter >= len(word) { // the arguments have changed since the last call
		letter = 1
	}
	name, value := word[letter:letter+1], ""
	known := strings.Index(c.args[0], name)
	switch valued := known >= 0 && strings.HasPrefix(c.args[0][known+1:], ":"); {
	case valued && letter+1 < len(word):
		value = word[letter+1:]
		letter, at = 0, at+1
	case valued && at < len(args):
		value = args[at]
		letter, at = 0, at+2
	case letter+1 < len(word):
		letter++
	default:
		letter, at = 0, at+1
	}
	c.session.letter = letter
	if known < 0 || name == ":" {
		name, value = "?", ""
	}
	finish(name, value, 0)
}

// hostname prints the name of the pod, or its address.
func hostname(c *call) {
	pod := c.p.Self().Pod
	name := cmp.Or(pod.Spec.Hostname, pod.Name)
	host := shell.Host{Name: name, FullName: name, IP: c.p.Self().IP}
	if pod.Spec.Subdomain != "" {
		host.FullName += "." + pod.Spec.Subdomain + "." + pod.Namespace + ".svc.cluster.local"
	}
	name, _ = host.Hostname(c.args)
	c.print(name + "\n")
}

// declare is export, local, readonly, declare and typeset.
func (s *session) declare(d *syntax.DeclClause, then func()) {
	s.expanded(d, func(e *expansion) error {
		array, functions := false, false
		for _, a := range d.Args {
			if a.Name == nil { // an option
				option, err := e.work.Literal(e.config, a.Value)
				if err != nil {
					return err
				}
				s.p.unread = s.p.unread || !strings.HasPrefix(option, "-")                                                                         // export $(cat FILE)
				if name, value, is := strings.Cut(option, "="); is && syntax.ValidName(name) && d.Variant.Value == "export" && isQuoted(a.Value) { // export "$name=$value"
					e.set[name] = shell.Text(value)
				}
				array = array || strings.HasPrefix(option, "-") && strings.Contains(option, "A")
				functions = functions || option == "-f" && d.Variant.Value == "export" || option == "-fx" || option == "-xf"
				continue
			}
			name := a.Name.Value
			if functions {
				e.set[exported(name)] = shell.Text("")
				continue
			}
			if last := len(s.hidden) - 1; last >= 0 && d.Variant.Value != "export" && d.Variant.Value != "readonly" {
				if _, is := s.hidden[last][name]; !is {
					s.hidden[last][name] = s.vars[name]
					e.set[name] = unsetVariable
				}
			}
			if array {
				e.set[name] = expand.Variable{Kind: expand.Associative, Map: map[string]string{}}
			}
			if a.Naked {
				continue
			}
			if err := e.assign(a); err != nil {
				return err
			}
		}
		return nil
	}, func(e *expansion, err error) {
		if s.ended(0); err != nil {
			e.refuse(err)
		}
		then()
	})
}

// isQuoted reports whether a word is in double quotes, so that the shell does not split it.
func isQuoted(w *syntax.Word) bool {
	_, is := w.Parts[0].(*syntax.DblQuoted)
	return is
}
