package tui

import (
	"strings"

	"github.com/charmbracelet/x/ansi"

	"statefulsim/controller/words"
	"statefulsim/sim/view/inspect"
)

// piece is a piece of text in one style. It may be about a thing.
type piece struct {
	text  string
	cells int
	style style
	about inspect.Thing
}

// row is a line of a pane before it is cut to its width.
type row []piece

// say makes a piece of text, which may come from a scenario.
func say(i style, text string) piece {
	text = words.Printable(text)
	return piece{text: text, cells: cells(text), style: i}
}

// of sets what a piece is about; clicking it selects that thing.
func (p piece) of(t inspect.Thing) piece {
	p.about = t
	return p
}

// gap returns n blank cells.
func gap(n int) piece {
	n = max(n, 0)
	return piece{text: spaces(n), cells: n}
}

const blanks = "                                                                                                                                "

func spaces(n int) string {
	if n <= len(blanks) {
		return blanks[:n]
	}
	return strings.Repeat(" ", n)
}

// cells returns the width of a text in a terminal.
func cells(s string) int {
	for i := range len(s) {
		if s[i] < ' ' || s[i] > '~' {
			return ansi.StringWidth(s)
		}
	}
	return len(s)
}

// short fits a name into a width. It drops the middle, because the ordinal at the end distinguishes the pods of a set.
func short(name string, width int) string {
	name = words.Printable(name)
	n := cells(name)
	if n <= width {
		return name
	}
	tail := min(6, width/3)
	return ansi.Truncate(name, width-tail-1, "") + "…" + ansi.TruncateLeft(name, n-tail, "")
}

// cells returns the width of a row.
func (r row) cells() (n int) {
	for i := range r {
		n += r[i].cells
	}
	return n
}

// fit cuts a row to a width, and marks the cut with "…".
func (r row) fit(width int) row {
	n := 0
	for i := range r {
		if n+r[i].cells > width {
			cut := r[i]
			cut.text = ansi.Truncate(cut.text, width-n, "…")
			cut.cells = cells(cut.text)
			return append(r[:i:i], cut)
		}
		n += r[i].cells
	}
	return r
}

// pad cuts or extends a row to exactly the width.
func (r row) pad(width int) row {
	r = r.fit(width)
	if n := r.cells(); n < width {
		return append(r[:len(r):len(r)], gap(width-n))
	}
	return r
}

// beside puts columns of the same width side by side.
func beside(columns [][]row, width, between int) (rows []row) {
	tallest := 0
	for _, column := range columns {
		tallest = max(tallest, len(column))
	}
	for y := range tallest {
		var line row
		for x, column := range columns {
			if x > 0 {
				line = append(line, gap(between))
			}
			var cell row
			if y < len(column) {
				cell = column[y]
			}
			line = append(line, cell.pad(width)...)
		}
		rows = append(rows, line)
	}
	return rows
}

// strip makes a row of n one-cell signs. Neighbours in the same style become one piece.
func strip(n int, cell func(x int) (sign string, look style)) (r row) {
	var b strings.Builder
	var last piece
	for x := range n {
		sign, look := cell(x)
		if look != last.style && last.cells > 0 {
			last.text = b.String()
			r, last.cells = append(r, last), 0
			b.Reset()
		}
		b.WriteString(sign)
		last.style, last.cells = look, last.cells+1
	}
	if last.cells > 0 {
		last.text = b.String()
		r = append(r, last)
	}
	return r
}

// table aligns the cells of several lines in columns, two cells apart. The last cell of a line keeps its own width.
func table(lines [][]row) (rows []row) {
	var widths []int
	for _, line := range lines {
		for x, cell := range line[:max(len(line)-1, 0)] {
			if x == len(widths) {
				widths = append(widths, 0)
			}
			widths[x] = max(widths[x], cell.cells())
		}
	}
	for _, line := range lines {
		var r row
		for x, cell := range line {
			if x == len(line)-1 {
				r = append(r, cell...)
			} else {
				r = append(append(r, cell.pad(widths[x])...), gap(2))
			}
		}
		rows = append(rows, r)
	}
	return rows
}

// wrap breaks a text into rows at spaces. Later rows are indented by the width of the first piece.
func wrap(first piece, i style, text string, width int) (rows []row) {
	room := max(width-first.cells, 8)
	line := piece{style: i}
	for word := range strings.FieldsSeq(words.Printable(text)) {
		n := cells(word)
		if line.cells > 0 && line.cells+1+n > room {
			rows, first, line = append(rows, row{first, line}), gap(first.cells), piece{style: i}
		}
		for ; n > room; n = cells(word) { // break a word that is longer than a line
			part := ansi.Truncate(word, room, "")
			rows, first = append(rows, row{first, {text: part, cells: cells(part), style: i}}), gap(first.cells)
			word = word[len(part):]
		}
		if line.cells > 0 {
			line.text, line.cells = line.text+" ", line.cells+1
		}
		line.text, line.cells = line.text+word, line.cells+n
	}
	return append(rows, row{first, line})
}

// most keeps the first n rows. If there are more, the last one says how many.
func most(rows []row, n int, faint style) []row {
	if len(rows) <= n {
		return rows
	}
	if n <= 0 {
		return nil
	}
	left := len(rows) - (n - 1)
	return append(rows[:n-1:n-1], row{say(faint, "+"+count(left)+" more")})
}

// draw renders rows for a pane of a size.
func (v *view) draw(rows []row, width, height int) (d drawing) {
	if width <= 0 || height <= 0 {
		return drawing{}
	}
	var b strings.Builder
	for y, r := range rows[:min(len(rows), height)] {
		b.Reset()
		x := 0
		for _, p := range r.fit(width) {
			i := p.style
			if p.about.Kind != "" && p.cells > 0 {
				d.spots = append(d.spots, spot{p.about, x, y, p.cells})
				if p.about == v.selected {
					i = style{i.on + v.theme.styles.cursor.on, v.theme.styles.cursor.off}
				}
			}
			b.WriteString(i.on)
			b.WriteString(p.text)
			b.WriteString(i.off)
			x += p.cells
		}
		d.lines = append(d.lines, b.String())
	}
	return d
}
