package tui

import (
	"context"
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/session"
)

// running is a run under way, and what to do when it ends.
type running struct {
	number   int
	cancel   context.CancelFunc
	doing    string        // shown to the user: "running primary-crash"
	from, at time.Duration // the instant shown when the run started, and the one to show when it ends
	acts     bool          // it has a new command, which the world may refuse
	done     string        // the note if all goes well
	key      string        // of the session being run
	takeBack func()        // undoes what the run was started for; nil for the first run
}

// ranMsg reports that a run has ended.
type ranMsg struct {
	number int
	story  *indexedStory
	err    error
}

// open starts a session with a scenario.
func (m *model) open(s *lang.Scenario) tea.Cmd {
	m.cancelRun()
	m.proofs.stop()
	m.proofs.forget(nil)
	m.beside = futures{}
	m.chooser, m.session, m.story = nil, session.New(s), nil
	m.view = view{theme: m.theme, memo: &memo{}, proofs: m.proofs}
	m.scrolled, m.player = [panes]int{}, player{turn: m.player.turn + 1}
	if m.emptyPanes()[m.focus] {
		m.focus = clusterPane
	}
	return m.run(running{doing: "running " + s.Name})
}

// run runs the scenario as it is now. Both the run and the preparation of its story happen outside Update. A run already under way is cancelled,
// because the new one includes its changes.
func (m *model) run(r running) tea.Cmd {
	if before, takeBack := m.running, r.takeBack; before != nil {
		before.cancel()
		r.takeBack = func() { takeBack(); before.takeBack() }
	}
	m.runs++
	r.from = m.view.at
	r.number = m.runs
	ctx, cancel := context.WithCancel(m.ctx)
	r.cancel = cancel
	m.running = &r
	r.key = m.session.Key()
	s, start, number := m.session.Scenario(), m.o.Run, m.runs
	return func() tea.Msg {
		rec, err := start(ctx, s)
		if err != nil {
			return ranMsg{number, nil, err}
		}
		return ranMsg{number, indexStory(rec), nil}
	}
}

// ran shows the story of a finished run, unless it is obsolete.
func (m *model) ran(msg ranMsg) tea.Cmd {
	r := m.running
	if r == nil || r.number != msg.number {
		return nil
	}
	m.running = nil
	r.cancel()
	switch {
	case msg.err != nil:
		return m.takeBack(r, msg.err.Error())
	case m.story == nil:
		m.key = r.key
		m.begin(msg.story)
	default:
		m.replace(msg.story, r)
	}
	if was := m.findWas(); was != nil {
		return tea.Batch(was, m.actWaiting())
	}
	return m.actWaiting()
}

// takeBack restores the previous story after a run failed. If there is none, the user can choose another scenario.
func (m *model) takeBack(r *running, why string) tea.Cmd {
	m.waiting = nil
	if r.takeBack != nil {
		r.takeBack()
		m.say(wrong, why+"; nothing has changed")
		return nil
	}
	m.say(wrong, why)
	return m.chooseAnother()
}

// chooseAnother closes a scenario that has no story.
func (m *model) chooseAnother() tea.Cmd {
	m.session = nil
	if m.chooser != nil {
		return nil
	}
	return m.browse()
}

// replace shows the new story at the instant of the command, unless the user has moved to another instant or begun another command in the meantime.
func (m *model) replace(t *indexedStory, r *running) {
	m.keepWas(m.story, m.key)
	t = t.in(m.story.Here())
	m.story, m.key = t, r.key
	m.proofs.forget(t.Story)
	if m.view.at != r.from || m.prompt != nil || m.popup != nil {
		m.goTo(m.view.at)
	} else {
		m.goTo(r.at)
	}
	if refused := m.session.Refusal(t.world.Rec); r.acts && refused != "" {
		m.say(wrong, "refused: "+refused+"; u undoes the command")
		return
	}
	m.say(done, r.done)
}

// cancelRun cancels the run under way, and undoes what it was started for.
func (m *model) cancelRun() {
	r := m.running
	if r == nil {
		return
	}
	m.running, m.waiting = nil, nil
	r.cancel()
	if r.takeBack != nil {
		r.takeBack()
	}
}

// escape cancels the run under way. Without one, it closes the comparison or the full-screen pane, or stops playback.
func (m *model) escape() tea.Cmd {
	switch {
	case m.running != nil:
		m.cancelRun()
		if m.story == nil {
			return m.chooseAnother()
		}
		m.say(hint, "cancelled; nothing has changed")
	case m.beside.on:
		m.beside.on = false
	case m.zoomed:
		m.zoomed = false
	case m.player.on:
		m.player.stop()
	}
	return nil
}
