package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/words"
	"statefulsim/sim/ui/session"
)

// lengthen continues the world after the end of the run. In a live session, the time passes at once.
func (m *model) lengthen(by time.Duration) tea.Cmd {
	if m.running != nil || len(m.waiting) > 0 {
		m.waiting = append(m.waiting, order{Line: session.Line{Text: "for " + by.String()}, longer: by})
		return nil
	}
	return m.lengthenNow(by)
}

func (m *model) lengthenNow(by time.Duration) tea.Cmd {
	restore := m.session.Checkpoint()
	if err := m.session.Lengthen(by); err != nil {
		m.say(wrong, err.Error())
		return nil
	}
	if m.session.Live() {
		restore() // the clock gets there piece by piece
		m.skip(by)
		return m.nextWork()
	}
	m.player.stop()
	said := "extended the run by " + words.Span(by) + " to " + words.Span(m.session.End()) + "; u undoes that"
	return m.run(running{doing: "running for " + words.Span(by) + " more", at: m.view.at, done: said, takeBack: restore})
}

// further extends the run by the usual amount.
func (m *model) further() tea.Cmd { return m.lengthen(m.session.Further()) }
