package edit

import (
	"encoding/json"
	"strings"

	"go.yaml.in/yaml/v3"
)

// style is the formatting of a document.
type style struct {
	json     bool
	step     int // the indentation of a nested mapping; 0: unknown
	listSeen bool
	listStep int // the same for the dashes of a list
}

// styleOf derives the style from a whole document.
func styleOf(root *yaml.Node) style {
	s := style{json: flows(root) && len(root.Content) > 0 && root.Content[0].Style&yaml.DoubleQuotedStyle != 0}
	for _, n := range every(root) {
		if n.Kind == yaml.MappingNode {
			for _, p := range pairs(n) {
				s.see(p)
			}
		}
	}
	return s
}

// every returns a node and all nodes inside it.
func every(n *yaml.Node) []*yaml.Node {
	all := []*yaml.Node{n}
	for _, child := range n.Content {
		all = append(all, every(child)...)
	}
	return all
}

// see updates the style from an entry of a mapping.
func (s *style) see(p pair) {
	if len(p.value.Content) == 0 || p.value.Content[0].Line == p.key.Line {
		return
	}
	deeper := p.value.Content[0].Column - p.key.Column
	switch {
	case p.value.Kind == yaml.MappingNode && s.step == 0 && deeper > 0:
		s.step = deeper
	case p.value.Kind == yaml.SequenceNode && !flows(p.value) && !s.listSeen && p.value.Anchor == "":
		s.listSeen, s.listStep = true, max(p.value.Column-p.key.Column, 0)
	}
}

func spaces(n int) string { return strings.Repeat(" ", max(n, 0)) }

func (s style) deeper() int {
	if s.step == 0 {
		return 2
	}
	return s.step
}

func (s style) dashes() int {
	if !s.listSeen {
		return 2
	}
	return s.listStep
}

// isShort reports whether a value is written on the line of its key.
func isShort(n *yaml.Node) bool {
	return n.Kind == yaml.AliasNode || flows(n) || n.Kind == yaml.ScalarNode && n.Style&(yaml.LiteralStyle|yaml.FoldedStyle) == 0 || n.Kind != yaml.ScalarNode && len(n.Content) == 0
}

// entry returns an entry of a block mapping with this indentation. The first line is not indented.
func (s style) entry(p pair, indent int) string {
	key := s.inline(p.key) + ":"
	if isShort(p.value) {
		return key + " " + s.inline(p.value) + comment(p.value)
	}
	return key + s.below(p.value, indent)
}

// below returns a value that begins after the colon of a key and continues on the lines below it.
func (s style) below(n *yaml.Node, indent int) string {
	switch n.Kind {
	case yaml.ScalarNode:
		return " " + s.text(n, indent+s.deeper())
	case yaml.SequenceNode:
		inside := indent + s.dashes()
		return "\n" + spaces(inside) + s.block(n, inside)
	}
	inside := indent + s.deeper()
	return "\n" + spaces(inside) + s.block(n, inside)
}

// block returns a value with this indentation. The first line is not indented.
func (s style) block(n *yaml.Node, indent int) string {
	var lines []string
	switch {
	case isShort(n):
		return s.inline(n) + comment(n)
	case n.Kind == yaml.ScalarNode:
		return s.text(n, indent)
	case n.Kind == yaml.SequenceNode:
		for _, item := range n.Content {
			lines = append(lines, "- "+s.block(item, indent+2))
		}
	default:
		for _, p := range pairs(n) {
			lines = append(lines, s.entry(p, indent))
		}
	}
	return strings.Join(lines, "\n"+spaces(indent))
}

// text returns a text of several lines.
func (s style) text(n *yaml.Node, indent int) string {
	body, head := strings.TrimRight(n.Value, "\n"), "|"
	switch ends := len(n.Value) - len(body); {
	case strings.HasPrefix(body, " ") || n.Style&yaml.LiteralStyle == 0 || body == "" || ends > 1:
		return quotes(n.Value)
	case ends == 0:
		head = "|-"
	}
	for line := range strings.SplitSeq(body, "\n") {
		head += "\n"
		if line != "" {
			head += spaces(indent) + line
		}
	}
	return head
}

// quotes returns a text in quotes that are valid in both JSON and YAML.
func quotes(text string) string {
	var out strings.Builder
	e := json.NewEncoder(&out)
	e.SetEscapeHTML(false)
	if err := e.Encode(text); err != nil {
		panic(err) // a string can always be marshalled
	}
	return strings.TrimSuffix(out.String(), "\n")
}

// inline returns a value on one line.
func (s style) inline(n *yaml.Node) string {
	var parts []string
	switch {
	case n.Kind == yaml.ScalarNode && n.Tag == "!!str" && (s.json || strings.ContainsAny(n.Value, ",[]{}\n")):
		return quotes(n.Value)
	case n.Kind == yaml.ScalarNode:
		plain := yaml.Node{Kind: n.Kind, Tag: n.Tag, Value: n.Value, Style: n.Style &^ (yaml.LiteralStyle | yaml.FoldedStyle)}
		text, err := yaml.Marshal(&plain)
		if err != nil {
			return quotes(n.Value)
		}
		return strings.TrimSuffix(string(text), "\n")
	case n.Kind == yaml.SequenceNode:
		for _, item := range n.Content {
			parts = append(parts, s.inline(item))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	}
	for _, p := range pairs(n) {
		parts = append(parts, s.inline(p.key)+": "+s.inline(p.value))
	}
	return "{" + strings.Join(parts, ", ") + "}"
}

// flowing returns a value inside braces or brackets. If the document has one entry per line, so does the value, unless it is short and not
// JSON.
func (s style) flowing(n *yaml.Node, indent int) string {
	const long = 60
	if inline := s.inline(n); indent < 0 || n.Kind == yaml.ScalarNode || len(n.Content) == 0 || !s.json && len(inline) <= long {
		return inline
	}
	inside, ends := indent+s.deeper(), "{}"
	var parts []string
	if n.Kind == yaml.SequenceNode {
		ends = "[]"
		for _, item := range n.Content {
			parts = append(parts, s.flowing(item, inside))
		}
	}
	if n.Kind == yaml.MappingNode {
		for _, p := range pairs(n) {
			parts = append(parts, s.inline(p.key)+": "+s.flowing(p.value, inside))
		}
	}
	line := "\n" + spaces(inside)
	return ends[:1] + line + strings.Join(parts, ","+line) + "\n" + spaces(indent) + ends[1:]
}

// like returns a value that replaces another one: a text that replaces a text keeps its quotes.
func (s style) like(old, n *yaml.Node) string {
	const either = yaml.DoubleQuotedStyle | yaml.SingleQuotedStyle
	if old.Kind == yaml.ScalarNode && n.Kind == yaml.ScalarNode && old.Style&either != 0 && n.Tag == "!!str" && n.Style&either == 0 {
		quoted := *n
		quoted.Style = old.Style & either
		return s.inline(&quoted)
	}
	return s.inline(n)
}

// comment returns the trailing comment of a value.
func comment(n *yaml.Node) string {
	if n.LineComment == "" {
		return ""
	}
	return "  " + n.LineComment
}
