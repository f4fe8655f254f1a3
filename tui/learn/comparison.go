package learn

import (
	"strings"

	tea "charm.land/bubbletea/v2"
	"charm.land/lipgloss/v2"

	"statefulsim/sim/view/narration"
)

// comparisonPage compares the prediction with what happened. Below that is what it cost, and the rule.
func (m *model) comparisonPage(p *page, _ int) {
	if m.waiting(p) {
		return
	}
	l, plain := m.lesson, lipgloss.NewStyle()
	said, happened := m.predicted(), m.happened()
	if l.right() && said != happened {
		p.add(m.styles.Good, "✓ ", m.say(nearEnough, said, happened))
	} else if l.right() {
		p.add(m.styles.Good, "✓ ", m.say(youWereRight, happened))
	} else {
		p.add(plain, "✗ ", m.say(youSaid, said))
		p.add(m.styles.Strong, "✓ ", m.say(whatHappened, happened))
	}
	if i := l.chosen(); i >= 0 && len(l.Lesson.Answers[i].Reply) > 0 {
		p.gap()
		p.add(plain, "", l.showing.Text(l.Lesson.Answers[i].Reply, m.language))
	}
	p.gap()
	p.add(m.styles.Strong, "", m.say(cost))
	damage := l.showing.Damage()
	p.add(m.bad(damage.Lost > 0), "  ", m.say(lostWrites, damage.Lost))
	p.add(plain, "  ", m.say(longestOutage, m.length(damage.Outage)))
	p.gap()
	p.add(m.styles.Strong, "", m.say(theRule))
	p.add(plain, "  ", l.showing.Text(l.Lesson.Rule, m.language))
}

func (m *model) bad(is bool) lipgloss.Style {
	if is {
		return m.styles.Bad
	}
	return lipgloss.NewStyle()
}

// predicted returns the learner's prediction in words.
func (m *model) predicted() string {
	l := m.lesson
	if i := l.chosen(); i >= 0 {
		return l.Lesson.Answers[i].Says.In(m.language)
	}
	if l.Lesson.Number != nil {
		return m.withUnit(l.question.said)
	}
	return l.question.said
}

// happened returns the right answer in words.
func (m *model) happened() string {
	l := m.lesson
	if l.Lesson.Number != nil {
		n, known := l.showing.Number()
		if !known {
			return m.say(nothingRight)
		}
		return m.withUnit(narration.Value(n))
	}
	var says []string
	for _, i := range l.showing.Right() {
		says = append(says, l.Lesson.Answers[i].Says.In(m.language))
	}
	if len(says) == 0 {
		return m.say(nothingRight)
	}
	return strings.Join(says, "; ")
}

func (m *model) pressComparison(key string) tea.Cmd {
	l := m.lesson
	switch {
	case m.reads(key), l.showing == nil:
	case key == "enter", key == "right", key == "space":
		return m.to(solving)
	case key == "left":
		l.stage = watching
		l.film.stop = max(len(l.showing.Stops(m.language))-1, 0)
		if stops := l.showing.Stops(m.language); len(stops) > 0 {
			l.film.at = stops[l.film.stop].At
		}
		m.turn()
	}
	return nil
}
