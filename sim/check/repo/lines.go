package repo

import (
	"slices"
	"strings"

	"statefulsim/scenarios/source"
)

// written returns where the lines of some objects that kustomize has rendered are written. What no manifest or patch file has stands at the
// kustomization.
func (r *Repository) written(t *target, rendered []*source.Node) map[int]source.Pos {
	lines, overlay := map[int]source.Pos{}, source.Pos{File: r.shown(t.path), Line: 1}
	if len(t.overlays) > 0 {
		overlay.File = r.shown(t.overlays[0])
	}
	var walk func(n *source.Node, from []*source.Node)
	walk = func(n *source.Node, from []*source.Node) {
		for i, value := range n.Values {
			line, at := value.Pos().Line, overlay
			if n.Kind == source.Mapping {
				line = n.Keys[i].Pos().Line
			}
			var inner []*source.Node
			for _, parent := range from {
				if same, place := counterpart(parent, n, i); same != nil && (value.Values != nil || same.Text == value.Text) {
					inner, at = append(inner, same), place.Pos()
				}
			}
			lines[line] = at
			walk(value, inner)
		}
	}
	var documents []*source.Node
	for _, name := range t.read {
		if !r.isDir(name) {
			documents = append(documents, r.stored(name).objects()...)
		}
	}
	for _, n := range rendered {
		walk(n, documentsOf(n, documents))
	}
	return lines
}

// documentsOf returns the documents that make a rendered object: those with the longest name that a prefix and a suffix can make its own.
func documentsOf(n *source.Node, documents []*source.Node) (all []*source.Node) {
	own, longest := idOf(n), 1
	for _, d := range documents {
		switch name := idOf(d).name; {
		case d.TextAt("kind") != own.kind || len(name) < longest || !strings.Contains(own.name, name):
		case len(name) > longest:
			all, longest = []*source.Node{d}, len(name)
		default:
			all = append(all, d)
		}
	}
	return all
}

// counterpart returns what a document has for the i-th entry of a rendered mapping or list; nil if nothing. Items with names go by those.
func counterpart(parent, rendered *source.Node, i int) (*source.Node, source.Place) {
	at := i
	if rendered.Kind == source.Mapping {
		at = slices.IndexFunc(parent.Keys, func(k source.Key) bool { return k.Name == rendered.Keys[i].Name })
	} else if name := rendered.Values[i].TextAt("name"); name != "" {
		at = slices.IndexFunc(parent.Values, func(item *source.Node) bool { return item.TextAt("name") == name })
	}
	switch {
	case parent.Kind != rendered.Kind || at < 0 || at >= len(parent.Values):
		return nil, source.Place{}
	case parent.Kind == source.Mapping:
		return parent.Values[at], parent.Keys[at].Place
	}
	return parent.Values[at], parent.Values[at].Place
}
