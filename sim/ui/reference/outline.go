package reference

import (
	"fmt"
	"strings"

	"go.yaml.in/yaml/v3"
)

// outline is the short form of entries that are only text. It is a mapping in YAML, whose order is kept:
//
//	kubelet:
//	  about: The text of kubelet. Each line is a paragraph.
//	  hooks, preStop: The text of its part kubelet.hooks, which kubelet.preStop finds too.
type outline struct {
	names []string // the first is its own
	text  []string
	parts []outline
}

// UnmarshalYAML implements yaml.Unmarshaler.
func (o *outline) UnmarshalYAML(n *yaml.Node) error {
	switch n.Kind {
	case yaml.ScalarNode:
		o.text = strings.Split(strings.TrimSpace(n.Value), "\n")
		return nil
	case yaml.AliasNode:
		return o.UnmarshalYAML(n.Alias)
	case yaml.MappingNode:
	default:
		return fmt.Errorf("line %d: neither a text nor a mapping", n.Line)
	}
	for i := 0; i < len(n.Content); i += 2 {
		key := n.Content[i].Value
		inner := outline{names: strings.Split(key, ", ")}
		if err := inner.UnmarshalYAML(n.Content[i+1]); err != nil {
			return err
		}
		if key == "about" {
			o.text = inner.text
		} else {
			o.parts = append(o.parts, inner)
		}
	}
	return nil
}

func outlineOf(kind Kind) outline { return read[outline](string(kind) + ".yaml") }

// take removes the part with a name and returns it. It is empty if there is none.
func (o *outline) take(name string) outline {
	for i, p := range o.parts {
		if p.names[0] == name {
			o.parts = append(o.parts[:i], o.parts[i+1:]...)
			return p
		}
	}
	return outline{}
}

// entries returns its parts, with a prefix before their names. A bare name such as clients does not find them: it would bury the key.
func (o outline) entries(kind Kind, prefix string) (all []Entry) {
	for _, p := range o.parts {
		e := Entry{Kind: kind, Name: prefix + p.names[0]}
		for _, alias := range p.names[1:] {
			e.Aliases = append(e.Aliases, prefix+alias)
		}
		if kind == Output && len(p.names) > 1 { // keys that are explained together
			e.Keys = p.names
		}
		e.Text, e.Parts = p.text, p.entries(kind, e.Name+".")
		all = append(all, e)
	}
	return all
}
