package learn

import (
	"strings"

	tea "charm.land/bubbletea/v2"
	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"

	"statefulsim/controller/words"
	"statefulsim/sim/ui/workshop"
)

// page is what is between the title and the keys. It may be longer than the screen.
type page struct {
	width  int
	lines  []string
	chosen int // the line of the choice, or where the newest part begins; -1 if there is neither
	until  int // … where it ends, if that is another line
}

// widest is the width of a column of text that is easy to read.
const widest = 84

// add adds a text, which may come from a lesson. Its lines after the first are indented like the text after mark.
func (p *page) add(style lipgloss.Style, mark, text string) {
	indent := ansi.StringWidth(mark)
	for paragraph := range strings.SplitSeq(text, "\n") {
		for _, line := range workshop.Wrap(words.Printable(paragraph), min(p.width, widest)-indent) {
			p.lines = append(p.lines, style.Render(mark+line))
			mark = strings.Repeat(" ", indent)
		}
	}
}

// excerpt adds a line of a file, with a caret below a column. On a narrow screen it begins later in the line, so that the caret is visible.
func (p *page) excerpt(style lipgloss.Style, text string) {
	lines := strings.Split(strings.TrimRight(text, "\n"), "\n")
	const beside = 12 // cells to the right of the caret
	hidden := max(ansi.StringWidth(strings.TrimRight(lines[len(lines)-1], " "))+beside-p.width, 0)
	for _, line := range lines {
		p.lines = append(p.lines, style.Render(ansi.TruncateLeft(words.Printable(line), hidden, "")))
	}
}

// link adds an address that can be opened, even if it takes several lines.
func (p *page) link(address string) {
	p.add(lipgloss.NewStyle().Hyperlink(words.Printable(address)), "  ", address)
}

// gap adds an empty line between two parts.
func (p *page) gap() {
	if len(p.lines) > 0 && p.lines[len(p.lines)-1] != "" {
		p.lines = append(p.lines, "")
	}
}

// View renders the current screen.
func (m *model) View() tea.View {
	v := tea.NewView(strings.Join(m.frame(), "\n"))
	v.AltScreen = true
	v.WindowTitle = "sim learn"
	return v
}

// frame returns the lines of the screen: the title, the page, a note and the keys.
func (m *model) frame() []string {
	if !m.ready() {
		return nil
	}
	keys, notes, room := m.keyLines(), m.noteLines(), m.room()
	lines := []string{m.titleLine()}
	if m.roomy() {
		lines = append(lines, "")
	}
	above := len(lines)
	p := m.page(room)
	seen := p.lines[min(m.from, len(p.lines)):]
	if left := len(seen) - room; left > 0 && room > 0 {
		seen = append(seen[:room-1:room-1], m.styles.Faint.Render(m.say(moreLines, left+1)))
	}
	lines = append(lines, seen...)
	for len(lines) < above+room {
		lines = append(lines, "")
	}
	lines = append(append(lines, notes...), keys...)
	lines = lines[:min(len(lines), m.height)]
	for i := range lines {
		lines[i] = ansi.Truncate(lines[i], m.width, "…")
	}
	return lines
}

// ready reports whether there is something to show, and a size for it.
func (m *model) ready() bool {
	return m.width > 0 && m.height > 0 && (m.lesson != nil || m.course != nil)
}

// room returns how many lines of the page fit.
func (m *model) room() int {
	room := m.height - 1 - len(m.noteLines()) - len(m.keyLines())
	if m.roomy() {
		room--
	}
	return max(room, 0)
}

// roomy reports whether the screen has room for an empty line below the title.
func (m *model) roomy() bool { return m.height >= 20 }

// page returns the present page. A picture fills the room; texts can be longer.
func (m *model) page(room int) *page {
	p := &page{width: m.width, chosen: -1}
	if m.lesson == nil {
		m.coursePage(p)
	} else {
		stages[m.lesson.stage].page(m, p, room)
	}
	return p
}

// scroll moves the page, and keeps a choice that has moved visible.
func (m *model) scroll(by int) {
	if !m.ready() {
		return
	}
	room := m.room()
	p := m.page(room)
	m.from = max(min(m.from+by, len(p.lines)-room), 0)
	if m.follows && p.chosen >= 0 {
		m.from = min(max(m.from, max(p.chosen, p.until)+2-room), max(p.chosen-1, 0))
		m.from = max(min(m.from, len(p.lines)-room), 0)
	}
	m.follows = false
}

// turn begins a page at its top.
func (m *model) turn() { m.from, m.follows = 0, true }

func (m *model) titleLine() string {
	title, right := "", ""
	if l := m.lesson; l != nil {
		title = words.Printable(l.Lesson.Title.In(m.language))
		right = strings.Repeat("●", int(l.stage)+1) + strings.Repeat("○", len(stages)-int(l.stage)-1)
	} else {
		title, right = m.say(theCourse), m.say(solvedOf, m.course.solved(m.progress), len(m.course.lessons))
	}
	room := m.width - ansi.StringWidth(right) - 2
	if room < 8 {
		return m.styles.Strong.Render(title)
	}
	title = ansi.Truncate(title, room, "…")
	return m.styles.Strong.Render(title) + strings.Repeat(" ", room+2-ansi.StringWidth(title)) + m.styles.Faint.Render(right)
}

// noteLines returns what the last key led to, or why progress is not kept.
func (m *model) noteLines() (lines []string) {
	text := m.note
	if text == "" {
		text = m.unkept
	}
	if text == "" {
		return nil
	}
	p := &page{width: m.width}
	p.add(m.styles.Warn, "", text)
	return p.lines[:min(len(p.lines), max(m.height/3, 1))]
}

// keyLines returns the keys that do something now, in as many lines as they need.
func (m *model) keyLines() []string {
	keys := m.courseKeys()
	if m.lesson != nil {
		keys = stages[m.lesson.stage].keys(m)
		if !m.lesson.task.open() { // otherwise esc does something else
			keys = append(keys, keyCourse)
		}
	}
	var texts []string
	for _, key := range append(keys, keyLanguage, keyQuit) {
		texts = append(texts, m.say(key))
	}
	return m.flow(texts)
}

// flow puts short texts side by side, in as many lines as they need.
func (m *model) flow(texts []string) (lines []string) {
	line := ""
	for _, text := range texts {
		if line != "" && ansi.StringWidth(line)+2+ansi.StringWidth(text) > m.width {
			lines, line = append(lines, m.styles.Faint.Render(line)), ""
		}
		if line != "" {
			line += "  "
		}
		line += text
	}
	return append(lines, m.styles.Faint.Render(line))
}
