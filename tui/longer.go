package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/words"
	"statefulsim/sim/session"
)

// lengthen continues the world after the end of the run. In a live session, the time passes at once.
func (m *model) lengthen(by time.Duration) tea.Cmd {
	if m.running != nil || m.clock.busy {
		m.waiting = append(m.waiting, order{Line: session.Line{Text: "for " + by.String(), Cluster: m.story.Here()}})
		return nil
	}
	r := running{doing: "running for " + words.Span(by) + " more", at: m.view.at, takeBack: m.session.Checkpoint()}
	if err := m.session.Lengthen(by); err != nil {
		m.say(wrong, err.Error())
		return nil
	}
	if m.session.Live() {
		r.done = words.Span(by) + " passed"
	} else {
		m.player.stop()
		r.done = "extended the run by " + words.Span(by) + " to " + words.Span(m.session.End()) + "; u undoes that"
	}
	return m.run(r)
}

// further extends the run by the usual amount.
func (m *model) further() tea.Cmd { return m.lengthen(m.session.Further()) }
