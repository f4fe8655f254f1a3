package tui

import (
	"context"
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/ui/session"
)

// running is a run under way, and what to do when it ends.
type running struct {
	number   int
	cancel   context.CancelFunc
	doing    string        // shown to the user: "running primary-crash"
	from, at time.Duration // the instant shown when the run started, and the one to show when it ends
	acts     bool          // it has a new command, which the world may refuse
	done     string        // the note if all goes well
	judged   bool          // alerting rules judge it even if it is live
	before   *indexedStory // if not nil, the run settles the command that has changed this story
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
	if m.o.AtPresent || isSandbox(s) {
		m.session = session.NewLive(s)
	}
	m.waiting, m.clock = nil, clock{busy: m.clock.busy}
	m.view = view{theme: m.theme, memo: &memo{}, proofs: m.proofs}
	m.scrolled, m.player = [panes]int{}, player{turn: m.player.turn + 1}
	if m.emptyPanes()[m.focus] {
		m.focus = clusterPane
	}
	return m.run(running{doing: "running " + s.Name})
}

// isSandbox reports whether a scenario has no script and no end.
func isSandbox(s *lang.Scenario) bool { return s.Planned > 0 && len(s.Steps)+len(s.Expect) == 0 }

// run runs the scenario as it is now. Both the run and the preparation of its story happen outside Update. A run already under way is cancelled,
// because the new one includes its changes.
func (m *model) run(r running) tea.Cmd {
	ctx, cancel := context.WithCancel(m.ctx)
	r.cancel = cancel
	if earlier := m.running; earlier != nil {
		r.takeBack = earlier.takeBack
		earlier.cancel()
	}
	m.runs++
	r.from = m.view.at
	r.number = m.runs
	m.running = &r
	if !m.clock.lost {
		m.clock.target = 0
	}
	s, o, shown := m.session.Clone(), m.o, m.story
	simulate := func() (*indexedStory, error) { return o.simulate(ctx, s, r.judged || !s.Live()) }
	return func() tea.Msg {
		msg := ranMsg{number: r.number}
		if r.before != nil {
			msg.story, msg.err = session.Settle(s, r.before, shown, simulate)
		} else {
			msg.story, msg.err = simulate()
		}
		return msg
	}
}

// simulate returns the story of a session. Judging alerting rules takes too long for each tick of a running clock.
func (o *Options) simulate(ctx context.Context, s *session.Session, judged bool) (*indexedStory, error) {
	run, continues := o.Run, s.Changed() && o.Continue != nil
	if continues {
		run = o.Continue
	}
	rec, err := run(ctx, s.Scenario())
	if err == nil && continues && judged && o.Judge != nil {
		err = o.Judge(ctx, rec)
	}
	if err != nil {
		return nil, err
	}
	story := indexStory(rec)
	story.told.Outcome.Add(s.Unmeasured())
	for _, cluster := range story.clusters {
		cluster.running = s.Live()
	}
	return story, nil
}

// ran shows the story of a finished run, unless it is obsolete.
func (m *model) ran(msg ranMsg) tea.Cmd {
	r := m.running
	if r == nil || r.number != msg.number {
		return nil
	}
	m.running, m.clock.lost = nil, msg.err != nil
	r.cancel()
	switch {
	case msg.err != nil:
		return m.takeBack(r, msg.err.Error())
	case m.story == nil:
		m.key = m.session.Key()
		m.begin(msg.story)
	case r.acts && !m.session.Live():
		return m.settle(msg.story, r)
	default:
		m.replace(msg.story, r)
	}
	if was := m.findWas(); was != nil {
		return tea.Batch(was, m.actWaiting())
	}
	return m.actWaiting()
}

// settle shows a command at once, and then extends the run until the command has had its effect.
func (m *model) settle(t *indexedStory, r *running) tea.Cmd {
	if refusal := m.session.Refusal(t.world.Rec); refusal != "" {
		return m.takeBack(r, "refused: "+refusal)
	}
	before := m.story
	m.replace(t, r)
	return m.run(running{doing: r.doing, done: r.done, at: m.view.at, before: before, takeBack: m.session.Checkpoint()})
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
	at := r.at
	switch moved := m.view.at != r.from; {
	case m.session.Live() && !moved && !r.judged:
		at = t.end()
	case moved || m.prompt != nil || m.popup != nil:
		at = m.view.at
	}
	if r.before != nil {
		m.session.Advance(t.Rec.Virtual)
	} else if !m.session.Live() {
		m.keepWas(m.story, m.key)
	}
	m.show(t, at)
	if m.say(done, r.done); r.acts || r.before != nil {
		m.tellRefusal()
	}
}

// show puts the story of the session on the screen, in the same cluster as before.
func (m *model) show(t *indexedStory, at time.Duration) {
	if m.story != nil {
		t = t.in(m.story.Here())
	}
	m.story, m.key = t, m.session.Key()
	m.view.memo = &memo{} // it would keep earlier stories in memory
	m.proofs.forget(t.Story)
	m.goTo(at)
	if m.reader != nil {
		m.reader.refresh(m)
	}
}

// cancelRun cancels the run under way, and undoes what it was started for.
func (m *model) cancelRun() {
	m.cancelWaitingEdit()
	r := m.running
	if r == nil {
		return
	}
	m.running, m.waiting, m.clock.lost = nil, nil, true
	r.cancel()
	if r.takeBack != nil {
		r.takeBack()
	}
}

// escape cancels a waiting edit, or else the run under way. Without either, it closes the comparison or the
// full-screen pane, or stops playback.
func (m *model) escape() tea.Cmd {
	switch {
	case m.editing.waits:
		m.cancelWaitingEdit()
		m.say(hint, "the edit was cancelled")
	case m.running != nil && m.running.before != nil:
		m.cancelRun()
		m.say(hint, "the run may end before the command has had its effect; > extends it")
	case m.running != nil:
		m.cancelRun()
		if m.story == nil {
			return m.chooseAnother()
		}
		m.say(hint, "cancelled; nothing has changed")
	case m.clock.target > 0:
		m.clock.target = 0
	case m.beside.on:
		m.beside.on = false
	case m.zoomed:
		m.zoomed = false
	case m.player.on:
		m.player.stop()
	}
	return nil
}
