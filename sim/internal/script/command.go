package script

import (
	"errors"
	"io/fs"
	"path"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/redact/secret"
	"statefulsim/scenarios/software/shell"
	"statefulsim/scenarios/software/shell/texttools"
	"statefulsim/sim/trace"
)

// call is a command that runs.
type call struct {
	*session
	source   *syntax.CallExpr // nil: it is run by another command
	name     string
	args     []string
	env      map[string]string // variables that are set for this command only
	open     bool              // a part of it is unknown
	of       *expansion        // has evaluated its words; nil if another command runs it
	tested   bool              // a condition depends on its status
	after    bool              // the status before it was a guess
	started  bool              // another command starts it, and so its name is never that of a function
	replaces bool              // the script ends with it, because of exec
	in       stream            // its standard input
	from     string            // the file that it comes from, or ""
	into     string            // the file that its standard output goes to, or ""
	doubtful []string          // arguments that may be the values of options that are not simulated
	misread  bool              // it lacks a file, perhaps only because such a value was taken for one
	done     func(out stream, status int)
}

// value returns a variable as the command sees it.
func (c *call) value(name string) string {
	if value, is := c.env[name]; is {
		return value
	}
	value, _ := c.session.value(name)
	return value
}

// fail ends the command with an error message.
func (c *call) fail(status int, why string) { c.failBy(status, errors.New(why)) }

// failBy ends the command with an error that those who explain the run can tell from others.
func (c *call) failBy(status int, err error) { c.failWith(stream{}, status, err) }

func (c *call) failWith(out stream, status int, err error) {
	c.complainOf(err)
	c.done(out, status)
}

// complain tells an error of the command, which may go on.
func (c *call) complain(why string) { c.complainOf(errors.New(why)) }

func (c *call) complainOf(err error) {
	lacks := errors.Is(err, fs.ErrNotExist) || errors.Is(err, trace.NoDatabase) || errors.Is(err, trace.UnnamedDatabase)
	c.misread = lacks && len(c.doubtful) > 0
	if !c.unsure() {
		failed, why := trace.Failed{Err: err, Program: c.name}, err.Error()
		if c.marks(err) {
			failed.Brief, why = why, "error: "+why
		}
		c.p.tellFact(trace.VerbFail, trace.ReasonError, c.name+": "+why, failed)
	}
}

// murmur keeps an error that scripts often expect, as of ls if there are no files yet. It is told if the script ends because of it.
func (c *call) murmur(why string) { c.p.last = trace.Failed{Err: errors.New(why), Program: c.name} }

// marks reports whether a message has its level in front, as those of PostgreSQL's tools do since version 12 (postgres: src/common/logging.c).
func (c *call) marks(err error) bool {
	postgres := strings.HasPrefix(c.name, "pg_") || c.name == "dropdb" || c.name == "createdb"
	own := c.own().Major
	return postgres && (own == 0 || own >= 12) && !errors.Is(err, errIgnored)
}

// print ends the command with a text.
func (c *call) print(text string) { c.done(stream{data: []byte(text)}, 0) }

// simple runs a command that is neither a compound nor a test, or sets variables.
func (s *session) simple(x *syntax.CallExpr, tested bool, then func()) {
	s.evaluate(x, func(c *call, e *expansion, err error) {
		switch {
		case err != nil:
			e.refuse(err)
			then()
		case c.name == "": // it has the status of the latest $(…)
			if !e.ran {
				s.ended(0)
			}
			then()
		default:
			c.tested = tested
			c.begin(then)
		}
	})
}

// evaluate evaluates the words of a command. Variables before a command are set for that alone.
func (s *session) evaluate(x *syntax.CallExpr, then func(*call, *expansion, error)) {
	var words []string
	env := map[string]string{}
	s.expanded(x, func(e *expansion) (err error) {
		if words, err = e.work.Fields(e.config, x.Args...); err != nil {
			return err
		}
		for _, a := range x.Assigns {
			if err := e.assign(a); err != nil {
				return err
			}
			if name := a.Name.Value; len(words) > 0 {
				env[name] = e.set[name].String()
				delete(e.set, name)
			}
		}
		return nil
	}, func(e *expansion, err error) {
		c := &call{session: s, env: env, open: e.open, source: x, of: e}
		if len(words) > 0 {
			c.name, c.args = words[0], words[1:]
		}
		then(c, e, err)
	})
}

// begin runs the command with the files of its shell.
func (c *call) begin(then func()) {
	s := c.session
	if c.open {
		s.p.blurs++
	}
	if c.after, s.guess = s.guess, false; c.name != "echo" && c.name != "exit" { // a script may say something before it ends because of an error
		s.p.last = trace.Failed{}
	}
	c.from, c.into = s.in.file, s.out[1].file
	if !s.in.shared || c.reads() {
		c.in = s.in.stream
	}
	c.done = func(out stream, status int) {
		if s.over() {
			return
		}
		if s.out[1].add(s.p, out); s.over() {
			return
		}
		s.status = status
		if status != 0 && c.unsure() {
			s.guess, s.out[1].unknown = true, true
		}
		if s.in.unknown && (c.name == "read" || filters[c.name] && c.reads()) {
			s.guess, s.out[1].unknown = true, true
		}
		if c.replaces {
			s.Leaves = shell.Exits
		}
		then()
	}
	c.run()
}

// unsure reports whether the status of a command that has failed is a guess, because a part of it is unknown, or a file that the image may have.
// The clients of databases and stores fail when they cannot connect, whatever their other arguments are.
func (c *call) unsure() bool {
	name := path.Base(c.name)
	if c.misread {
		return true
	}
	if databaseTools[name] || storeTools[name] || clients[name] || servers[name] || name == "test" || name == "[" {
		return false
	}
	files := operands(c.args)
	if patterns[name] {
		files = files[min(1, len(files)):]
	}
	return c.open || onFiles[name] && slices.ContainsFunc(files, func(file string) bool { return !c.p.knows(file) || secret.HasStandIn(file) })
}

// onFiles are the programs whose arguments are files.
var onFiles = map[string]bool{"cat": true, "zcat": true, "gzip": true, "gunzip": true, "cp": true, "mv": true, "rm": true, "ls": true, "stat": true, "head": true, "tail": true,
	"wc": true, "sort": true, "cd": true, "mkdir": true, "touch": true, "tee": true, "grep": true, "egrep": true, "fgrep": true, "awk": true, "cut": true}

// patterns are the programs whose first argument is no file.
var patterns = map[string]bool{"grep": true, "egrep": true, "fgrep": true, "awk": true, "tr": true, "cut": true, "tee": true, "xargs": true, "sed": true}

// servers are the programs that only ask a server.
var servers = map[string]bool{"mysqladmin": true, "mariadb-admin": true, "pg_isready": true, "mongosh": true, "etcdctl": true, "etcdutl": true, "consul": true, "vault": true}

// reads reports whether a command reads what its script reads, rather than only what is passed to it alone.
func (c *call) reads() bool {
	if c.function() != nil {
		return true
	}
	if words := shell.Innermost(append([]string{c.name}, c.args...)); len(words) > 0 && len(words) <= len(c.args) {
		return (&call{session: c.session, name: words[0], args: words[1:], env: c.env, started: true}).reads()
	}
	switch name := path.Base(c.name); {
	case name == "tar":
		return c.archiver().readsInput()
	case clients[name]:
		_, asks := c.asks()
		return !asks
	case filters[name]:
		return len(operands(c.args)) == 0 || patterns[name]
	default:
		_, runs := shell.Invoked([]string{name})
		e := executed(append([]string{name}, c.args...))
		return name == "read" || runs || e != nil && e.reads
	}
}

// filters are the programs that read their standard input if no file is named.
var filters = map[string]bool{"cat": true, "gzip": true, "gunzip": true, "zcat": true, "head": true, "tail": true, "sort": true, "wc": true, "xargs": true,
	"grep": true, "egrep": true, "fgrep": true, "awk": true, "cut": true, "tr": true, "tee": true, "uniq": true, "sed": true, "rev": true, "tar": true}

// function returns the function that the command calls, or nil.
func (c *call) function() *syntax.Stmt {
	if c.started {
		return nil
	}
	return c.functions[c.name]
}

// run runs the command. One that is not in the table succeeds at once.
func (c *call) run() {
	if c.over() {
		return
	}
	if body := c.function(); body != nil {
		c.callFunction(body)
		return
	}
	if !c.launch() {
		return
	}
	if text, is := c.p.scriptOf(append([]string{c.name}, c.args...), c.in); is {
		c.runScript(text)
		return
	}
	if c.unmounted() || c.absent() {
		return
	}
	c.name = path.Base(c.name)
	switch tool := tools[c.name]; {
	case c.asksForItself():
		c.session.out[1].unknown = true
		c.print(c.name + "\n")
	case c.lacksOptionFile():
	case tool != nil:
		c.tellTLS()
		tool(c)
	case texttools.Has(c.name):
		textTool(c)
	case seals[c.name] != "" || openers[c.name] != "":
		sealed(c)
	default:
		c.unheard()
	}
}

// asksForItself reports whether a program is only to print its version or its options: then it does nothing else, and connects to nobody.
func (c *call) asksForItself() bool {
	if len(c.args) != 1 || !databaseTools[c.name] && !clients[c.name] && !servers[c.name] && !storeTools[c.name] {
		return false
	}
	return c.args[0] == "--version" || c.args[0] == "--help" || c.args[0] == "-V" && (databaseTools[c.name] || clients[c.name])
}

// turns runs commands, one after the other. failed tells whether one of them has failed.
func (c *call) turns(lines [][]string, done func(out stream, failed bool)) {
	var out output
	guess, failed := false, false
	var next func(left [][]string)
	next = func(left [][]string) {
		if len(left) == 0 {
			c.session.guess = guess
			done(out.stream, failed)
			return
		}
		one := *c
		one.name, one.args, one.in, one.from, one.started = left[0][0], left[0][1:], stream{}, "", true
		one.done = func(more stream, status int) {
			if c.over() {
				return
			}
			out.add(c.p, more)
			failed = failed || status != 0
			guess = guess || c.session.guess || status != 0 && one.unsure()
			c.session.guess = false
			next(left[1:])
		}
		c.step(one.run)
	}
	next(lines)
}

// unheard takes for granted that a command succeeds which is not simulated.
func (c *call) unheard() {
	c.assume(programOf(append([]string{c.name}, c.args...)) + " is not simulated, and is assumed to succeed")
}

// assume takes for granted that a command succeeds, and says so.
func (c *call) assume(what string) {
	c.session.guess, c.session.out[1].unknown = true, c.session.out[1].unknown || c.name != "pv"
	if c.p.made == nil {
		c.p.made = map[string]bool{}
	}
	for _, name := range operands(c.args) {
		if file := c.p.absolute(name); !c.p.made[file] && c.p.stores(len(file)+4*shell.Element) {
			c.p.made[file] = true
		}
	}
	if !harmless[c.name] && !c.getsData() {
		c.p.skipOnce(trace.VerbSkip, trace.ReasonSkipped, trace.Skipped{Why: what, Unsimulated: true, Succeeds: true})
	}
	c.unknown()
}
