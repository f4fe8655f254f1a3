package learn

import (
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"
	"charm.land/lipgloss/v2"

	"statefulsim/controller/words"
	"statefulsim/sim/ui/workshop"
)

// question is what the learner predicts.
type question struct {
	at    int    // the chosen answer; -1 before the learner chooses
	typed string // the number so far
	said  string // the prediction, as in the progress file
}

func (m *model) questionPage(p *page, _ int) {
	l, q := m.lesson.Lesson, &m.lesson.question
	if story := l.Story.In(m.language); story != "" {
		p.add(lipgloss.NewStyle(), "", story)
		p.gap()
	}
	p.add(m.styles.Strong, "", l.Question.In(m.language))
	p.gap()
	if l.Number != nil {
		p.chosen = len(p.lines)
		p.add(m.styles.Strong, "", m.say(number)+" "+q.typed+"▏ "+l.Number.Unit.In(m.language))
		return
	}
	for i, answer := range l.Answers {
		style, pointer := lipgloss.NewStyle(), "  "
		if i == q.at {
			style, pointer, p.chosen = m.styles.Cursor, "▸ ", len(p.lines)
		}
		p.add(style, pointer+strconv.Itoa(i+1)+"  ", answer.Says.In(m.language))
	}
}

func (m *model) questionKeys() []phrase {
	if m.lesson.Lesson.Number != nil {
		return []phrase{keyNumber}
	}
	return []phrase{keyAnswer}
}

func (m *model) pressQuestion(key string) tea.Cmd {
	l, q := m.lesson.Lesson, &m.lesson.question
	if l.Number != nil {
		return m.typeNumber(key)
	}
	if n, err := strconv.Atoi(key); err == nil && n >= 1 && n <= len(l.Answers) {
		return m.predict(key)
	}
	switch key {
	case "down", "j", "tab":
		q.at = min(q.at+1, len(l.Answers)-1)
	case "up", "k", "shift+tab":
		q.at = max(q.at-1, 0)
	case "enter":
		if q.at >= 0 {
			return m.predict(strconv.Itoa(q.at + 1))
		}
		m.scroll(m.room() - 1) // there may be more to read
		m.note = m.say(answerIs)
	}
	m.follows = key != "enter"
	return nil
}

// typeNumber edits a predicted number.
func (m *model) typeNumber(key string) tea.Cmd {
	q := &m.lesson.question
	const longest = 12
	switch {
	case key == "enter":
		if _, err := strconv.ParseFloat(q.typed, 64); err != nil {
			m.note = m.say(noNumber)
			return nil
		}
		return m.predict(q.typed)
	case key == "backspace":
		q.typed = q.typed[:max(len(q.typed)-1, 0)]
	case len(key) == 1 && strings.Contains("0123456789.-", key) && len(q.typed) < longest:
		q.typed += key
	default:
		m.reads(key)
		return nil
	}
	m.follows = true
	return nil
}

// predict takes a prediction, and starts the film.
func (m *model) predict(said string) tea.Cmd {
	m.lesson.question.said = said
	m.keepAnswer()
	return m.to(watching)
}

// keepAnswer keeps the first prediction, as soon as the run says whether it is right.
func (m *model) keepAnswer() {
	l := m.lesson
	if r := m.progress.Lessons[l.name]; l.showing == nil || l.question.said == "" || r != nil && r.Answer != "" {
		return
	}
	m.keep(func(r *workshop.Record) {
		if r.Answer == "" {
			r.Answer, r.Right = l.question.said, l.right()
		}
	})
}

// right reports whether the prediction came true.
func (l *lesson) right() bool {
	if l.Lesson.Number != nil {
		n, err := strconv.ParseFloat(l.question.said, 64)
		return err == nil && l.showing.Near(n)
	}
	for _, i := range l.showing.Right() {
		if strconv.Itoa(i+1) == l.question.said {
			return true
		}
	}
	return false
}

// chosen returns the index of the answer that the learner chose: -1 for a number, or if the lesson has changed since.
func (l *lesson) chosen() int {
	n, err := strconv.Atoi(l.question.said)
	if err != nil || l.Lesson.Number != nil || n < 1 || n > len(l.Lesson.Answers) {
		return -1
	}
	return n - 1
}

// withUnit returns a number with what it counts.
func (m *model) withUnit(n string) string {
	return strings.TrimSpace(words.Printable(n) + " " + m.lesson.Lesson.Number.Unit.In(m.language))
}
