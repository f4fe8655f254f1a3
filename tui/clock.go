package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/words"
)

// clock moves the present of a live session. The world is never simulated beyond the present, so a command there needs
// no replay.
type clock struct {
	paused bool          // by the user
	busy   bool          // the world is advancing
	owed   time.Duration // virtual time that has passed on the player, but not yet in the world
	rest   time.Duration // real time until the next advance
	seek   time.Duration // if not 0, the clock hurries until something happens, or until this instant
	failed string        // the refusal of the last command, once the user was told
}

const (
	seekStep    = 5 * second
	longestSeek = 10 * time.Minute
	// longestAdvance keeps a computer that cannot reach the speed from falling further and further behind.
	longestAdvance = 2 * time.Minute
)

// advancedMsg delivers the story up to a new present.
type advancedMsg ranMsg

// isLive reports whether the run has a present instead of an end.
func (m *model) isLive() bool { return m.live != nil || m.session != nil && m.session.Live() }

// goLive lets time continue after the end of a scenario.
func (m *model) goLive() tea.Cmd {
	restore := m.session.Checkpoint()
	m.session.GoLive()
	return m.run(running{doing: "continuing", at: m.session.End(), takeBack: restore,
		done: "time continues after the scenario's end; g goes back to the beginning"})
}

// keepTime makes the clock run whenever the screen shows the present, unless the user has paused it. It waits while
// the user reads the help, or a comparison or text that belongs to the present story.
func (m *model) keepTime() tea.Cmd {
	if m.live != nil || m.story == nil || !m.atPresent() {
		return nil
	}
	reading := m.beside.on || m.reader != nil || m.help != nil || m.chooser != nil
	switch {
	case m.clock.paused || reading || m.editing.draft != nil:
		m.player.stop()
	case !m.player.on:
		return m.play()
	}
	return nil
}

// passTime lets real time pass at the present.
func (m *model) passTime(passed time.Duration) tea.Cmd {
	c := &m.clock
	if m.running != nil {
		return nil
	}
	c.owed = min(c.owed+time.Duration(float64(passed)*m.player.presentSpeed()), longestAdvance)
	if c.rest -= passed; c.rest > 0 {
		return nil
	}
	return m.advance(c.owed)
}

// advance moves the present on, unless the world is busy.
func (m *model) advance(by time.Duration) tea.Cmd {
	if m.clock.busy || m.running != nil {
		return nil
	}
	m.clock.busy, m.clock.owed = true, 0
	ahead, ctx, o, number := m.session.Clone(), m.ctx, m.o, m.runs
	ahead.Advance(ahead.End() + by.Round(time.Millisecond))
	return func() tea.Msg {
		story, err := o.simulate(ctx, ahead, false)
		return advancedMsg{number, story, err}
	}
}

// advanced shows the new present. A user who has begun to look back stays there.
func (m *model) advanced(msg advancedMsg) tea.Cmd {
	c := &m.clock
	c.busy, c.rest = false, shortestRest
	if msg.number != m.runs {
		return m.actWaiting()
	}
	if msg.err != nil {
		m.waiting, c.seek, c.paused = nil, 0, true
		m.say(wrong, msg.err.Error())
		return nil
	}
	at, moments := m.view.at, len(m.story.told.Moments)
	if m.atPresent() {
		at = msg.story.end()
	}
	m.session.Advance(msg.story.Rec.Virtual)
	m.show(msg.story, at)
	m.tellRefusal()
	if len(m.waiting) > 0 || !m.atPresent() || len(m.story.told.Moments) > moments {
		c.seek = 0
	}
	return tea.Batch(m.actWaiting(), m.seekOn())
}

// tellRefusal reports once that the last command has failed. A drain, for example, can fail minutes after it began.
func (m *model) tellRefusal() {
	if refusal := m.session.Refusal(m.story.world.Rec); refusal != "" && refusal != m.clock.failed {
		m.clock.failed = refusal
		m.say(wrong, "refused: "+refusal)
	}
}

// toNextMoment goes to the next moment. At the present it lets time pass until there is one.
func (m *model) toNextMoment() tea.Cmd {
	if !m.atPresent() || m.live != nil {
		m.toMoment(false)
		return nil
	}
	m.clock.seek = m.view.at + longestSeek
	return m.seekOn()
}

func (m *model) seekOn() tea.Cmd {
	switch {
	case m.clock.seek == 0:
		return nil
	case m.view.at >= m.clock.seek:
		m.clock.seek = 0
		m.say(hint, "nothing happened for "+words.Span(longestSeek))
		return nil
	}
	return m.advance(seekStep)
}

// nextSecond goes forward by a second, also at the present.
func (m *model) nextSecond() tea.Cmd {
	if m.atPresent() && m.live == nil {
		return m.advance(second)
	}
	m.goTo(m.view.at + second)
	return nil
}
