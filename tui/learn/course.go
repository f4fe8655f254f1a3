package learn

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/workshop"
)

// course is the list of chapters and lessons.
type course struct {
	chapters []lessons.Chapter
	lessons  []string // by name, in order
	outlines map[string]lessons.Outline
	at       int // the chosen lesson
}

func newCourse(chapters []lessons.Chapter) *course {
	c := &course{chapters: chapters, outlines: map[string]lessons.Outline{}}
	for _, chapter := range chapters {
		for _, name := range chapter.Lessons {
			c.lessons = append(c.lessons, name)
			c.outlines[name] = lessons.OutlineOf(name)
		}
	}
	return c
}

// needCourse reads the course, unless it was read before.
func (m *model) needCourse() {
	if m.course == nil {
		m.course = newCourse(lessons.Course())
	}
}

// solved returns how many lessons are solved.
func (c *course) solved(p *workshop.Progress) (n int) {
	for _, name := range c.lessons {
		if r := p.Lessons[name]; r != nil && !r.Solved.IsZero() {
			n++
		}
	}
	return n
}

// showCourse shows the course, at the next lesson to take.
func (m *model) showCourse() {
	m.needCourse()
	after := -1
	if m.lesson != nil {
		m.lesson.close()
		after = slices.Index(m.course.lessons, m.lesson.name)
	}
	m.lesson = nil
	m.course.at = max(after, 0)
	for i := range m.course.lessons { // the first unsolved one after that, or before it
		at := (max(after, 0) + i) % len(m.course.lessons)
		if r := m.progress.Lessons[m.course.lessons[at]]; r == nil || r.Solved.IsZero() {
			m.course.at = at
			break
		}
	}
	m.turn()
}

func (m *model) coursePage(p *page) {
	at := 0
	for _, chapter := range m.course.chapters {
		p.gap()
		p.add(m.styles.Strong, "", chapter.Title.In(m.language))
		for _, name := range chapter.Lessons {
			outline := m.course.outlines[name]
			mark, style := "○ ", m.styles.Faint
			if r := m.progress.Lessons[name]; r != nil {
				mark = "◐ "
				if !r.Solved.IsZero() {
					mark = "✓ "
				}
			}
			pointer := "  "
			if at == m.course.at {
				pointer, style, p.chosen = "▸ ", m.styles.Cursor, len(p.lines)
			}
			p.add(style, pointer+mark, outline.Title.In(m.language)+"  "+m.say(minutes, outline.Minutes))
			at++
		}
	}
	if m.course.solved(m.progress) == len(m.course.lessons) {
		p.gap()
		p.add(m.styles.Good, "", m.say(allSolved))
	}
}

func (m *model) courseKeys() []phrase { return []phrase{keyOpen} }

func (m *model) pressCourse(key string) tea.Cmd {
	c := m.course
	switch key {
	case "down", "j":
		c.at = min(c.at+1, len(c.lessons)-1)
	case "up", "k":
		c.at = max(c.at-1, 0)
	case "home", "g":
		c.at = 0
	case "end", "G":
		c.at = len(c.lessons) - 1
	case "enter", "space", "right":
		return m.open(c.lessons[c.at])
	}
	m.follows = true
	return nil
}

// openedMsg reports that a lesson was read.
type openedMsg struct {
	name   string
	lesson *scenarios.Scenario
	err    error
}

// open reads a lesson of the course.
func (m *model) open(name string) tea.Cmd {
	m.opening, m.note = name, m.say(loading)
	return func() tea.Msg {
		s, err := lessons.Load(name)
		return openedMsg{name, s, err}
	}
}

func (m *model) opened(msg openedMsg) tea.Cmd {
	if msg.name != m.opening {
		return nil // another one was chosen since
	}
	m.opening, m.note = "", ""
	if msg.err != nil {
		m.note = m.say(cannotOpen, msg.err.Error())
		return nil
	}
	return m.enter(msg.lesson)
}
