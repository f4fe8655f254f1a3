package learn

import (
	"path/filepath"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"
	"charm.land/lipgloss/v2"

	"statefulsim/sim/ui/workshop"
	"statefulsim/tui"
)

// task is what the learner does with their file.
type task struct {
	file     string
	failed   error // why there is no file
	modified int64 // when the file was last written, as far as the program has seen
	polls    int   // counts the times that the program began to look for changes

	hints  int  // how many are open
	sure   bool // the program asks whether to show the solution
	peeked bool // the solution is open
	newest part // what the last key opened
	result result
	check  *check // the one under way
}

// part is a part of the page that the learner opens.
type part int

const (
	none part = iota
	theResult
	theHint
	theSolution
)

// open reports whether the escape key closes something in the task.
func (t *task) open() bool { return t.check != nil || t.sure }

// beginTask writes the learner's file if there is none, and looks for changes from then on.
func (m *model) beginTask() tea.Cmd {
	l, t := m.lesson, &m.lesson.task
	if l.showing == nil {
		return nil // the file can have figures of the run
	}
	if r := m.progress.Lessons[l.name]; r != nil {
		t.hints = max(t.hints, min(r.Hints, len(l.Lesson.Task.Hints)))
	}
	t.file = m.file(fileName(l.name))
	if l.File != "" && filepath.Clean(l.File) == t.file { // a lesson that somebody writes in this directory
		t.file = m.file(fileName(l.name + "-task"))
	}
	m.write()
	t.modified = modified(t.file)
	t.polls++
	return m.poll()
}

// write writes the learner's file if there is none, or nothing in it.
func (m *model) write() {
	m.lesson.task.failed = workshop.WriteFile(m.lesson.task.file, m.lesson.showing.File(m.language))
}

// fileName returns a file name for a lesson, whose name can be any text.
func fileName(lesson string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(`/\:*?"<>|`, r) || r < ' ' {
			return '-'
		}
		return r
	}, lesson) + ".yaml"
}

// savedMsg says when the learner's file was last written.
type savedMsg struct {
	of       *lesson
	polls    int
	modified int64
}

// poll looks at the file after a moment. This also shows how far a check has got.
func (m *model) poll() tea.Cmd {
	l, n, file := m.lesson, m.lesson.task.polls, m.lesson.task.file
	return m.after(300*time.Millisecond, func(time.Time) tea.Msg { return savedMsg{l, n, modified(file)} })
}

// saved checks the file if it has changed.
func (m *model) saved(msg savedMsg) tea.Cmd {
	t := &msg.of.task
	if msg.of != m.lesson || msg.of.stage != solving || msg.polls != t.polls {
		return nil
	}
	if msg.modified == t.modified || msg.modified == 0 {
		return m.poll()
	}
	t.modified = msg.modified
	return tea.Batch(m.poll(), m.check())
}

func (m *model) taskPage(p *page, _ int) {
	if m.waiting(p) {
		return
	}
	l, t, plain := m.lesson, &m.lesson.task, lipgloss.NewStyle()
	p.add(m.styles.Strong, "", m.say(yourTask))
	p.add(plain, "", l.showing.Text(l.Lesson.Task.Asks, m.language))
	p.gap()
	if t.failed != nil {
		p.add(m.styles.Bad, "", m.say(cannotWrite, t.failed.Error()))
	} else {
		p.add(plain, "", m.say(yourFile, t.file))
	}
	p.add(m.styles.Faint, "", m.say(mayChange, strings.Join(l.Lesson.Task.Change, ", ")))
	m.part(p, theResult, m.resultPart)
	for i := range t.hints {
		m.part(p, theHint, func(p *page) {
			p.add(m.styles.Strong, "", m.say(hint, i+1, len(l.Lesson.Task.Hints)))
			p.add(plain, "  ", l.Lesson.Task.Hints[i].In(m.language))
		})
	}
	if t.sure {
		m.part(p, theSolution, func(p *page) { p.add(m.styles.Warn, "", m.say(sure)) })
	}
	if t.peeked {
		m.part(p, theSolution, func(p *page) {
			p.add(m.styles.Strong, "", m.say(solution))
			for line := range strings.SplitSeq(strings.TrimRight(l.Lesson.Task.Changes, "\n"), "\n") {
				text := strings.TrimLeft(line, " ")
				p.add(plain, "  "+line[:len(line)-len(text)], text)
			}
		})
	}
}

// part adds a part of the page, which is to be visible if it is the newest.
func (m *model) part(p *page, which part, add func(p *page)) {
	p.gap()
	from := len(p.lines)
	add(p)
	if which == m.lesson.task.newest && len(p.lines) > from {
		p.chosen, p.until = from, len(p.lines)-1
	}
}

func (m *model) taskKeys() []phrase {
	t := &m.lesson.task
	switch {
	case t.sure:
		return []phrase{keyYes, keyNo}
	case t.check != nil:
		return []phrase{keyCancel, keyScroll}
	}
	keys := []phrase{keyEdit, keyCheck}
	if m.mayGoOn() {
		keys = append([]phrase{keyGoOn}, keys...)
	}
	if t.hints < len(m.lesson.Lesson.Task.Hints) {
		keys = append(keys, keyHint)
	}
	if !t.peeked {
		keys = append(keys, keySolution)
	}
	if t.result.verdict != nil {
		keys = append(keys, keyWatch)
	}
	return append(keys, keyBack)
}

// mayGoOn reports whether the debrief can be read: it can say how the task is solved.
func (m *model) mayGoOn() bool { return m.lesson.task.peeked || m.isSolved() }

func (m *model) isSolved() bool {
	r := m.progress.Lessons[m.lesson.name]
	return r != nil && !r.Solved.IsZero()
}

func (m *model) pressTask(key string) tea.Cmd {
	t := &m.lesson.task
	switch {
	case m.lesson.showing == nil:
		return nil
	case t.sure:
		t.sure = false
		if key == "y" {
			m.peek()
		}
		return nil
	case m.reads(key):
		return nil
	}
	switch key {
	case "esc":
		t.stop()
	case "e":
		m.write()
		return m.edit()
	case "c":
		m.write()
		return m.check()
	case "h":
		m.openHint()
	case "s":
		if t.sure = !m.isSolved(); !t.sure {
			m.peek()
		}
		t.newest, m.follows = theSolution, true
	case "w":
		return m.watch()
	case "enter", "right":
		if m.mayGoOn() {
			return m.to(debriefing)
		}
	case "left":
		return m.to(comparing)
	}
	return nil
}

func (m *model) openHint() {
	t := &m.lesson.task
	if t.hints == len(m.lesson.Lesson.Task.Hints) {
		m.note = m.say(noMoreHints)
		return
	}
	t.hints++
	t.newest, m.follows = theHint, true
	m.keep(func(r *workshop.Record) { r.Hints = max(r.Hints, t.hints) })
}

// peek shows the solution.
func (m *model) peek() {
	t := &m.lesson.task
	t.peeked, t.newest, m.follows = true, theSolution, true
	if !m.isSolved() {
		m.keep(func(r *workshop.Record) { r.Peeked = true })
	}
}

// leftMsg reports that a program has given the terminal back.
type leftMsg struct{ err error }

func (m *model) edit() tea.Cmd {
	cmd := m.o.Edit(m.lesson.task.file)
	if cmd == nil {
		m.note = m.say(noEditor)
		return nil
	}
	return tui.Exec(cmd, func(err error) tea.Msg { return leftMsg{err} })
}

// watch opens the run that was checked last.
func (m *model) watch() tea.Cmd {
	v := m.lesson.task.result.verdict
	if v == nil {
		return nil
	}
	return tui.Exec(m.o.Watch(m.lesson.task.file, min(v.Seeds, workshop.Seeds)), func(err error) tea.Msg { return leftMsg{err} })
}

func (m *model) left(msg leftMsg) {
	if msg.err != nil {
		m.note = m.say(cannotOpen, msg.err.Error())
	}
}
