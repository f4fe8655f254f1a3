package parser

import (
	"statefulsim/scenarios/source"
)

// withOperated adds to the key runs what the resources of real operators run, for each of their sets that it does not name. n may be nil.
func (r *reader) withOperated(n *source.Node) *source.Node {
	for _, d := range r.Databases {
		for _, m := range d.Members {
			if n == nil {
				n = &source.Node{Kind: source.Mapping}
			}
			if n.Kind == source.Mapping && n.Get(m.Set.Name) == nil && n.Get(m.Set.Namespace+"/"+m.Set.Name) == nil {
				at, text := d.Sources[0].Place, m.Process()
				n = n.With(source.Key{Name: r.known.runsKey(m.Set), Place: at}, placed(source.ParseManifest(source.NewText("", []byte(text)), text, r.Report), at))
			}
		}
	}
	return n
}

// placed moves a new value to a position, to which messages about it then point.
func placed(n *source.Node, at source.Place) *source.Node {
	n.Place = at
	for i := range n.Keys {
		n.Keys[i].Place = at
	}
	for _, value := range n.Values {
		placed(value, at)
	}
	return n
}
