package tui

import (
	"slices"
	"strings"

	"statefulsim/sim/record"
	"statefulsim/sim/view/story"
)

// window holds the events that fit into a number of lines. The selected event takes an extra line, below it, for its cause.
type window struct {
	list     []int // the numbers of the events, from the first line on
	selected int   // the index in list; -1 if the cursor is before the first event
	cause    *record.Event
}

// window returns the part of the list around the selected event, which stays in the middle where possible.
func (m *model) window(height int) (w window) {
	list := m.story.shown[m.level]
	row := m.story.row(m.level, m.view.seq)
	if row >= 0 {
		w.cause = m.story.Event(m.story.Event(list[row]).Cause)
	}
	room := height
	if w.cause != nil && height > 1 {
		room--
	} else {
		w.cause = nil
	}
	first := min(max(row-room/2, 0), max(len(list)-room, 0))
	w.list, w.selected = list[first:min(first+room, len(list))], row-first
	return w
}

// at returns the number of the event in a line, or 0 if there is none.
func (w *window) at(y int) int {
	if w.cause != nil && y > w.selected {
		if y--; y == w.selected {
			return w.cause.Seq
		}
	}
	if y < 0 || y >= len(w.list) {
		return 0
	}
	return w.list[y]
}

// selected returns the event that the list highlights: the last listed one that has happened. It is nil before the first.
func (m *model) selected() *record.Event {
	row := m.story.row(m.level, m.view.seq)
	if row < 0 {
		return nil
	}
	return m.story.Event(m.story.shown[m.level][row])
}

// drawEvents lists the events around the cursor.
func (m *model) drawEvents(width, height int) drawing {
	w := m.window(height)
	var rows []row
	for y, seq := range w.list {
		r := m.eventRow(m.story.Event(seq), y == w.selected)
		if y == w.selected {
			r = underCursor(r.pad(width), m.theme)
		}
		rows = append(rows, r)
		if y == w.selected && w.cause != nil {
			rows = append(rows, m.causeRow(w.cause))
		}
	}
	if len(rows) == 0 {
		rows = append(rows, row{say(m.theme.styles.faint, "no events at this level; l shows more")})
	}
	return m.view.draw(rows, width, height)
}

// eventRow shows an event in one line. Future events are faint.
func (m *model) eventRow(e *record.Event, selected bool) row {
	styles := &m.theme.styles
	text, lead := styles.plain, "  "
	if e.At > m.view.at {
		text = styles.faint
	}
	if kind, marked := m.story.marked[e.Seq]; marked {
		text, lead = styleOf(m.theme.marks[kind]), markSign(kind)+" "
	}
	if selected && lead == "  " {
		lead = "▸ "
	}
	r := row{say(styles.faint, m.view.stamp(e.At)+" "), say(text, lead), say(styles.faint, e.Actor+" "), say(text, story.Sentence(e, m.level))}
	if m.story.marked[e.Seq] == story.SplitMark { // the event itself does not know that the vote was split
		at := slices.IndexFunc(m.story.Marks, func(mark story.Mark) bool { return mark.Seq == e.Seq && mark.Kind == story.SplitMark })
		r = append(r, say(text, " after a "+m.story.Marks[at].Text))
	}
	return r
}

func (m *model) causeRow(cause *record.Event) row {
	faint := m.theme.styles.faint
	return row{say(faint, "          ╰ because at "+strings.TrimSpace(m.view.stamp(cause.At))+" "+cause.Actor+" "+story.Sentence(cause, record.Headline))}
}

// underCursor applies the selection style to a whole row.
func underCursor(r row, t *theme) row {
	marked := make(row, len(r))
	for i, p := range r {
		p.style = style{p.style.on + t.styles.cursor.on, t.styles.cursor.off}
		marked[i] = p
	}
	return marked
}
