package source

import "strings"

// The YAML parsers build a whole tree before a limit can be checked, at a hundred times the size of a dense text, and
// yaml/v3 does not export its scanner. So the values of a large text are counted first, without building anything.

// counter counts the entries of mappings and lists. It knows just enough YAML to pass over scalars and comments.
type counter struct {
	rest              string // the text that is left
	values, documents int

	lineLeft int  // len(rest) at the beginning of the line
	parent   int  // the column of the last key or dash; -1 before the first
	key      int  // the column at which a key would have begun; -1 if none has
	flow     int  // how many brackets are open
	isEntry  bool // within brackets, the next token begins an entry
}

// count returns the number of values below the roots of a text, with an alias as one, and the number of documents.
func count(text string) (values, documents int) {
	for _, lineEnd := range oddBreaks {
		text = strings.ReplaceAll(text, lineEnd, "\n")
	}
	c := counter{rest: text, lineLeft: len(text), parent: -1, key: -1}
	for isEmpty := true; c.rest != ""; {
		switch first := c.rest[0]; {
		case first == '\n':
			c.rest = c.rest[1:]
			c.lineLeft, c.key = len(c.rest), -1
		case first == ' ' || first == '\t':
			c.rest = c.rest[1:]
		case first == '#':
			c.skipTo("\n")
		case c.column() == 0 && isMarker(c.rest):
			c.rest, c.parent, c.flow, isEmpty = c.rest[len("---"):], -1, 0, true
			c.documents++
		default:
			isNextJSON := first == '{' && c.flow == 0 && c.parent < 0 && !isEmpty
			if c.documents == 0 || isNextJSON {
				c.documents++
			}
			isEmpty = false
			c.token()
		}
	}
	return c.values, c.documents
}

func (c *counter) column() int { return c.lineLeft - len(c.rest) }

func isBlankAt(text string, at int) bool {
	return at >= len(text) || text[at] == ' ' || text[at] == '\n' || text[at] == '\t'
}

func isMarker(line string) bool {
	return (strings.HasPrefix(line, "---") || strings.HasPrefix(line, "...")) && isBlankAt(line, 3)
}

func (c *counter) token() {
	first, inFlow := c.rest[0], c.flow > 0
	closes := first == ']' || first == '}'
	if inFlow && c.isEntry && !closes {
		c.values++
	}
	if c.isEntry = false; c.key < 0 {
		c.key = c.column()
	}
	switch {
	case first == '[' || first == '{':
		c.rest, c.flow, c.isEntry = c.rest[1:], c.flow+1, true
	case closes:
		c.rest, c.flow = c.rest[1:], max(c.flow-1, 0)
	case inFlow && (first == ',' || first == ':' || first == '?'):
		c.rest, c.isEntry = c.rest[1:], first == ','
	case !inFlow && (first == '-' || first == ':' || first == '?') && isBlankAt(c.rest, 1):
		c.rest, c.parent, c.key = c.rest[1:], c.key, -1
		c.values++
	case first == '"' || first == '\'':
		c.skipQuoted(first)
	case first == '&' || first == '*' || first == '!':
		c.skipTo(" \t\n,]}")
	case !inFlow && (first == '|' || first == '>'):
		c.skipTo("\n")
		c.skipIndented()
	default:
		c.skipPlain()
	}
}

func (c *counter) skipTo(anyOf string) {
	if at := strings.IndexAny(c.rest, anyOf); at >= 0 {
		c.rest = c.rest[at:]
	} else {
		c.rest = ""
	}
}

func (c *counter) skipQuoted(quote byte) {
	at := 1
	for ; at < len(c.rest) && c.rest[at] != quote; at++ {
		if quote == '"' && c.rest[at] == '\\' {
			at++
		}
	}
	c.rest = c.rest[min(at+1, len(c.rest)):]
}

func (c *counter) skipPlain() {
	for at := 1; at < len(c.rest); at++ {
		switch char := c.rest[at]; {
		case char == '\n' && c.flow == 0:
			c.rest = c.rest[at:]
			c.skipIndented()
			return
		case char == ':' && isBlankAt(c.rest, at+1), char == '#' && isBlankAt(c.rest, at-1),
			c.flow > 0 && strings.IndexByte(",[]{}", char) >= 0:
			c.rest = c.rest[at:]
			return
		}
	}
	c.rest = ""
}

// skipIndented passes from the end of a line over the further lines of a scalar.
func (c *counter) skipIndented() {
	for c.rest != "" {
		line := c.rest[1:]
		text := strings.TrimLeft(line, " ")
		if isMarker(line) || !isBlankAt(text, 0) && len(line)-len(text) <= c.parent {
			return
		}
		c.rest = text
		c.skipTo("\n")
	}
}
