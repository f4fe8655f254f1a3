package tui

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/view/describe"
)

// output is the answer to a question. It takes the place of the panes, and follows the timeline.
type output struct {
	request *command.Request
	filter  string

	basis  outputBasis
	lines  []outputLine
	rows   []int // the indexes of the lines that the cursor can be on
	widest int

	cursor    int  // an index of rows
	top, left int  // the first visible line and column
	atEnd     bool // the last line stays in sight while lines are added
}

// outputBasis is all that the lines of an output depend on.
type outputBasis struct {
	rec    *record.Recording
	at     time.Duration
	seq    int
	width  int
	filter string
}

type outputLine struct {
	text           string
	object         describe.Ref // of a row of a table
	header, failed bool
}

// output returns the output on the screen, or nil.
func (m *model) output() *output {
	if len(m.outputs) == 0 {
		return nil
	}
	return m.outputs[len(m.outputs)-1]
}

// showOutput opens the answer to a question, above those that are open.
func (m *model) showOutput(r *command.Request) {
	m.reader, m.beside.on = nil, false
	m.outputs = append(m.outputs, &output{request: r, atEnd: r.Word == "logs" || r.Word == "events"})
}

// prepareOutput asks the question again if its answer may have changed.
func (m *model) prepareOutput() {
	if m.story == nil || m.chooser != nil {
		m.outputs = nil
	}
	o := m.output()
	if o == nil || m.layout.tiny {
		return
	}
	in := m.outputRect()
	// Between events only ages change, and those are whole seconds.
	basis := outputBasis{m.story.Rec, m.view.at.Truncate(second), m.view.scene.Seq, in.w, o.filter}
	if basis != o.basis {
		chosen := o.object()
		if chosen.Name == "" {
			chosen = describe.RefOf(m.view.selected)
		}
		o.basis = basis
		o.fill(session.Look(m.story.Rec, m.view.at, o.request), chosen)
	}
	o.keepInSight(in)
	if thing := o.object().Thing(); thing.Kind != "" {
		m.choose(thing)
	}
}

// outputRect returns the room for the text, beside a column for the cursor.
func (m *model) outputRect() rect {
	in := m.layout.area.inside()
	return rect{in.x + 1, in.y, in.w - 2, in.h}
}

// fill replaces the lines, and puts the cursor on an object if the answer has it.
func (o *output) fill(answer describe.Output, chosen describe.Ref) {
	o.lines, o.rows, o.widest = nil, nil, 0
	matches := matcher(o.filter)
	keepsColumns := o.request.Word == "get" || o.request.Word == "api-resources"
	for i, text := range answer.Text() {
		object, isRow := answer.Rows[i]
		_, beforeRow := answer.Rows[i+1]
		line := outputLine{object: object, header: beforeRow && !isRow, failed: i >= len(answer.Lines)}
		if !line.header && !line.failed && !matches(text) {
			continue
		}
		if isRow {
			if object == chosen {
				o.cursor = len(o.rows)
			}
			o.rows = append(o.rows, len(o.lines))
		}
		parts := []string{words.Printable(strings.ReplaceAll(text, "\t", "  "))}
		if line.failed || !keepsColumns && len(answer.Rows) == 0 {
			parts = folded(parts[0], o.basis.width)
		}
		for _, line.text = range parts {
			o.lines, o.widest = append(o.lines, line), max(o.widest, cells(line.text))
		}
	}
	if o.filter != "" && !slices.ContainsFunc(o.lines, func(l outputLine) bool { return !l.header }) {
		o.lines = append(o.lines, outputLine{text: "No line matches the filter. Press esc to clear it."})
	}
}

// matcher returns the test of a filter: a regular expression in any case, or else plain text. A leading ! inverts it.
func matcher(filter string) func(line string) bool {
	filter, inverted := strings.CutPrefix(filter, "!")
	pattern, err := regexp.Compile("(?i)" + filter)
	if err != nil {
		pattern = regexp.MustCompile("(?i)" + regexp.QuoteMeta(filter))
	}
	return func(line string) bool { return filter == "" || pattern.MatchString(line) != inverted }
}

// object returns the object under the cursor, or the zero value.
func (o *output) object() describe.Ref {
	if o == nil || o.cursor >= len(o.rows) {
		return describe.Ref{}
	}
	return o.lines[o.rows[o.cursor]].object
}

// move moves the cursor of a table, or scrolls any other text.
func (o *output) move(by int, in rect) {
	if len(o.rows) > 0 {
		o.cursor, o.atEnd = o.cursor+by, false
	} else {
		o.top += by
		o.atEnd = by > 0 && o.top >= len(o.lines)-in.h
	}
	o.keepInSight(in)
}

// keepInSight limits the cursor and the scrolling to the lines that there are.
func (o *output) keepInSight(in rect) {
	if o.atEnd {
		o.cursor, o.top = len(o.rows), len(o.lines)
	}
	o.cursor = max(min(o.cursor, len(o.rows)-1), 0)
	if len(o.rows) > 0 {
		y := o.rows[o.cursor]
		o.top = min(max(o.top, y-in.h+1), y-1) // the header covers the first visible line
	}
	o.top = max(min(o.top, len(o.lines)-in.h), 0)
	o.left = max(min(o.left, o.widest-in.w), 0)
}

// headerOver returns the index of the header of a row, and for any other line its own index.
func (o *output) headerOver(y int) int {
	for above := y; above > 0 && o.lines[above].object.Name != ""; above-- {
		if o.lines[above-1].header {
			return above - 1
		}
	}
	return y
}

func (m *model) outputLines(area rect) []string {
	lines := m.output().draw(m.outputRect(), m.theme, m.outputStyle)
	return bordered(lines, m.outputTitle(area.w-6), area.w, area.h, true, m.theme)
}

// draw returns the visible lines, with a column for the cursor and a margin.
func (o *output) draw(in rect, t *theme, styleOf func(outputLine) style) (lines []string) {
	for y := o.top; y < min(o.top+in.h, len(o.lines)); y++ {
		line := o.lines[y]
		if y == o.top {
			line = o.lines[o.headerOver(y)]
		}
		text := say(styleOf(line), ansi.TruncateLeft(line.text, o.left, ""))
		r := row{gap(1), text}
		if len(o.rows) > 0 && y == o.rows[o.cursor] {
			r = underCursor(row{say(text.style, "▸"), text}.pad(in.w+2), t)
		}
		lines = append(lines, r.paint(in.w+2))
	}
	return lines
}

// outputStyle lets headers, errors and pods that are not Ready stand out.
func (m *model) outputStyle(line outputLine) style {
	styles := &m.theme.styles
	switch {
	case line.failed:
		return styles.bad
	case line.header:
		return styles.strong
	}
	if thing := line.object.Thing(); thing.Kind == "pod" {
		for pod := range m.view.scene.Pods() {
			if (!pod.Ready || pod.Deleting) && podThing(pod) == thing {
				return styles.states[pod.State]
			}
		}
	}
	return styles.plain
}

// question returns the command that the output answers.
func (o *output) question() string {
	r := o.request
	if r.About.Kind != "" || r.Kubectl.Line == "" {
		line := strings.TrimSpace(r.Word + " " + r.About.Kind + " " + r.About.Name)
		if r.Logs.Previous {
			line += " --previous"
		}
		return line
	}
	return r.Kubectl.Line
}

func (m *model) outputTitle(width int) string {
	o := m.output()
	when, more := ", at "+m.view.clock(m.view.at), ""
	if o.filter != "" {
		when += "  /" + words.Printable(o.filter)
	}
	if below := len(o.lines) - o.top - m.outputRect().h; below > 0 {
		more = "  ↓ " + counted(below, "more line", "more lines")
	}
	question := ansi.Truncate(words.Printable(o.question()), max(width-cells(when+more), width/3), "…")
	return m.theme.focused.Render(question+when) + m.theme.faint.Render(more)
}
