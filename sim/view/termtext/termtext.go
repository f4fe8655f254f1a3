// Package termtext makes text of several lines safe to print on a terminal.
package termtext

import (
	"fmt"
	"strings"

	"statefulsim/controller/words"
)

// Harmless escapes everything that a terminal might interpret, except line breaks and tabs. File names and
// arguments can contain anything.
func Harmless(s string) string {
	return betweenEach(s, "\n", func(line string) string { return betweenEach(line, "\t", words.Printable) })
}

// betweenEach applies change to the text between separators.
func betweenEach(s, separator string, change func(string) string) string {
	parts := strings.Split(s, separator)
	for i, part := range parts {
		parts[i] = change(part)
	}
	return strings.Join(parts, separator)
}

// Page collects harmless lines.
type Page struct {
	Width int // of paragraphs; 0 for no limit
	text  strings.Builder
}

// Line adds a formatted line.
func (p *Page) Line(format string, args ...any) {
	p.text.WriteString(Harmless(fmt.Sprintf(format, args...)) + "\n")
}

// Paragraph adds a text behind a mark, wrapped to the width.
func (p *Page) Paragraph(mark, text string) {
	for _, line := range words.Lines(mark, Harmless(text), p.Width) {
		p.text.WriteString(line + "\n")
	}
}

// String returns all lines.
func (p *Page) String() string { return p.text.String() }
