package learn

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"sync/atomic"

	tea "charm.land/bubbletea/v2"
	"charm.land/lipgloss/v2"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/source"
	"statefulsim/sim/ui/workshop"
)

// check is a check of the learner's file that is under way.
type check struct {
	cancel  context.CancelFunc
	run, of atomic.Int32 // set while it runs
}

// result is what the last check found.
type result struct {
	unchanged bool // the file is still as the program wrote it
	solution  *scenarios.Scenario
	verdict   *workshop.Judgement
	err       error
}

// checkedMsg reports that a check has ended.
type checkedMsg struct {
	of *check
	result
}

// stop cancels the check under way.
func (t *task) stop() {
	if t.check != nil {
		t.check.cancel()
		t.check = nil
	}
}

// check checks the learner's file. It takes the place of a check under way, because the file may have changed.
func (m *model) check() tea.Cmd {
	l, t := m.lesson, &m.lesson.task
	t.stop()
	ctx, cancel := context.WithCancel(l.ctx)
	c := &check{cancel: cancel}
	t.check, t.result, t.newest, m.follows = c, result{}, theResult, true
	read, file := m.o.Read, t.file
	return m.guard(func() tea.Msg {
		defer cancel()
		return checkedMsg{c, c.judge(ctx, l.Scenario, read, file)}
	})
}

// judge reads the file, and runs it.
func (c *check) judge(ctx context.Context, lesson *scenarios.Scenario, read func(*scenarios.Scenario, string) (*scenarios.Scenario, error), file string) (r result) {
	content, err := source.LoadFile(file, source.MaxBytes)
	if err == nil && bytes.HasSuffix(content, []byte(lesson.Lesson.Task.Starter)) {
		return result{unchanged: true}
	}
	if r.solution, r.err = read(lesson, file); r.err != nil {
		return r
	}
	task := &lesson.Lesson.Task
	r.verdict, r.err = workshop.Judge(ctx, task, r.solution, func(s workshop.Stage) {
		if run, of := s.Run(task); of > 0 {
			c.run.Store(int32(run))
			c.of.Store(int32(of))
		}
	})
	if r.err != nil {
		r.verdict = nil // there is no run to watch
	}
	return r
}

func (m *model) checked(msg checkedMsg) {
	if m.lesson == nil || m.lesson.task.check != msg.of {
		return // it was cancelled
	}
	t := &m.lesson.task
	t.check, t.result, t.newest, m.follows = nil, msg.result, theResult, true
	if msg.err != nil || msg.verdict == nil {
		return
	}
	now := m.o.Now()
	m.keep(func(r *workshop.Record) {
		r.Checks++
		if msg.verdict.Solved && r.Solved.IsZero() {
			r.Solved = now
		}
	})
}

// resultPart shows how far the check has got, or what it found.
func (m *model) resultPart(p *page) {
	t := &m.lesson.task
	r := &t.result
	switch {
	case t.check != nil:
		p.add(m.styles.Strong, "", m.say(checking, max(t.check.run.Load(), 1), max(t.check.of.Load(), workshop.Seeds)))
	case r.unchanged:
		p.add(m.styles.Warn, "", m.say(unchanged))
	case r.err != nil:
		m.mistakes(p, r.err)
	case r.verdict == nil:
	case r.verdict.Solved:
		p.add(m.styles.Good, "✓ ", m.say(solved, r.verdict.Seeds))
		if len(r.verdict.Drills) > 0 {
			p.excerpt(m.styles.Faint, strings.Join(r.verdict.Drills, "\n"))
		}
		m.problems(p, m.styles.Warn, "! ", r.solution.Warnings)
	default:
		m.failures(p, r)
		m.problems(p, m.styles.Warn, "! ", r.solution.Warnings)
	}
}

// failures shows what does not hold and why, and what holds already.
func (m *model) failures(p *page, r *result) {
	head := m.say(notYet, r.verdict.Seeds)
	switch {
	case r.verdict.Found != "":
		head = m.say(notYetFound, r.verdict.Seeds)
	case r.verdict.Failed == nil:
		head = m.say(notYetManifests)
	}
	p.add(m.styles.Strong, "", head)
	for _, point := range r.verdict.Points() {
		style := m.styles.Bad
		if point.Holds {
			style = m.styles.Good
		} else if point.Open {
			style = m.styles.Faint
		}
		p.add(style, point.Sign()+" ", point.Name.In(m.language))
		if point.Why != "" {
			p.add(lipgloss.NewStyle(), "  ", point.Reason.In(m.language))
		}
		if len(point.Try) > 0 {
			p.excerpt(m.styles.Faint, "    "+strings.Join(point.Try, "\n    "))
		}
	}
	if usual := r.verdict.Usual; usual != nil {
		p.add(m.styles.Warn, "→ ", usual.Reply.In(m.language))
	}
}

// mistakes shows why the learner's file cannot be checked.
func (m *model) mistakes(p *page, err error) {
	var problems scenarios.Problems
	if !errors.As(err, &problems) {
		p.add(m.styles.Bad, "", m.say(cannotOpen, err.Error()))
		return
	}
	m.problems(p, m.styles.Bad, "✗ ", problems)
	p.add(m.styles.Faint, "", m.say(beginAgain))
}

// problems shows where something is wrong in the learner's file, and what to write instead.
func (m *model) problems(p *page, style lipgloss.Style, mark string, problems []scenarios.Problem) {
	for i := range problems {
		problem := &problems[i]
		what := problem.What
		if problem.Pos.Line > 0 && problem.Pos.File != m.lesson.File { // a line of the lesson's file, such as a step, is elsewhere in the learner's
			what = m.say(lineColumn, problem.Pos.Line, max(problem.Pos.Column, 1), what)
		}
		p.add(style, mark, what)
		if problem.Excerpt != "" {
			p.excerpt(m.styles.Faint, problem.Excerpt)
		}
		if problem.Cure != "" {
			p.add(lipgloss.NewStyle(), "  ", m.say(cure, words.Printable(problem.Cure)))
		}
	}
}
