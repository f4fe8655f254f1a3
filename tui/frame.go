package tui

import (
	"strings"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"statefulsim/controller/words"
	"statefulsim/sim/view/inspect"
)

// View renders the current screen.
func (m *model) View() tea.View {
	v := tea.NewView(strings.Join(m.frame(), "\n"))
	v.AltScreen = true
	v.MouseMode = tea.MouseModeCellMotion
	v.WindowTitle = "sim"
	if m.session != nil {
		v.WindowTitle = "sim " + words.Printable(m.session.Base.Name)
	}
	v.Cursor = m.promptCursor()
	return v
}

// frame returns the lines of the screen, each exactly as wide as the screen.
func (m *model) frame() []string {
	if m.layout.tiny {
		return m.tinyFrame()
	}
	lines := append([]string{m.titleLine()}, m.captionLines()...)
	if m.layout.several {
		lines = append(lines, m.clusterLine())
	}
	if m.layout.tabs {
		lines = append(lines, m.tabLine())
	}
	lines = append(lines, m.middle()...)
	lines = append(lines, m.scrubberLines()...)
	lines = append(lines, m.noteLine(), m.lastLine())
	m.overlay(lines)
	if over := m.wrongLines(); len(over) > 1 {
		laid(lines, over, 0, len(lines)-1-len(over))
	}
	return lines
}

// tinyFrame says what size the terminal needs.
func (m *model) tinyFrame() []string {
	lines := make([]string, m.height)
	text := "sim needs " + count(leastWidth) + "×" + count(leastHeight)
	if m.story != nil {
		text = m.view.clock(m.view.at) + " " + text
	}
	for y := range lines {
		lines[y] = spaces(m.width)
	}
	if m.height > 0 {
		lines[0] = fit(text, m.width)
	}
	return lines
}

// middle returns what is between the title and the scrubber.
func (m *model) middle() []string {
	area := m.layout.area
	switch {
	case m.help != nil:
		return m.helpLines(area)
	case m.reader != nil:
		return m.readerLines(area)
	case m.chooser != nil:
		return m.chooserLines(area)
	case m.output() != nil:
		return m.outputLines(area)
	case m.beside.on:
		return m.besideLines(area)
	}
	var boxes [panes][]string
	for p := range m.layout.panes {
		if r := m.layout.panes[p]; r.w > 0 {
			boxes[p] = m.box(pane(p), r)
		}
	}
	lines := make([]string, area.h)
	for i := range lines {
		var b strings.Builder
		for _, p := range fromLeft {
			r := m.layout.panes[p]
			if y := area.y + i - r.y; r.w > 0 && y >= 0 && y < r.h {
				b.WriteString(boxes[p][y])
			}
		}
		lines[i] = b.String()
	}
	return lines
}

// box draws a pane with its border.
func (m *model) box(p pane, r rect) []string {
	var lines []string
	if m.story != nil {
		d, first := m.seen(p)
		lines = d.lines[first:]
	}
	return bordered(lines, m.paneTitle(p), r.w, r.h, p == m.focus && !m.layout.zoomed && !m.layout.tabs, m.theme)
}

// drawing returns the contents of a pane for a size. While the events have the focus, the inspector explains the selected event.
func (m *model) drawing(p pane, width, height int) drawing {
	switch p {
	case clusterPane:
		return drawCluster(&m.view, width, height)
	case subjectPane:
		return drawSubject(&m.view, width, height)
	case raftPane:
		return drawRaft(&m.view, width, height)
	case clientsPane:
		v := m.view
		v.outages = m.story.told.Outages
		return drawClients(&v, width, height)
	case eventsPane:
		return m.drawEvents(width, height)
	}
	v := m.view
	v.playing = m.player.on
	if e := m.selected(); m.focus == eventsPane && e != nil {
		v.selected, v.seq = inspect.Thing{}, e.Seq
	}
	return drawInspector(&v, width, height)
}

// seen returns the contents of a pane, and the index of the first visible line.
func (m *model) seen(p pane) (d drawing, first int) {
	in := m.layout.panes[p].inside()
	first = m.scrolled[p]
	d = m.drawing(p, in.w, in.h+first)
	return d, min(first, max(len(d.lines)-in.h, 0))
}

// border holds the characters of a frame, from the upper left to the lower right.
type border struct{ leftTop, across, rightTop, side, leftBottom, rightBottom string }

var (
	thin  = border{"┌", "─", "┐", "│", "└", "┘"}
	heavy = border{"┏", "━", "┓", "┃", "┗", "┛"}
)

// bordered puts lines into a frame of a size, with a title in its top edge.
func bordered(lines []string, title string, width, height int, focused bool, t *theme) []string {
	b, style := thin, t.border
	if focused {
		b, style = heavy, t.focused
	}
	title = ansi.Truncate(" "+title+" ", max(width-4, 0), "")
	framed := make([]string, 0, height)
	framed = append(framed, style.Render(b.leftTop+b.across)+title+style.Render(times(b.across, width-3-ansi.StringWidth(title))+b.rightTop))
	side := style.Render(b.side)
	for y := range height - 2 {
		line := ""
		if y < len(lines) {
			line = lines[y]
		}
		framed = append(framed, side+fit(line, width-2)+side)
	}
	return append(framed, style.Render(b.leftBottom+times(b.across, width-2)+b.rightBottom))
}

// fit cuts or extends a styled line to exactly the width.
func fit(line string, width int) string {
	n := ansi.StringWidth(line)
	if n > width {
		line = ansi.Truncate(line, max(width, 0), "")
		n = ansi.StringWidth(line)
	}
	return line + spaces(max(width-n, 0))
}

// laid draws a box over lines, with its upper left corner at x, y.
func laid(lines, box []string, x, y int) {
	for i, over := range box {
		if y+i < 0 || y+i >= len(lines) {
			continue
		}
		under := lines[y+i]
		width := ansi.StringWidth(over)
		lines[y+i] = fit(ansi.Truncate(under, x, ""), x) + over + fitEnd(ansi.TruncateLeft(under, x+width, ""), ansi.StringWidth(under)-x-width)
	}
}

// fitEnd pads the end of a line on the left to the width. A wide character that was cut in half becomes a space.
func fitEnd(line string, width int) string {
	if n := ansi.StringWidth(line); n < width {
		return spaces(width-n) + line
	}
	return line
}

// paint renders a row at exactly the width.
func (r row) paint(width int) string {
	var b strings.Builder
	for _, p := range r.pad(width) {
		b.WriteString(p.style.on + p.text + p.style.off)
	}
	return b.String()
}
