package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/words"
)

// lengthen continues the world after the end of the run: it runs the scenario again, with all its commands, for longer.
func (m *model) lengthen(by time.Duration) tea.Cmd {
	if m.running != nil {
		m.say(hint, "still running; try again when this run has finished")
		return nil
	}
	m.player.stop()
	at := m.session.Lengthen(by)
	if m.view.at < m.story.end() {
		at = m.view.at
	}
	said := "extended the run by " + words.Span(by) + " to " + words.Span(m.session.Scenario().For) + "; u undoes that"
	return m.run(running{doing: "running for " + words.Span(by) + " more", at: at, done: said, takeBack: func() { m.session.Undo() }})
}

// further extends the run by the usual amount.
func (m *model) further() tea.Cmd { return m.lengthen(m.session.Further()) }
