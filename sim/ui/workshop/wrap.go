package workshop

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
)

// Wrap breaks a text into lines of at most width cells. Chinese has no spaces, and its characters take two cells: a line can end after each of
// them, but does not begin with a closing punctuation mark or end with an opening one. A text has no escape sequences.
func Wrap(text string, width int) (lines []string) {
	width = max(width, 2)
	for paragraph := range strings.SplitSeq(text, "\n") {
		line, cells := "", 0
		for _, part := range unbreakable(paragraph) {
			n := ansi.StringWidth(part)
			if cells > 0 && cells+ansi.StringWidth(strings.TrimRight(part, " ")) > width {
				lines, line, cells = append(lines, strings.TrimRight(line, " ")), "", 0
			}
			for ; ansi.StringWidth(strings.TrimRight(part, " ")) > width; n = ansi.StringWidth(part) { // longer than a line
				begin := ansi.Truncate(part, width, "")
				lines, part = append(lines, begin), part[len(begin):]
			}
			line, cells = line+part, cells+n
		}
		lines = append(lines, strings.TrimRight(line, " "))
	}
	return lines
}

// unbreakable splits a paragraph into the parts after which a line can end. Spaces belong to the part before them.
func unbreakable(text string) (parts []string) {
	from, last := 0, ' '
	for i, r := range text {
		if i > from && breaks(last, r) {
			parts = append(parts, text[from:i])
			from = i
		}
		last = r
	}
	return append(parts, text[from:])
}

// breaks reports whether a line can end between two characters.
func breaks(before, after rune) bool {
	switch {
	case after == ' ', strings.ContainsRune("，。、；：？！）”’》」…", after), strings.ContainsRune("（“‘《「", before):
		return false
	case before == ' ':
		return true
	}
	return wide(before) || wide(after)
}

func wide(r rune) bool {
	return r >= utf8.RuneSelf && (unicode.Is(unicode.Han, r) || strings.ContainsRune("，。、；：？！（）“”‘’《》「」…", r))
}
