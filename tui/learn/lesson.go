package learn

import (
	"context"

	tea "charm.land/bubbletea/v2"

	"statefulsim/scenarios"
	"statefulsim/sim/ui/workshop"
	"statefulsim/tui"
)

// lesson is the lesson that the learner takes.
type lesson struct {
	*scenarios.Scenario
	name  string // as in the progress file
	stage stage

	cancel  context.CancelFunc // of everything that runs for the lesson
	ctx     context.Context
	showing *workshop.Showing // nil until the run has ended
	picture *tui.Picture
	broken  error // why there is no run

	question question
	film     film
	task     task
}

func (l *lesson) close() { l.cancel() }

// stage is a part of a lesson.
type stage int

const (
	asking stage = iota
	watching
	comparing
	solving
	debriefing
)

// stages has the parts of each stage: what it shows, the keys that it names, and what keys do.
var stages []parts

type parts struct {
	page  func(m *model, p *page, room int)
	keys  func(m *model) []phrase
	press func(m *model, key string) tea.Cmd
}

func init() { // the functions refer to the table
	stages = []parts{
		asking:     {(*model).questionPage, (*model).questionKeys, (*model).pressQuestion},
		watching:   {(*model).filmPage, (*model).filmKeys, (*model).pressFilm},
		comparing:  {(*model).comparisonPage, (*model).readingKeys, (*model).pressComparison},
		solving:    {(*model).taskPage, (*model).taskKeys, (*model).pressTask},
		debriefing: {(*model).debriefPage, (*model).readingKeys, (*model).pressDebrief},
	}
}

// shownMsg reports that the run of a lesson has ended.
type shownMsg struct {
	of      *lesson
	showing *workshop.Showing
	picture *tui.Picture
	err     error
}

// enter begins a lesson, or goes on with it where the learner left it. Its run is made while they read the question.
func (m *model) enter(s *scenarios.Scenario) tea.Cmd {
	if m.lesson != nil {
		m.lesson.close()
	}
	l := &lesson{Scenario: s, name: s.Name}
	l.ctx, l.cancel = context.WithCancel(m.ctx)
	l.question.at = -1
	m.lesson = l
	cmd := m.to(m.leftAt())
	look := m.look
	return tea.Batch(cmd, m.guard(func() tea.Msg {
		showing, err := workshop.Show(l.ctx, s, 1)
		if err != nil {
			return shownMsg{of: l, err: err}
		}
		return shownMsg{l, showing, tui.NewPicture(showing.Rec, look), nil}
	}))
}

// leftAt returns the stage in which the learner left the lesson. A solved one begins again.
func (m *model) leftAt() stage {
	r := m.progress.Lessons[m.lesson.name]
	if r == nil || r.Answer == "" || !r.Solved.IsZero() {
		return asking
	}
	m.lesson.question.said = r.Answer
	switch {
	case !r.Seen:
		return watching
	case r.Hints == 0 && r.Checks == 0 && !r.Peeked:
		return comparing
	}
	return solving
}

// to shows a stage from its beginning.
func (m *model) to(s stage) tea.Cmd {
	m.lesson.stage = s
	m.turn()
	switch s {
	case watching:
		return m.play()
	case solving:
		return m.beginTask()
	case debriefing:
		m.needCourse()
	}
	return nil
}

func (m *model) shown(msg shownMsg) tea.Cmd {
	l := msg.of
	if l != m.lesson || l.ctx.Err() != nil {
		return nil
	}
	l.showing, l.picture, l.broken = msg.showing, msg.picture, msg.err
	if msg.err != nil {
		return nil
	}
	l.picture.Look(m.look) // it may have changed during the run
	m.keepAnswer()
	if l.stage == solving {
		return m.beginTask()
	}
	return nil
}

// pressLesson handles a key: what leaves the lesson, then the keys of its stage.
func (m *model) pressLesson(key string) tea.Cmd {
	if key == "esc" && !m.lesson.task.open() {
		m.showCourse()
		return nil
	}
	return stages[m.lesson.stage].press(m, key)
}

// waiting shows that the run has not ended yet, or why there is none.
func (m *model) waiting(p *page) bool {
	l := m.lesson
	switch {
	case l.broken != nil:
		p.add(m.styles.Bad, "", m.say(cannotOpen, l.broken.Error()))
	case l.showing == nil:
		p.add(m.styles.Faint, "", m.say(running))
	default:
		return false
	}
	return true
}

func (m *model) readingKeys() []phrase { return []phrase{keyGoOn, keyBack, keyScroll} }

// reads scrolls a page of text, and reports whether the key did that.
func (m *model) reads(key string) bool {
	switch key {
	case "down", "j":
		m.scroll(1)
	case "up", "k":
		m.scroll(-1)
	case "home", "g":
		m.from = 0
	case "end", "G":
		m.scroll(1 << 20)
	default:
		return false
	}
	return true
}
