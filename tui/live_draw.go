package tui

import (
	"fmt"
	"math"
	"slices"
	"time"
)

// A run that goes on has no outcome yet. These parts of the screen show its present instead.

// presentSpeed returns how fast the present moves, or 0 if it is paused.
func (m *model) presentSpeed() float64 {
	switch {
	case m.live != nil:
		return m.live.speed
	case m.player.on:
		return m.player.presentSpeed()
	}
	return 0
}

// presentPace formats that speed.
func (m *model) presentPace() string {
	switch m.presentSpeed() {
	case 0:
		return "paused"
	case math.Inf(1):
		return "full"
	}
	return fmt.Sprintf("%.4gx", m.presentSpeed())
}

// liveVerdict says in the title whether the screen shows the present.
func (m *model) liveVerdict() row {
	styles, r := &m.theme.styles, row{gap(2)}
	if lost := len(m.story.world.Rec.Lost); lost > 0 {
		r = append(r, say(styles.bad, "✗ "+counted(lost, "write", "writes")+" lost (r)  "))
	} else if n := len(m.story.world.Rec.Violations); n > 0 {
		r = append(r, say(styles.bad, "✗ "+counted(n, "violation", "violations")+" (r)  "))
	}
	if !m.atPresent() {
		now := m.story.end()
		if m.live != nil {
			now = m.live.now
		}
		return append(r, say(styles.warn, "looking back; G returns to "+m.view.clock(now)))
	}
	if m.clock.target-m.view.at > time.Minute {
		return append(r, say(styles.warn, "fast forward; esc stops"))
	}
	return append(r, say(styles.good, "live"), say(styles.faint, ", "+m.presentPace()))
}

// latest shows as many of the last moments as fit. Before the first, it says how to reach the world.
func (m *model) latest(width, height int) (rows []row) {
	for _, moment := range slices.Backward(m.story.told.Moments) {
		more := m.theme.moment(m.story, &moment, width)
		if rows != nil && len(rows)+len(more) > height {
			break
		}
		rows = append(more, rows...)
	}
	if rows == nil && m.live != nil {
		rows = wrap(piece{}, m.theme.styles.faint, "Nothing has happened yet. In another shell:", width)
		rows = append(rows, wrap(piece{}, m.theme.styles.strong, m.live.Connect, width)...)
	}
	return clipped(rows, height)
}

// helpOnSession explains the commands about time and the session.
func (m *model) helpOnSession() []row {
	rows := []row{{say(m.theme.styles.title, "The session: type : and one of these")}}
	for _, w := range sessionWords {
		if w.word == "status" && m.live == nil {
			continue
		}
		rows = append(rows, append(row{say(styleOf(m.theme.key), w.word)}.pad(8), say(m.theme.styles.plain, " "+w.does)))
	}
	return rows
}
