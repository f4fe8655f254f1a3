package report

import "strings"

// leastBeside is the minimum width of a page with two columns.
const leastBeside = 120

// between separates two columns.
const between = "  "

// beside writes two texts, each a list of paragraphs, in two columns, or one after the other on a page that is narrow or has no width limit.
func (p *page) beside(first, second []piece) {
	if p.width < leastBeside {
		for _, text := range append(first, second...) {
			p.indented(text)
		}
		return
	}
	room := (p.width - columns(between)) / 2
	left, right := p.narrowed(first, room), p.narrowed(second, room)
	for i := range max(len(left), len(right)) {
		var l, r piece
		if i < len(left) {
			l = left[i]
		}
		if i < len(right) {
			r = right[i]
		}
		if r.text == "" {
			p.cut(l)
			continue
		}
		l.text = padded(l.text, room)
		p.cut(l, plain(between), r)
	}
}

// indented writes a paragraph whose lines are all indented like its first word.
func (p *page) indented(text piece) {
	rest := strings.TrimLeft(text.text, " ")
	p.put(plain(text.text[:len(text.text)-len(rest)]), piece{rest, text.style})
}

// narrowed wraps paragraphs to this width. Each line is indented like the paragraph's first word.
func (p *page) narrowed(paragraphs []piece, room int) (lines []piece) {
	for _, text := range paragraphs {
		rest := strings.TrimLeft(text.text, " ")
		indent := text.text[:len(text.text)-len(rest)]
		for _, line := range wrapped(p.readable(rest), room-len(indent)) {
			lines = append(lines, piece{indent + line, text.style})
		}
	}
	return lines
}
