package source

import (
	"encoding/json"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"
)

// A dump of a cluster is one document, a List. The parser's tree of a document is twenty times as large as its text, so the items are
// parsed one by one.

// span is a part of a text, in bytes.
type span struct{ from, to int }

// itemByItem parses a List. It returns nil if the document has to be parsed as a whole: it is no List, its items share anchors, or it has
// a mistake. suspect is then the first item that is not YAML by itself, if there is one.
func itemByItem(t *Text, content string, keep func(*Node) *Node) (root *Node, suspect Part) {
	spans, isJSON := blockItems(content), false
	if spans == nil {
		spans, isJSON = jsonItems(content), true
	}
	// Starting the parser costs more than parsing an item that is too short to be an object.
	areTiny := len(spans) > longList && len(content)/len(spans) < len("- metadata: {name: a}")
	if spans == nil || len(spans) > MaxNodes || areTiny {
		return nil, Part{}
	}
	sound, warnings := true, t.Warnings
	defer func() {
		if root == nil {
			t.Warnings = warnings // they will be found again
		}
	}()
	k := &kubectlReader{text: t, report: func(Problem) { sound = false }}
	read := func(text string) (n *Node, isYAML bool) {
		var doc yaml.Node
		if err := ParseYAML(text, &doc); err != nil || len(doc.Content) == 0 {
			// Another item may have the anchor.
			return nil, err == nil || err == errTooManyValues || strings.Contains(err.Error(), "unknown anchor")
		}
		k.made = map[*yaml.Node]*Node{}
		if n = k.node(doc.Content[0]); !sound || k.aliases > 0 {
			return nil, true
		}
		return n, true
	}

	// In the frame, one empty item stands for all. It shows whether the parser finds the list where the spans are.
	first, last := spans[0].from, spans[len(spans)-1].to
	empty, gap := content[first:first+strings.IndexByte(content[first:], '-')+1], content[first:last]
	if isJSON {
		empty = "0"
	}
	lines, columns := advance(0, 0, content[:first])
	after, width := advance(0, -len(empty), gap)
	frame, _ := read(content[:first] + empty + strings.Repeat("\n", after) + strings.Repeat(" ", max(width, 0)) + content[last:])
	list := frame.Get("items")
	if len(list.Items()) != 1 || list.Values[0].Line != lines+1 || !strings.HasSuffix(frame.TextAt("kind"), "List") || len(t.Warnings) > len(warnings) {
		return nil, Part{}
	}
	frame.Size, list.Size, list.Values = frame.Size-list.Size, 1, make([]*Node, 0, len(spans))
	if k.depth = 1; isJSON {
		k.depth = 2
	}
	for _, s := range spans {
		k.lines, k.columns = advance(lines, columns, content[first:s.from])
		lines, columns, first = k.lines, k.columns, s.from
		n, isYAML := read(content[s.from:s.to])
		switch {
		case !isYAML && !isJSON:
			return nil, Part{lines, s.from, content[s.from:s.to]}
		case n == nil, !isJSON && len(n.Items()) != 1:
			return nil, Part{}
		case !isJSON:
			n = n.Values[0]
		}
		list.append(keep(n))
	}
	frame.Size = min(frame.Size+list.Size, MaxNodes+1)
	return frame, Part{}
}

// advance returns how many lines are before the end of a text, and how many characters in the last of them. It is told those of its beginning.
func advance(lines, columns int, text string) (int, int) {
	if at := strings.LastIndexByte(text, '\n'); at >= 0 {
		return lines + strings.Count(text, "\n"), utf8.RuneCountInString(text[at+1:])
	}
	return lines, columns + utf8.RuneCountInString(text)
}

// blockItems returns the lines of each entry below the line "items:". A span that ends within quotes or brackets is not YAML.
func blockItems(content string) (spans []span) {
	const key = "items:\n"
	at := strings.Index(content, "\n"+key) + 1
	if !strings.HasPrefix(content[at:], key) || hasOddBreaks(content) {
		return nil
	}
	at += len(key)
	indent := len(content[at:]) - len(strings.TrimLeft(content[at:], " "))
	for line := range strings.Lines(content[at:]) {
		text := strings.TrimLeft(line, " ")
		switch depth := len(line) - len(text); {
		case depth == indent && (strings.HasPrefix(text, "- ") || text == "-\n"):
			spans = append(spans, span{from: at})
		case spans == nil, depth <= indent && strings.TrimSpace(text) != "" && text[0] != '#':
			return spans
		}
		at += len(line)
		spans[len(spans)-1].to = at
	}
	return spans
}

// oddBreaks are what the parser takes for a line end besides the line feed (YAML 1.1, 5.4).
var oddBreaks = []string{"\r", "\u0085", "\u2028", "\u2029"}

func hasOddBreaks(content string) bool {
	return slices.ContainsFunc(oddBreaks, func(lineEnd string) bool { return strings.Contains(content, lineEnd) })
}

// jsonItems returns the entries of the key items of a JSON object.
func jsonItems(content string) (spans []span) {
	if !strings.HasPrefix(strings.TrimSpace(content), "{") || !strings.Contains(content, `"items"`) || hasOddBreaks(content) {
		return nil
	}
	var value json.RawMessage
	decoder := json.NewDecoder(strings.NewReader(content))
	next := func() json.Token {
		token, _ := decoder.Token() // nil after a mistake
		return token
	}
	next()
	for next() != "items" {
		if decoder.Decode(&value) != nil {
			return nil
		}
	}
	if next() != json.Delim('[') {
		return nil
	}
	for decoder.More() {
		if decoder.Decode(&value) != nil {
			return nil
		}
		to := int(decoder.InputOffset())
		spans = append(spans, span{to - len(value), to})
	}
	if next() != json.Delim(']') {
		return nil
	}
	return spans
}
