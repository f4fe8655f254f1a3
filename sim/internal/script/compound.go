package script

import (
	"strconv"

	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/software/shell"
)

func number(n int) string { return strconv.Itoa(n) }

// boolean returns the status of a command that answers a question.
func boolean(fails bool) int {
	if fails {
		return 1
	}
	return 0
}

// command runs a command without its redirections.
func (s *session) command(c syntax.Command, tested bool, then func()) {
	switch c := c.(type) {
	case nil:
		s.ended(0)
		then()
	case *syntax.CallExpr:
		s.simple(c, tested, then)
	case *syntax.BinaryCmd:
		s.binary(c, tested, then)
	case *syntax.Block:
		s.run(c.Stmts, tested, then)
	case *syntax.Subshell:
		in := s.subshell()
		in.run(c.Stmts, tested, func() {
			in.finish(func() {
				s.take(in)
				then()
			})
		})
	case *syntax.IfClause:
		s.choose(c, tested, then)
	case *syntax.WhileClause:
		s.repeat(c, tested, then)
	case *syntax.ForClause:
		s.each(c, tested, then)
	case *syntax.CaseClause:
		s.match(c, tested, then)
	case *syntax.FuncDecl:
		s.functions[c.Name.Value] = c.Body
		s.ended(0)
		then()
	case *syntax.TimeClause:
		if c.Stmt == nil {
			then()
			return
		}
		s.statement(c.Stmt, tested, then)
	case *syntax.DeclClause:
		s.declare(c, then)
	case *syntax.ArithmCmd:
		s.calculate(c, []syntax.ArithmExpr{c.X}, then)
	case *syntax.LetClause:
		s.calculate(c, c.Exprs, then)
	case *syntax.TestClause:
		s.condition(c, then)
	default: // coproc
		s.status, s.guess = 0, true
		then()
	}
}

// binary runs a pipeline, or commands that are joined by && or ||.
func (s *session) binary(c *syntax.BinaryCmd, tested bool, then func()) {
	if c.Op != syntax.AndStmt && c.Op != syntax.OrStmt {
		s.pipeline(stagesOf(&syntax.Stmt{Cmd: c}), tested, then)
		return
	}
	s.statement(c.X, true, func() {
		if s.Leaves != shell.Stays || (s.status == 0) != (c.Op == syntax.AndStmt) {
			s.pass(c.Y)
			then()
			return
		}
		s.branch(func(then func()) { s.statement(c.Y, tested, then) }, then)
	})
}

// choose runs an if.
func (s *session) choose(c *syntax.IfClause, tested bool, then func()) {
	s.run(c.Cond, true, func() { // else has no condition
		switch {
		case s.Leaves != shell.Stays:
			then()
		case len(c.Cond) == 0 || s.status == 0:
			s.branch(func(then func()) { s.run(c.Then, tested, then) }, then)
		case c.Else == nil:
			s.pass(c.Then...)
			s.status = 0
			then()
		default:
			s.pass(c.Then...)
			s.branch(func(then func()) { s.choose(c.Else, tested, then) }, then)
		}
	})
}

// repeat runs a while or an until. A loop takes one turn if a guess decides whether there is another.
func (s *session) repeat(c *syntax.WhileClause, tested bool, then func()) {
	status, guess := 0, false
	missed := s.missed
	s.missed = false
	s.Loops++
	over := func() {
		s.Loops--
		s.missed = s.missed || missed
		if s.Leaves == shell.Stays {
			s.status, s.guess = status, guess
		}
		then()
	}
	var turn func()
	laps := s.laps(c)
	turn = func() {
		s.run(c.Cond, true, func() {
			once := s.guess
			if s.Leaves != shell.Stays && !s.NextTurn() || s.Leaves == shell.Stays && (s.status == 0) == c.Until {
				over()
				return
			}
			s.branch(func(then func()) { s.run(c.Do, tested, then) }, func() {
				status, guess = s.status, s.guess
				switch {
				case !s.NextTurn() || once || s.missed:
					over()
				case laps.vain():
					status, guess = 0, true
					over()
				default:
					laps.next(turn)
				}
			})
		})
	}
	turn()
}

// each runs a for.
func (s *session) each(c *syntax.ForClause, tested bool, then func()) {
	words, is := c.Loop.(*syntax.WordIter)
	if !is {
		s.count(c, c.Loop.(*syntax.CStyleLoop), tested, then)
		return
	}
	var values []string
	before := s.status
	open := false
	s.expanded(words, func(e *expansion) (err error) {
		values = s.args[1:]
		if words.InPos.IsValid() {
			values, err = e.work.Fields(e.config, words.Items...)
		}
		return err
	}, func(e *expansion, err error) {
		if err != nil {
			e.refuse(err)
			then()
			return
		}
		if open, s.guess = e.open, e.open; s.posix { // bash passes on the status of $(…)
			s.status = before
		}
		s.branch(func(then func()) {
			s.turns(c, tested, then, func() bool {
				if len(values) == 0 {
					return false
				}
				s.assign(words.Name.Value, values[0], open)
				values = values[1:]
				return true
			}, func() bool { return len(values) > 0 })
		}, then)
	})
}

// count runs a for with three expressions.
func (s *session) count(c *syntax.ForClause, loop *syntax.CStyleLoop, tested bool, then func()) {
	value := func(x syntax.ArithmExpr, otherwise int) int {
		if x == nil {
			return otherwise
		}
		n := otherwise
		s.expanded(x, func(e *expansion) (err error) {
			n, err = e.work.Arithm(e.config, x)
			return err
		}, func(*expansion, error) {})
		return n
	}
	value(loop.Init, 0)
	first := true
	s.turns(c, tested, then, func() bool {
		if !first {
			value(loop.Post, 0)
		}
		first = false
		return value(loop.Cond, 1) != 0
	}, func() bool { return true })
}

// turns runs the body of a for as long as next returns true. more reports whether another turn is possible, which takes time.
func (s *session) turns(c *syntax.ForClause, tested bool, then func(), next, more func() bool) {
	missed := s.missed
	s.missed = false
	s.Loops++
	over := func() {
		s.Loops--
		s.missed = s.missed || missed
		then()
	}
	ran := false
	laps := s.laps(c)
	var turn func()
	turn = func() {
		if !next() {
			if !ran {
				s.ended(0)
			}
			over()
			return
		}
		ran = true
		s.run(c.Do, tested, func() {
			switch {
			case !s.NextTurn() || s.missed || !more():
				over()
			case laps.vain():
				s.status, s.guess = 0, true
				over()
			default:
				laps.next(turn)
			}
		})
	}
	turn()
}

// match runs a case.
func (s *session) match(c *syntax.CaseClause, tested bool, then func()) {
	var body []*syntax.Stmt
	before := s.status
	t := &tester{session: s}
	s.expanded(c.Word, func(e *expansion) (err error) {
		body, err = shell.Conditions{Work: e.work, Words: e, State: t}.Case(c)
		return err
	}, func(e *expansion, err error) {
		if err != nil {
			e.refuse(err)
			then()
			return
		}
		if s.guess = e.open || t.masked; len(body) == 0 {
			s.status = 0
		} else if s.posix { // bash passes on the status of $(…)
			s.status = before
		}
		s.branch(func(then func()) { s.run(body, tested, then) }, then)
	})
}

// calculate runs (( )) and let, which fail if the result is 0.
func (s *session) calculate(c syntax.Node, all []syntax.ArithmExpr, then func()) {
	n := 0
	s.expanded(c, func(e *expansion) (err error) {
		for _, x := range all {
			if n, err = e.work.Arithm(e.config, x); err != nil {
				break
			}
		}
		return err
	}, func(e *expansion, err error) {
		s.status, s.guess = boolean(err != nil || n == 0), e.open
		then()
	})
}
