package markdown

import (
	"io"
	"sort"
	"strings"

	"statefulsim/controller/words"
)

// Limit is the most bytes of a Comment. GitHub takes 65,536 characters: the rest is room for what a job adds.
const Limit = 60000

// Comment is a document that fits into a comment. Arguments called markdown are written as they are: build them with Text, Line and Code. All
// others are text.
type Comment struct{ parts []part }

// part is a piece of a comment. It is still whole Markdown if some of its last lines are left out.
type part struct {
	summary    string // as HTML; "" if the part is not folded
	head, foot string
	lines      []string
}

// Heading adds the title.
func (c *Comment) Heading(text string) { c.Paragraph("### " + Text(text)) }

// Paragraph adds one line of prose.
func (c *Comment) Paragraph(markdown string) { c.add(part{lines: []string{markdown}}) }

// List adds a list, unless it is empty.
func (c *Comment) List(markdown []string) { c.add(list(markdown)) }

// Table adds a table whose first row is its head, unless it has no other.
func (c *Comment) Table(rows [][]string) {
	if len(rows) == 0 {
		return
	}
	p := part{head: row(rows[0]) + "\n" + strings.Repeat("| --- ", len(rows[0])) + "|\n"}
	for _, cells := range rows[1:] {
		p.lines = append(p.lines, row(cells))
	}
	c.add(p)
}

// FoldedList adds a list of which only the summary shows at first, unless it is empty.
func (c *Comment) FoldedList(summary string, markdown []string) { c.fold(summary, list(markdown)) }

// FoldedBlock adds a block of code of which only the summary shows at first, unless it is empty.
func (c *Comment) FoldedBlock(summary, language, text string) {
	if strings.TrimSpace(text) != "" {
		c.fold(summary, block(language, text))
	}
}

func (c *Comment) fold(summary string, p part) {
	p.summary = unnamed(htmlEscapes.Replace(words.Printable(summary)))
	c.add(p)
}

func (c *Comment) add(p part) {
	if len(p.lines) > 0 {
		c.parts = append(c.parts, p)
	}
}

func list(items []string) (p part) {
	for _, item := range items {
		p.lines = append(p.lines, "- "+item)
	}
	return p
}

func row(cells []string) string {
	line := "|"
	for _, cell := range cells {
		line += " " + Text(cell) + " |"
	}
	return line
}

// Write writes the comment. If it is longer than Limit, its longest parts lose their last lines and say so. The error is that of w.
func (c *Comment) Write(w io.Writer) error {
	text := c.within(Limit)
	if len(text) > Limit {
		tooMuch := sort.Search(Limit, func(room int) bool { return len(c.within(room)) > Limit })
		text = c.within(tooMuch - 1)
	}
	_, err := io.WriteString(w, text)
	return err
}

// within returns the comment with so many bytes of room for the lines of each part. Below 0 there is no room for any part: there are hundreds.
func (c *Comment) within(room int) string {
	if room < 0 {
		return "*The report is too long for a comment.*\n"
	}
	all := make([]string, len(c.parts))
	for i, p := range c.parts {
		all[i] = p.within(room)
	}
	return strings.Join(all, "\n")
}

func (p part) within(room int) string {
	all := len(p.lines)
	for i, line := range p.lines {
		if room -= len(line) + 1; room < 0 {
			p.lines = p.lines[:i]
			break
		}
	}
	text := p.whole()
	if left := all - len(p.lines); left > 0 {
		text += "\n*" + words.Count(left, "more line") + " did not fit into this comment. `--format text` prints everything.*\n"
	}
	if p.summary != "" {
		return "<details><summary>" + p.summary + "</summary>\n\n" + text + "\n</details>\n"
	}
	return text
}

func (p part) whole() string {
	if len(p.lines) == 0 {
		return ""
	}
	return p.head + strings.Join(p.lines, "\n") + "\n" + p.foot
}
