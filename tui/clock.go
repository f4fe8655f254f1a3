package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/words"
)

// clock moves the present of a live session. The world is never simulated beyond the present, so a command there needs
// no replay.
type clock struct {
	paused  bool // by the user
	watched bool // the screen showed the present after the last message
	busy    bool // the world is advancing
	lost    bool // a cancelled run has taken the world along, so the next advance is a replay

	owed time.Duration // virtual time that has passed on the player, but not yet in the world
	rest time.Duration // real time until the next advance

	target time.Duration // if not 0, the clock hurries to this instant
	seeks  bool          // it stops hurrying as soon as something happens

	wantsRules bool   // the user has asked for the result, and the alerting rules have yet to judge it
	failed     string // the refusal of the last command, once the user was told
}

const (
	seekStep    = 5 * second
	longestSeek = 10 * time.Minute
	// longestAdvance is the most time between two screens, so that the user sees progress and can stop.
	longestAdvance = 2 * time.Minute
)

// advancedMsg delivers the story up to a new present.
type advancedMsg ranMsg

// isLive reports whether the run has a present instead of an end.
func (m *model) isLive() bool { return m.live != nil || m.session != nil && m.session.Live() }

// leadsToPresent reports whether the screen will show a new present when the run under way has ended.
func (m *model) leadsToPresent() bool {
	return m.running != nil && m.session.Live() && !m.running.judged && m.view.at == m.running.from
}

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
	if m.story == nil || m.live != nil || !m.session.Live() {
		return nil
	}
	c := &m.clock
	left := c.watched && !m.atPresent()
	c.watched = m.atPresent()
	reading := m.beside.on || m.reader != nil || m.help != nil || m.chooser != nil || m.editing.draft != nil
	if left || reading && c.seeks {
		c.target = 0
	}
	var play tea.Cmd
	switch {
	case left, c.watched && (c.paused || reading):
		m.player.stop()
	case c.watched && !m.player.on:
		play = m.play()
	}
	return tea.Batch(m.nextWork(), play)
}

// nextWork gives an idle world the next thing that the user has asked for.
func (m *model) nextWork() tea.Cmd {
	switch c := &m.clock; {
	case c.busy || m.running != nil || m.editing.draft != nil:
		return nil
	case c.target > 0 && c.seeks:
		return m.advance(seekStep)
	case c.target > 0:
		return m.advance(min(c.target-m.session.End(), longestAdvance))
	case len(m.waiting) > 0:
		return m.actWaiting()
	case c.wantsRules:
		c.wantsRules = false
		return m.run(running{doing: "judging the alerting rules", at: m.view.at, judged: true,
			takeBack: m.session.Checkpoint()})
	}
	return nil
}

// skip lets time pass as fast as the computer can.
func (m *model) skip(by time.Duration) {
	if m.clock.seeks {
		m.clock.target, m.clock.seeks = 0, false
	}
	m.clock.target = max(m.clock.target, m.session.End()) + by
	m.goTo(m.story.end())
}

// passTime lets real time pass at the present.
func (m *model) passTime(passed time.Duration) tea.Cmd {
	c := &m.clock
	if m.running != nil || c.target > 0 {
		return nil
	}
	c.owed = min(c.owed+time.Duration(float64(passed)*m.player.presentSpeed()), longestAdvance)
	if c.rest -= passed; c.rest > 0 {
		return nil
	}
	return m.advance(c.owed.Round(time.Millisecond))
}

// advance moves the present on, unless the world is busy.
func (m *model) advance(by time.Duration) tea.Cmd {
	if m.clock.busy || m.running != nil {
		return nil
	}
	if m.clock.lost {
		restore := m.session.Checkpoint()
		stop := func() {
			restore()
			m.clock.paused, m.clock.target = true, 0
		}
		return m.run(running{doing: "replaying up to the present", takeBack: stop})
	}
	m.clock.busy, m.clock.owed = true, 0
	ahead, ctx, o, number := m.session.Clone(), m.ctx, m.o, m.runs
	ahead.Advance(ahead.End() + by)
	return func() tea.Msg {
		story, err := o.simulate(ctx, ahead, false)
		return advancedMsg{number, story, err}
	}
}

// advanced shows the new present. A user who has begun to look back stays there.
func (m *model) advanced(msg advancedMsg) tea.Cmd {
	c := &m.clock
	c.busy = false
	if msg.number != m.runs {
		return m.actWaiting()
	}
	if msg.err != nil {
		m.waiting, c.target, c.paused, c.lost = nil, 0, true, true
		m.say(wrong, msg.err.Error())
		return nil
	}
	at, moments := m.view.at, len(m.story.told.Moments)
	if m.atPresent() {
		at = msg.story.end()
	}
	m.session.Advance(msg.story.Rec.Virtual)
	m.show(msg.story, at)
	c.rest = restAfter(msg.story.world.Rec)
	m.tellRefusal()
	switch {
	case c.target == 0:
	case c.seeks && (len(m.waiting) > 0 || len(m.story.told.Moments) > moments):
		c.target = 0
	case m.session.End() >= c.target:
		if c.target = 0; c.seeks {
			m.say(hint, "nothing happened for "+words.Span(longestSeek))
		}
	}
	return nil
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
	if m.leadsToPresent() { // the story on the screen is about to be replaced
		m.clock.target, m.clock.seeks = m.session.End()+longestSeek, true
		return nil
	}
	if !m.atPresent() || m.live != nil {
		m.toMoment(false)
		return nil
	}
	m.clock.target, m.clock.seeks = m.view.at+longestSeek, true
	return nil
}

// nextSecond goes forward by a second, also at the present.
func (m *model) nextSecond() tea.Cmd {
	if m.atPresent() && m.live == nil {
		return m.lengthen(second)
	}
	m.goTo(m.view.at + second)
	return nil
}
