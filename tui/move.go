package tui

import (
	"time"

	"statefulsim/sim/record"
	"statefulsim/sim/view/story"
)

// goTo shows an instant, after all the events up to it.
func (m *model) goTo(at time.Duration) {
	at = min(max(at, 0), m.story.end())
	m.look(at, m.story.last(at))
}

// goToEvent shows the instant of an event.
func (m *model) goToEvent(seq int) {
	if e := m.story.Event(seq); e != nil {
		m.player.stop()
		m.look(e.At, seq)
	}
}

// look moves the cursor. The scene is computed again only if events happened in between.
func (m *model) look(at time.Duration, seq int) {
	v := &m.view
	if v.scene != nil && v.story == m.story.Story && v.scene.Seq == m.story.last(at) {
		scene := *v.scene
		scene.At = at
		v.scene = &scene
	} else {
		v.scene = m.story.At(at)
	}
	v.story, v.ledgers, v.moments, v.at, v.seq = m.story.Story, m.story.ledgers, m.story.told.Moments, at, seq
}

// step moves n events forwards or backwards in the list.
func (m *model) step(n int) {
	m.player.stop()
	list := m.story.shown[m.level]
	row := m.story.row(m.level, m.view.seq)
	if n < 0 && row >= 0 && (list[row] < m.view.seq || m.story.Event(list[row]).At < m.view.at) {
		n++ // the cursor is past the row, so the first step back reaches the row itself
	}
	if row += n; row < 0 || len(list) == 0 {
		m.goTo(0)
		return
	}
	m.goToEvent(list[min(row, len(list)-1)])
}

// jump goes to the next mark of the given kinds.
func (m *model) jump(back bool, what string, kinds ...story.MarkKind) {
	m.player.stop()
	mark, ok := m.story.Next(m.view.at, back, kinds...)
	switch {
	case ok:
		m.goToEvent(mark.Seq)
	case back:
		m.say(hint, "no "+what+" before this instant")
	default:
		m.say(hint, "no "+what+" after this instant")
	}
}

// toCause goes to the event that led to the selected one.
func (m *model) toCause() {
	e := m.selected()
	if e == nil || m.story.world.Rec.Event(e.Cause) == nil {
		m.say(hint, "this event has no earlier cause")
		return
	}
	m.showCluster(m.story.world.Rec.Event(e.Cause).Cluster)
	m.reach(e.Cause)
}

// reach goes to an event, and lowers the level of the list if needed to include it.
func (m *model) reach(seq int) {
	if e := m.story.Event(seq); e != nil {
		m.level = max(m.level, e.Level)
	}
	m.goToEvent(seq)
}

// cycleLevel lists more events, or after the last level only the headlines.
func (m *model) cycleLevel() {
	m.level = (m.level + 1) % (record.Detail + 1)
	m.say(hint, "← and → now step through "+levelNames[m.level])
}

var levelNames = [...]string{record.Headline: "headlines", record.Normal: "API writes", record.Detail: "all events"}
