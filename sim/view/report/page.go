package report

import (
	"bufio"
	"io"
	"math"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
)

// page writes a report. All text goes through put, which wraps it to the page's width and removes control characters.
type page struct {
	out    *bufio.Writer // keeps its first error until it is flushed
	width  int           // 0: no limit
	colour bool
	exact  bool // generated identifiers keep their length

	length time.Duration // of the run, if all instants have the form that they have in its story; otherwise 0
}

func newPage(w io.Writer, o Options) *page {
	p := &page{out: bufio.NewWriter(w), colour: o.Colour, exact: o.Details && o.Level == record.Detail}
	if o.Width > 0 {
		p.width = max(o.Width, leastWidth)
	}
	return p
}

// instant words an instant of the run.
func (p *page) instant(at time.Duration) string {
	if words.Dialled(p.length) {
		return words.Clock(at, p.length)
	}
	return words.Seconds(at)
}

// message returns a message about the run. If it has instants, they get the form of the others on the page.
func (p *page) message(text string, timed record.Timed) string {
	if timed == nil || !words.Dialled(p.length) {
		return text
	}
	return timed.With(p.instant)
}

// piece is a text with a style.
type piece struct{ text, style string }

// The styles are ANSI attributes and basic colours, which are readable on any background.
func plain(s string) piece { return piece{s, ""} }
func bold(s string) piece  { return piece{s, "\x1b[1m"} }
func faint(s string) piece { return piece{s, "\x1b[2m"} }
func good(s string) piece  { return piece{s, "\x1b[1;32m"} }
func bad(s string) piece   { return piece{s, "\x1b[1;31m"} }

const endOfStyle = "\x1b[0m"

// leastWidth is the minimum width of a page. On a narrower terminal the lines wrap.
const leastWidth = 20

// leastColumn is the minimum width of the last piece of a line. If there is less room, it moves below the others.
const leastColumn = 24

// hanging is the indentation of a piece that moved below.
const hanging = 4

// readable removes control characters from a text, and shortens generated identifiers.
func (p *page) readable(s string) string {
	if p.exact {
		return words.Printable(s)
	}
	return words.Short(words.Printable(s))
}

// hang writes a text behind its name. Further lines are indented a little, however long the name is.
func (p *page) hang(name, text piece) {
	name.text, text.text = p.readable(name.text), p.readable(text.text)
	lines := wrapped(text.text, max(p.room()-columns(name.text), leastColumn))
	if columns(name.text+lines[0]) > p.room() {
		p.cut(name)
		p.wrap(text, hanging, hanging)
		return
	}
	p.put(name, piece{lines[0], text.style})
	if len(lines) > 1 {
		p.wrap(piece{strings.Join(lines[1:], " "), text.style}, hanging, hanging)
	}
}

// put writes a line. The last piece is wrapped into the remaining columns, or moved below if there are too few.
func (p *page) put(pieces ...piece) {
	last := len(pieces) - 1
	indent := 0
	for i := range pieces {
		pieces[i].text = p.readable(pieces[i].text)
		if i < last {
			indent += columns(pieces[i].text)
		}
	}
	if left := p.room() - indent; indent > hanging && left < leastColumn && left < columns(pieces[last].text) {
		p.cut(pieces[:last]...)
		p.wrap(pieces[last], hanging, hanging)
		return
	}
	for _, piece := range pieces[:last] {
		p.write(piece)
	}
	p.wrap(pieces[last], 0, indent)
}

// wrap writes a piece with this indentation, on as many lines as necessary. first is the indentation of the first line.
func (p *page) wrap(text piece, first, indent int) {
	room := 0
	if p.width > 0 {
		room = p.width - indent
	}
	for i, line := range wrapped(text.text, room) {
		if i > 0 {
			first = indent
		}
		p.out.WriteString(strings.Repeat(" ", first))
		p.write(piece{line, text.style})
		p.out.WriteByte('\n')
	}
}

// cut writes a line, truncated to the page's width.
func (p *page) cut(pieces ...piece) {
	room := p.room()
	for i, piece := range pieces {
		piece.text = p.readable(piece.text)
		if i == len(pieces)-1 {
			piece.text = strings.TrimRight(piece.text, " ")
		}
		piece.text = shortened(piece.text, room)
		p.write(piece)
		room -= columns(piece.text)
	}
	p.out.WriteByte('\n')
}

// whole writes a line without wrapping, so that it can be copied.
func (p *page) whole(text piece) {
	p.write(piece{words.Printable(text.text), text.style})
	p.out.WriteByte('\n')
}

// room returns how many columns a line has.
func (p *page) room() int {
	if p.width == 0 {
		return math.MaxInt
	}
	return p.width
}

func (p *page) write(text piece) {
	if !p.colour || text.style == "" || text.text == "" {
		p.out.WriteString(text.text)
		return
	}
	p.out.WriteString(text.style + text.text + endOfStyle)
}

// gap writes an empty line.
func (p *page) gap() { p.out.WriteByte('\n') }

// heading starts a section.
func (p *page) heading(title string) {
	p.gap()
	p.put(bold(title))
}

// wrapped wraps text to a width of at least two columns, between words if possible. 0 means no limit.
func wrapped(text string, room int) []string {
	if room == 0 || columns(text) <= room {
		return []string{text}
	}
	var lines []string
	line := ""
	for word := range strings.FieldsSeq(text) {
		if line != "" && columns(line)+1+columns(word) > room {
			lines, line = append(lines, line), ""
		}
		if line != "" {
			line += " "
		}
		line += word
		for columns(line) > room {
			head := fitting(line, room)
			lines, line = append(lines, head), line[len(head):]
		}
	}
	return append(lines, line)
}

// fitting returns the beginning of s that fits into this many columns.
func fitting(s string, room int) string { return ansi.Truncate(s, max(room, 0), "") }

// shortened returns s, truncated with an ellipsis if it is wider.
func shortened(s string, room int) string { return ansi.Truncate(s, max(room, 0), "…") }

// padded pads s with spaces to this many columns.
func padded(s string, width int) string { return s + strings.Repeat(" ", max(width-columns(s), 0)) }

// columns returns the width of s on a terminal.
func columns(s string) int { return ansi.StringWidth(s) }

// because formats an explanation after a sentence, and aside an addition after a name. Both return "" for "".
func because(s string) string { return joined(": ", s, "") }
func aside(s string) string   { return joined(" (", s, ")") }

func joined(before, s, behind string) string {
	if s == "" {
		return ""
	}
	return before + s + behind
}
