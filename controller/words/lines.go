package words

import (
	"strings"
	"unicode/utf8"
)

// Lines wraps text to this width. The first line begins with mark, and the others are indented by its length. It does not break words, and
// width 0 gives a single line. If mark ends with "# ", as for a comment, every line begins with it.
func Lines(mark, text string, width int) (lines []string) {
	room := width - utf8.RuneCountInString(mark)
	line := ""
	end := func() {
		lines, line = append(lines, mark+line), ""
		if !strings.HasSuffix(mark, "# ") {
			mark = strings.Repeat(" ", utf8.RuneCountInString(mark))
		}
	}
	for word := range strings.FieldsSeq(text) {
		if line != "" && width > 0 && utf8.RuneCountInString(line)+1+utf8.RuneCountInString(word) > room {
			end()
		}
		if line != "" {
			line += " "
		}
		line += word
	}
	end()
	return lines
}

// Command wraps a shell command with line continuations, so that it can be copied. It does not break text in quotes, and width 0 gives
// a single line.
func Command(indent, command string, width int) (lines []string) {
	line, quoting := "", Quoting{}
	for word := range strings.SplitSeq(command, " ") {
		if room := width - len(indent) - 2; line != "" && width > 0 && !quoting.Open() && utf8.RuneCountInString(line+" "+word) > room {
			lines = append(lines, indent+line+` \`)
			line = "  " + word
		} else {
			line = strings.TrimPrefix(line+" "+word, " ")
		}
		for _, c := range " " + word {
			quoting.Read(c)
		}
	}
	return append(lines, indent+line)
}

// Quoting follows the quotes and backslashes of a line for a shell.
type Quoting struct {
	quote   rune
	escaped bool
}

// Open reports whether the next character is quoted.
func (q *Quoting) Open() bool { return q.quote != 0 || q.escaped }

// Read takes the next character, and reports whether that opens or closes a quote.
func (q *Quoting) Read(c rune) (isQuote bool) {
	was := q.quote
	switch {
	case q.escaped:
		q.escaped = false
	case c == '\\' && q.quote != '\'':
		q.escaped = true
	case c == q.quote:
		q.quote = 0
	case q.quote == 0 && (c == '"' || c == '\''):
		q.quote = c
	}
	return q.quote != was
}
