package script

import (
	"maps"
	"path"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/software/shell"
	"statefulsim/sim/trace"
)

// session is a running shell. It evaluates the syntax tree of mvdan.cc/sh. That module's own interpreter runs the commands of a pipeline at
// the same time and in wall time; here a command that takes time continues the script with a function that it calls when it has ended.
type session struct {
	p         *Program
	posix     bool // it is sh, not bash
	vars      map[string]variable
	functions map[string]*syntax.Stmt
	args      []string // its name, and the arguments of the script or of the function that runs
	argsOpen  bool     // they depend on something that is not simulated
	hidden    []map[string]variable
	dir       string // the directory to which it returns at its end
	in        *input
	out       [10]*output    // by the number of the file; the script reads no error messages, so those go nowhere
	kept      []*output      // files that exec has opened
	onExit    []*syntax.Stmt // the trap for EXIT
	onError   []*syntax.Stmt // … for ERR
	shell.Options
	shell.Flow
	over       func() bool // nothing more may run: the container has ended, or a timeout has passed
	background int         // how many commands run in the background
	wakes      func()      // continues the script once none does
	latest     struct {    // how the latest of them ended
		status int
		guess  bool
	}
	letter int // which of the option that getopts has read last is next

	status    int      // of the latest pipeline
	statuses  []string // of its commands
	guess     bool     // the status depends on something that is not simulated, or not in the manifests
	doubts    bool     // the present command runs only because of such a status
	missed    bool     // because of such a status, the script has not left a loop, or has not ended well
	depth     int      // how many functions and scripts it is in
	including int      // how many files of source it is in
	nested    bool     // it is in ( ) or $( )

	rest  []stage // the commands of the pipeline that read what the present one writes
	stops bool    // the present command has closed its input before the end of that

	within *inside // the container in which the present command runs, if that is not the script's own
}

// newSession returns the shell of a container.
func newSession(p *Program) *session {
	s := &session{p: p, vars: map[string]variable{}, functions: map[string]*syntax.Stmt{}, args: []string{"sh"}, in: &input{}, over: p.Ended}
	p.opens(s)
	for i := range s.out {
		s.out[i] = &output{drops: true}
	}
	return s
}

// inner returns a shell that begins with the state of this one, such as a subshell. Its changes do not affect this one.
func (s *session) inner() *session {
	in := *s
	in.vars, in.functions = maps.Clone(s.vars), maps.Clone(s.functions)
	in.kept, in.onExit, in.background, in.wakes, in.dir, in.doubts, in.stops = nil, nil, 0, nil, s.p.dir, false, false
	if !s.Errtrace {
		in.onError = nil
	}
	s.p.opens(&in)
	return &in
}

// subshell returns the shell for the commands in ( ) or in a pipeline. In bash they cannot end a turn of the loop around them.
func (s *session) subshell() *session {
	in := s.inner()
	if in.nested = true; !s.posix {
		in.Loops = 0
	}
	return in
}

// run runs statements, and calls then after the last one, or when the script leaves them. tested means that a condition depends on their
// status, so set -e ignores it.
func (s *session) run(list []*syntax.Stmt, tested bool, then func()) {
	if len(list) == 0 || s.Leaves != shell.Stays {
		then()
		return
	}
	s.statement(list[0], tested, func() { s.run(list[1:], tested, then) })
}

// statement runs one statement.
func (s *session) statement(st *syntax.Stmt, tested bool, then func()) {
	s.p.reaches(st)
	s.step(func() { s.perform(st, tested, then) })
}

func (s *session) perform(st *syntax.Stmt, tested bool, then func()) {
	if st.Background || st.Coprocess {
		s.start(st)
		s.ended(0)
		then()
		return
	}
	tested = tested || st.Negated
	in, out := s.in, s.out
	s.redirected(st.Redirs, func(files []*output, opened bool) {
		finish := func() {
			if isExec(st) {
				s.kept = append(s.kept, files...)
				then()
				return
			}
			s.in, s.out = in, out
			s.p.spend(len(s.kept), shell.Element)
			for _, file := range s.kept {
				if len(file.data) > 0 {
					files = append(files, file)
				}
			}
			s.flush(files, func() { s.judge(st, tested, then) })
		}
		if !opened && s.guess && setsVariables(st) { // they get what the real container has in the file
			s.in, opened = &input{unknown: true}, true
		}
		if !opened {
			s.tellUnopened(st)
			finish()
			return
		}
		if s.in != in && !isExec(st) {
			s.in.shared = isCompound(st.Cmd)
		}
		s.command(st.Cmd, tested, finish)
	})
}

// tellUnopened says that a copy is neither made nor loaded because of a file that only the image, or another container, may have.
func (s *session) tellUnopened(st *syntax.Stmt) {
	c, is := st.Cmd.(*syntax.CallExpr)
	if !is || !s.guess || len(c.Args) == 0 {
		return
	}
	name := path.Base(c.Args[0].Lit())
	verb := map[bool]string{true: trace.VerbLoad, false: trace.VerbDump}[clients[name] || strings.Contains(name, "restore")]
	if about := "unopened " + name; (databaseTools[name] || clients[name]) && s.p.env.Told != nil && !s.p.env.Told[about] {
		s.p.env.Told[about] = true
		s.p.skip(verb, unsimulatedCopy("the file that "+name+" uses is in a directory that is not simulated; use one of a volume, or /tmp"))
	}
}

// setsVariables reports whether a statement reads its input into variables.
func setsVariables(st *syntax.Stmt) bool {
	c, is := st.Cmd.(*syntax.CallExpr)
	return is && len(c.Args) > 0 && slices.Contains([]string{"read", "mapfile", "readarray"}, c.Args[0].Lit())
}

// isExec reports whether a statement is exec without a command: its redirections hold for the rest of the script.
func isExec(st *syntax.Stmt) bool {
	c, is := st.Cmd.(*syntax.CallExpr)
	return is && len(c.Args) == 1 && c.Args[0].Lit() == "exec"
}

// ended sets the status of a command.
func (s *session) ended(status int) { s.status, s.guess = status, false }

// judge runs the trap for errors if a statement has failed, and ends the script if set -e is on. It ignores a compound command, whose own
// commands were judged.
func (s *session) judge(st *syntax.Stmt, tested bool, then func()) {
	if _, joined := st.Cmd.(*syntax.BinaryCmd); !joined && shell.FailsItself(st.Cmd) {
		s.statuses = []string{number(s.status)}
	}
	if st.Negated && (s.Leaves == shell.Stays || !s.posix && s.Leaves < shell.Returns) {
		s.status = boolean(s.status == 0)
		then()
		return
	}
	if s.Leaves != shell.Stays || tested || s.status == 0 || s.guess || !shell.FailsItself(st.Cmd) {
		then()
		return
	}
	status, onError := s.status, s.onError
	s.onError = nil
	s.run(onError, false, func() {
		if s.onError = onError; s.Leaves == shell.Stays {
			s.ended(status)
			if s.Errexit {
				s.p.confess()
				s.exit(status)
			}
		}
		then()
	})
}

// exit ends the script, unless it fails in a branch that it has taken on a guess.
func (s *session) exit(status int) {
	s.Leaves = shell.Exits
	if s.ended(status & 255); s.doubts && s.status != 0 {
		s.Leaves = shell.Abandons
	}
}

// branch runs a part of the script that depends on the latest status. If that was a guess and the part ends the script with an error, the
// guess was wrong: the script continues after the part.
func (s *session) branch(part func(then func()), then func()) {
	if !s.guess {
		missed := s.missed
		s.missed = false // what has certainly happened leads here
		part(func() {
			s.missed = s.missed || missed
			then()
		})
		return
	}
	before := s.doubts
	s.doubts = true
	part(func() {
		s.doubts = before
		if s.Leaves == shell.Abandons {
			s.Leaves, s.status, s.guess = shell.Stays, 0, true
		}
		then()
	})
}

// pass skips a part of the script that depends on the latest status.
func (s *session) pass(part ...*syntax.Stmt) {
	if s.guess && len(part) > 0 {
		s.p.spend(length(part[0], part[len(part)-1]), 1)
	}
	s.missed = s.missed || s.guess && shell.Leaves(part...)
}

// finish ends a shell: it runs its trap and writes the files that it has open.
func (s *session) finish(then func()) {
	if s.onExit != nil {
		list, status, guess := s.onExit, s.status, s.guess
		s.onExit, s.Leaves = nil, shell.Stays
		s.run(list, false, func() {
			if s.Leaves != shell.Exits {
				s.status, s.guess = status, guess
			}
			s.finish(then)
		})
		return
	}
	s.p.dir = s.dir
	delete(s.p.shells, s)
	s.flush(s.kept, then)
}

// take continues after an inner shell with the status of that. If it runs on a guess, its failure is one too.
func (s *session) take(in *session) {
	s.status, s.guess = in.status, in.guess || s.doubts && in.status != 0
}

// start runs a statement in the background.
func (s *session) start(st *syntax.Stmt) {
	front := *st
	front.Background, front.Coprocess = false, false
	in := s.inner()
	in.in = &input{}
	s.background++
	in.statement(&front, false, func() {
		in.finish(func() {
			s.latest.status, s.latest.guess = in.status, in.guess
			if s.background--; s.background == 0 && s.wakes != nil {
				wakes := s.wakes
				s.wakes = nil
				wakes()
			}
		})
	})
}

// pipeline runs commands of which each reads the output of the one before. Its status is that of the last one, unless pipefail is set.
func (s *session) pipeline(stages []stage, tested bool, then func()) {
	var parts []part
	var next func(n int, in *input)
	next = func(n int, in *input) {
		of := s.subshell()
		of.in, of.nested, of.rest = in, s.nested || isCompound(stages[n].Cmd), stages[n+1:]
		last := n == len(stages)-1
		if !last {
			of.out[1] = &output{}
			if stages[n].errors {
				of.out[2] = of.out[1]
			}
		}
		of.statement(stages[n].Stmt, tested, func() {
			of.finish(func() {
				parts = append(parts, part{of.status, of.guess, of.out[1].stream, of.stops})
				if !last {
					next(n+1, &input{stream: of.out[1].stream, unknown: of.out[1].unknown, shared: isCompound(stages[n+1].Cmd)})
					return
				}
				s.conclude(parts, stages)
				then()
			})
		})
	}
	next(0, s.in)
}

// conclude takes the status of a pipeline from those of its commands.
func (s *session) conclude(parts []part, stages []stage) {
	broke := breakPipes(parts, stages)
	last := parts[len(parts)-1]
	failed := last
	s.statuses = nil
	for _, one := range parts {
		if s.statuses = append(s.statuses, number(one.status)); one.status != 0 && s.Pipefail {
			failed = one
		}
	}
	if broke.Err != nil && failed.status == brokenPipe {
		s.p.last = broke
	}
	s.status, s.guess = failed.status, failed.guess || failed.status == 0 && last.guess || failed.status != 0 && s.doubts
}

// stage is a command of a pipeline.
type stage struct {
	*syntax.Stmt
	errors bool // the next one reads its error messages too: |&
}

// stagesOf returns the commands of a pipeline.
func stagesOf(st *syntax.Stmt) []stage {
	b, is := st.Cmd.(*syntax.BinaryCmd)
	if !is || st.Negated || len(st.Redirs) > 0 || b.Op != syntax.Pipe && b.Op != syntax.PipeAll {
		return []stage{{st, false}}
	}
	left := stagesOf(b.X)
	left[len(left)-1].errors = b.Op == syntax.PipeAll
	return slices.Concat(left, stagesOf(b.Y))
}

func isCompound(c syntax.Command) bool {
	_, simple := c.(*syntax.CallExpr)
	return !simple
}
