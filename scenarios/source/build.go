package source

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"

	"statefulsim/controller/words"
)

// builder builds nodes from a document's syntax tree.
type builder struct {
	text    *Text
	anchors map[string]*Node // nil while the anchored value is still being built
	aliases int
	aliased int // the size of what they stand for
	depth   int
	report  func(Problem)
	gaveUp  bool // the document is too large
}

func (b *builder) problem(tk *token.Token, what string, cure words.Cure) {
	b.report(b.text.Problem(tk.Position.Line, tk.Position.Column, what, cure))
}

// build returns the node for a part of the syntax tree. It reports an invalid part and returns a null value for it.
func (b *builder) build(from ast.Node) *Node {
	n := &Node{Place: Place{In: b.text}, Kind: Null, Text: "null", Size: 1}
	if from == nil || b.gaveUp {
		return n
	}
	tk := from.GetToken()
	n.Line, n.Column = tk.Position.Line, tk.Position.Column
	if b.depth++; b.depth > MaxDepth {
		b.giveUp(tk, fmt.Sprintf("mappings and lists are nested more than %d deep", MaxDepth))
		return n
	}
	defer func() { b.depth-- }()
	switch from := from.(type) {
	case *ast.MappingNode:
		b.mapping(n, from.Values)
		if from.IsFlowStyle {
			n.Line, n.Column = from.Start.Position.Line, from.Start.Position.Column
		}
	case *ast.MappingValueNode:
		b.mapping(n, []*ast.MappingValueNode{from})
	case *ast.SequenceNode:
		b.sequence(n, from)
	case *ast.AnchorNode:
		return b.anchor(from)
	case *ast.AliasNode:
		return b.alias(from, n)
	case *ast.TagNode:
		return b.tagged(from)
	default:
		b.scalar(n, from)
		n.Size += weight(n.Text)
	}
	if n.Size > MaxNodes {
		b.giveUp(tk, tooManyValues)
	}
	return n
}

func (b *builder) giveUp(tk *token.Token, what string) {
	if !b.gaveUp {
		b.report(Place{b.text, tk.Position.Line, tk.Position.Column}.overLimit(what))
	}
	b.gaveUp = true
}

func (b *builder) sequence(n *Node, from *ast.SequenceNode) {
	n.Kind, n.Text = Sequence, ""
	for _, v := range from.Values {
		child := b.build(v)
		if text, is := glued(v); is && from.IsFlowStyle {
			child.Kind, child.Text, child.Keys, child.Values, child.Size = String, text, nil, nil, 1
		}
		n.Values = append(n.Values, child)
		n.Size = min(n.Size+child.Size, MaxNodes+1)
	}
}

func (b *builder) mapping(n *Node, pairs []*ast.MappingValueNode) {
	n.Kind, n.Text = Mapping, ""
	if len(pairs) > 0 {
		at := pairs[0].Key.GetToken().Position
		n.Line, n.Column = at.Line, at.Column
	}
	seen := make(map[string]Key, len(pairs))
	var merged []*Node
	for _, pair := range pairs {
		if pair.Key.IsMergeKey() {
			merged = append(merged, b.merge(pair)...)
			continue
		}
		k := b.key(pair.Key)
		value := b.build(pair.Value)
		if before, twice := seen[k.Name]; twice {
			b.report(k.Problem(fmt.Sprintf("duplicate key %s, first in line %d", words.Quoted(k.Name), before.Pos().Line), "remove one"))
			continue
		}
		seen[k.Name] = k
		n.Add(k, value)
	}
	for _, from := range merged {
		for i, k := range from.Keys {
			if _, own := seen[k.Name]; !own {
				seen[k.Name] = k
				n.Add(k, from.Values[i])
			}
		}
	}
}

// Add appends a key with its value to a mapping.
func (n *Node) Add(k Key, value *Node) {
	n.Keys, n.Values = append(n.Keys, k), append(n.Values, value)
	n.Size = min(n.Size+weight(k.Name)+value.Size, MaxNodes+1)
}

// glued rejoins a text that the parser splits: in a flow list within a flow mapping it reads "a:b" as a mapping, although YAML requires a
// space after the colon for that.
func glued(from ast.Node) (text string, is bool) {
	m, is := from.(*ast.MappingNode)
	if is && !m.IsFlowStyle && len(m.Values) == 1 {
		from = m.Values[0]
	}
	pair, is := from.(*ast.MappingValueNode)
	if !is || pair.Value == nil {
		return "", false
	}
	key, colon, value := pair.Key.GetToken(), pair.Start, pair.Value.GetToken()
	if _, scalar := pair.Value.(ast.ScalarNode); !scalar || key.Type != token.StringType || value.Indicator == token.QuotedScalarIndicator ||
		value.Position.Line != colon.Position.Line || value.Position.Column != colon.Position.Column+1 {
		return "", false
	}
	return key.Value + ":" + value.Value, true
}

// key returns a mapping's key. It reports a key that is not a scalar.
func (b *builder) key(from ast.MapKeyNode) Key {
	n := b.build(from.(ast.Node))
	if m, explicit := from.(*ast.MappingKeyNode); explicit {
		n = b.build(m.Value)
	}
	tk := from.GetToken()
	if n.Kind == Mapping || n.Kind == Sequence {
		b.problem(tk, "a key is "+string(n.Kind), "use a string as the key")
	}
	if n.Kind != String && n.Style == plain {
		return Key{tk.Value, n.Place} // a number or a word like true, as written
	}
	return Key{n.Text, n.Place}
}

// merge returns the mappings that a merge key refers to.
func (b *builder) merge(pair *ast.MappingValueNode) []*Node {
	from := b.build(pair.Value)
	sources := []*Node{from}
	if from.Kind == Sequence {
		sources = from.Values
	}
	for _, s := range sources {
		if s.Kind != Mapping && !b.gaveUp {
			b.problem(pair.Key.GetToken(), "a merge key needs a mapping, not "+string(s.Kind), "")
			return nil
		}
	}
	return sources
}

func (b *builder) anchor(from *ast.AnchorNode) *Node {
	name := from.Name.GetToken().Value
	if b.anchors == nil {
		b.anchors = map[string]*Node{}
	}
	b.anchors[name] = nil
	n := b.build(from.Value)
	b.anchors[name] = n
	return n
}

func (b *builder) alias(from *ast.AliasNode, none *Node) *Node {
	name := from.Value.GetToken().Value
	if b.aliases++; b.aliases > MaxAliases {
		b.giveUp(from.Start, fmt.Sprintf("more than %d aliases in one document", MaxAliases))
		return none
	}
	n, known := b.anchors[name]
	switch {
	case !known:
		b.problem(from.Start, "there is no anchor "+words.Quoted(name)+" above this line", words.Suggest(name, slices.Sorted(maps.Keys(b.anchors))))
	case n == nil:
		b.problem(from.Start, "the alias "+words.Quoted(name)+" is inside its own anchor", "an alias cannot contain itself")
	case b.aliased+n.Size > MaxNodes: // at once, since a merge key copies what it refers to
		b.giveUp(from.Start, tooManyValues)
	default:
		b.aliased += n.Size
		return n
	}
	return none
}

func (b *builder) tagged(from *ast.TagNode) *Node {
	n := b.build(from.Value)
	switch tag := from.Start.Value; tag {
	case "!!str":
		if n.Kind != Mapping && n.Kind != Sequence {
			n.Kind, n.Text, n.Style = String, from.Value.GetToken().Value, Quoted
		}
	case "!!int", "!!float", "!!bool", "!!null", "!!map", "!!seq":
	default:
		b.problem(from.Start, "the tag "+words.Quoted(tag)+" is not supported", "remove it, or put the text in quotes if it begins with !")
	}
	return n
}

// scalar fills in a node from a scalar. Its text is also valid JSON.
func (b *builder) scalar(n *Node, from ast.Node) {
	switch from := from.(type) {
	case *ast.NullNode:
	case *ast.BoolNode:
		n.Kind, n.Text = Bool, fmt.Sprint(from.Value)
	case *ast.IntegerNode:
		n.Kind, n.Text = Int, fmt.Sprint(from.Value)
	case *ast.FloatNode:
		n.Kind, n.Text = Float, string(appendFloat(from.Value))
	case *ast.LiteralNode:
		n.Kind, n.Style, n.Text = String, Block, from.Value.Value
	case *ast.StringNode:
		n.Kind, n.Text = String, from.Value
		if t := from.Token.Type; t == token.SingleQuoteType || t == token.DoubleQuoteType {
			n.Style = Quoted
		}
	case *ast.MappingKeyNode, *ast.MergeKeyNode:
	default:
		b.problem(from.GetToken(), strings.ToLower(from.Type().String())+" is not supported here", "")
	}
}

func appendFloat(f float64) []byte {
	out, err := json.Marshal(f)
	if err != nil {
		return []byte("null") // JSON has no infinity and no NaN
	}
	return out
}
