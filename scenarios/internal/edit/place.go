package edit

import (
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"
)

// start returns where a node's text begins, including its anchor and its tag.
func (e *editor) start(n *yaml.Node) int {
	if n.Line < 1 || n.Line > len(e.lines) {
		return len(e.text)
	}
	at := e.lines[n.Line-1]
	for range n.Column - 1 {
		if at >= len(e.text) || e.text[at] == '\n' {
			break // the position of an empty value may be after the end of its line
		}
		_, size := utf8.DecodeRuneInString(e.text[at:])
		at += size
	}
	return at
}

// end returns where a node's text ends, without a trailing comment.
func (e *editor) end(n *yaml.Node) int {
	at := e.start(n)
	if !flows(n) && n.Kind != yaml.ScalarNode && n.Kind != yaml.AliasNode && len(n.Content) > 0 {
		return e.end(n.Content[len(n.Content)-1])
	}
	at = e.behindProperties(at, n)
	rest := e.text[at:]
	switch {
	case n.Kind == yaml.AliasNode:
		return at + len(n.Value) + 1
	case flows(n):
		return at + closing(rest)
	case n.Style&yaml.DoubleQuotedStyle != 0:
		return at + quoted(rest, '"')
	case n.Style&yaml.SingleQuotedStyle != 0:
		return at + quoted(rest, '\'')
	case n.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0:
		if n.Value == "" {
			return at + lineLength(rest)
		}
		return at + block(rest)
	}
	return at + plain(rest, n.Value)
}

// behindProperties skips an anchor and a tag.
func (e *editor) behindProperties(at int, n *yaml.Node) int {
	if n.Anchor == "" && n.Style&yaml.TaggedStyle == 0 {
		return at
	}
	for at < len(e.text) && strings.ContainsRune("&!", rune(e.text[at])) {
		for at < len(e.text) && !strings.ContainsRune(" \n", rune(e.text[at])) {
			at++
		}
		for at < len(e.text) && e.text[at] == ' ' {
			at++
		}
	}
	return at
}

// quoted returns the length of a quoted text, including the quotes.
func quoted(text string, quote byte) int {
	for i := 1; i < len(text); i++ {
		switch {
		case text[i] == '\\' && quote == '"':
			i++
		case text[i] == quote && quote == '\'' && i+1 < len(text) && text[i+1] == quote:
			i++
		case text[i] == quote:
			return i + 1
		}
	}
	return len(text)
}

// closing returns the length of a value in brackets or braces.
func closing(text string) int {
	depth := 0
	for i := 0; i < len(text); i++ {
		begins := i == 0 || strings.IndexByte(" \n,[{:", text[i-1]) >= 0
		switch c := text[i]; {
		case c == '[' || c == '{':
			depth++
		case c == ']' || c == '}':
			if depth--; depth == 0 {
				return i + 1
			}
		case (c == '"' || c == '\'') && begins:
			i += quoted(text[i:], c) - 1
		case c == '#' && begins:
			i += lineLength(text[i:]) - 1
		}
	}
	return len(text)
}

func lineLength(text string) int {
	if end := strings.IndexByte(text, '\n'); end >= 0 {
		return end
	}
	return len(text)
}

// block returns the length of a block scalar, without its last line end.
func block(text string) int {
	end := lineLength(text)
	for at, deep := end, -1; at < len(text); {
		at++ // the preceding line end
		line := text[at : at+lineLength(text[at:])]
		if written := strings.TrimLeft(line, " "); written != "" {
			indent := len(line) - len(written)
			if deep < 0 {
				deep = max(indent, 1)
			}
			if indent < deep {
				break
			}
			end = at + len(line)
		}
		at += len(line)
	}
	return end
}

// plain returns the length of a value without quotes, which may span several lines.
func plain(text, value string) int {
	words, at := strings.Fields(value), 0
	for _, word := range words {
		next := strings.Index(text[at:], word)
		if next < 0 {
			return at
		}
		at += next + len(word)
	}
	return at
}

// lineEnd returns the end of the line at a position.
func (e *editor) lineEnd(at int) int { return at + lineLength(e.text[at:]) }

// lineStart returns the start of the line at a position.
func (e *editor) lineStart(at int) int { return strings.LastIndexByte(e.text[:at], '\n') + 1 }

// alone reports whether only spaces precede a position on its line.
func (e *editor) alone(at int) bool { return strings.TrimSpace(e.text[e.lineStart(at):at]) == "" }

// behind returns where a new entry can begin after one that ends at a position, in a mapping or a list with this indentation. Comments that
// follow with a deeper indentation belong to the previous entry.
func (e *editor) behind(at, indent int) int {
	found := e.lineEnd(at)
	for next := found; next < len(e.text); {
		line := e.text[next+1 : e.lineEnd(next+1)]
		written := strings.TrimLeft(line, " ")
		if written != "" && (written[0] != '#' || len(line)-len(written) <= indent) {
			break
		}
		next += 1 + len(line)
		if written != "" {
			found = next
		}
	}
	return found
}
