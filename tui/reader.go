package tui

import (
	"strings"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"statefulsim/controller/words"
)

// reader is a full-screen text that can be scrolled.
type reader struct {
	title   string
	lines   []string
	from    int      // index of the first visible line
	trouble *trouble // the trouble whose cures the text lists; nil for any other text
	write   func(m *model) []string
	draw    func(m *model, width int) []row // takes the place of write for a text with styles
}

// refresh writes the text again, with the latest results.
func (r *reader) refresh(m *model) {
	if r.write != nil {
		r.lines = r.write(m)
	}
}

// read shows a text about the present instant.
func (m *model) read(r *reader) {
	m.player.stop()
	m.reader = r
	r.refresh(m)
}

func (m *model) pressReader(key tea.KeyPressMsg) {
	page := max(m.layout.area.h-3, 1)
	if by, scrolls := scrolling(key.String(), page, len(m.readerRows())); scrolls {
		m.scrollReader(by)
	}
	switch key.String() {
	case "space":
		m.scrollReader(page)
	case "esc", "q", "enter", "r", "y":
		m.reader = nil
	}
}

func (m *model) scrollReader(by int) {
	m.reader.from = max(min(m.reader.from+by, len(m.readerRows())-m.layout.area.h+2), 0)
}

// readerRows returns the lines, wrapped to the screen.
func (m *model) readerRows() (rows []row) {
	if m.reader.draw != nil {
		for _, r := range m.reader.draw(m, m.layout.area.w-4) {
			rows = append(rows, append(row{gap(1)}, r...))
		}
	}
	for _, line := range m.reader.lines {
		for _, part := range folded(words.Printable(line), m.layout.area.w-4) {
			rows = append(rows, row{gap(1), say(m.theme.styles.plain, part)})
		}
	}
	return rows
}

// folded breaks a long line at spaces, and indents the continuation lines. It keeps room for text beside the indent, and so ends,
// however narrow the screen is.
func folded(line string, width int) (lines []string) {
	width = max(width, 16)
	in := min(len(line)-len(strings.TrimLeft(line, " ")), width/2) + 4
	for cells(line) > width {
		part := ansi.Truncate(line, width, "")
		if at := strings.LastIndexByte(part, ' '); at > in {
			part = part[:at]
		}
		lines = append(lines, part)
		line = spaces(in) + strings.TrimLeft(line[len(part):], " ")
	}
	return append(lines, line)
}

func (m *model) readerLines(area rect) []string {
	return m.scrolledBox(m.reader.title, m.readerRows(), m.reader.from, area)
}

// scrolledBox draws rows from an index on, in a border that says how many more follow.
func (m *model) scrolledBox(title string, rows []row, from int, area rect) []string {
	rows = rows[max(min(from, len(rows)-area.h+2), 0):]
	lines := make([]string, min(len(rows), area.h-2))
	for i := range lines {
		lines[i] = rows[i].paint(area.w - 2)
	}
	title = m.theme.focused.Render(say(style{}, title).text)
	if left := len(rows) - len(lines); left > 0 {
		title += m.theme.faint.Render("  ↓ " + counted(left, "more line", "more lines"))
	}
	return bordered(lines, title, area.w, area.h, true, m.theme)
}
