// Package edit changes values in the text of a YAML or JSON document, and keeps every other byte: comments, blank lines, order, quotes and
// indentation stay the same.
//
// The new content is a tree in which unchanged parts are the document's own nodes. Where a node differs, its position gives its place in the
// text, and only that part is rewritten.
package edit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Splice replaces a part of a text. Positions are byte offsets.
type Splice struct {
	From, To int
	Text     string
}

// Shared is the error for a value that an alias or a merge key uses in several places, so that a change would affect all of them.
type Shared struct{ Line, Column int }

func (s *Shared) Error() string {
	return fmt.Sprintf("line %d: an anchor or a merge key shares this value with other places", s.Line)
}

// Document returns the changes to a text that replace a value of a document. root is the whole document, parsed from text.
func Document(text string, root, old, want *yaml.Node) ([]Splice, error) {
	e := &editor{text: text, lines: lineStarts(text), shared: map[*yaml.Node]bool{}, style: styleOf(root)}
	for _, n := range every(root) {
		if n.Kind == yaml.AliasNode {
			e.shared[n.Alias] = true
		}
	}
	if err := e.change(old, want); err != nil {
		return nil, err
	}
	slices.SortStableFunc(e.splices, func(a, b Splice) int { return cmp.Compare(a.From, b.From) })
	return e.splices, nil
}

func lineStarts(text string) []int {
	starts := []int{0}
	for i := range len(text) {
		if text[i] == '\n' {
			starts = append(starts, i+1)
		}
	}
	return starts
}

// Apply applies splices, which must be in order and must not overlap, to a text.
func Apply(text string, splices []Splice) string {
	var out strings.Builder
	at := 0
	for _, s := range splices {
		out.WriteString(text[at:s.From])
		out.WriteString(s.Text)
		at = s.To
	}
	out.WriteString(text[at:])
	return out.String()
}

type editor struct {
	text    string
	lines   []int // the offset of each line
	splices []Splice
	shared  map[*yaml.Node]bool // the nodes to which aliases refer
	style   style
}

func (e *editor) splice(from, to int, text string) {
	e.splices = append(e.splices, Splice{from, to, text})
}

// change replaces a value.
func (e *editor) change(old, want *yaml.Node) error {
	switch {
	case old == want:
		return nil
	case old.Kind == yaml.AliasNode || e.shared[old]:
		return &Shared{old.Line, old.Column}
	case old.Kind == yaml.MappingNode && want.Kind == old.Kind && len(want.Content) > 0 && len(old.Content) > 0:
		return e.mapping(old, want)
	case old.Kind == yaml.SequenceNode && want.Kind == old.Kind && len(want.Content) > 0 && len(old.Content) > 0:
		return e.sequence(old, want)
	case flows(old) || flows(want) || want.Kind == yaml.ScalarNode && old.Kind == yaml.ScalarNode:
		e.splice(e.start(old), e.end(old), e.style.like(old, want))
		return nil
	}
	return fmt.Errorf("line %d: a value cannot be replaced here", old.Line)
}

func flows(n *yaml.Node) bool {
	return n.Kind != yaml.ScalarNode && n.Style&yaml.FlowStyle != 0
}

// shares returns an error if a value inside n is also used elsewhere.
func (e *editor) shares(n *yaml.Node) error {
	if e.shared[n] {
		return &Shared{n.Line, n.Column}
	}
	for _, child := range n.Content {
		if err := e.shares(child); err != nil {
			return err
		}
	}
	return nil
}

// value returns the value of a mapping's own key; at is -1 if there is none.
func value(n *yaml.Node, key string) (at int, of *yaml.Node) {
	for i := 0; i < len(n.Content); i += 2 {
		if n.Content[i].Value == key {
			return i, n.Content[i+1]
		}
	}
	return -1, nil
}
