package objects

import (
	"slices"

	"statefulsim/controller/kro/graph"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/operated"
	"statefulsim/scenarios/source"
)

// indexed is a given object that matters, under the name that it has in a scenario.
type indexed struct {
	*source.Node
	file, identity string
	consulted      bool // what makes other objects may read it, so it is left out only after that
}

// Without returns the manifests without some of their objects, for scenarios whose warnings nobody reads. It parses nothing again. The
// objects of an operator's resource go together.
func (g *Given) Without(objects []lang.Manifest) *Given {
	rest := &Given{Files: g.Files, read: map[string]*reading{}, secrets: g.Secrets(), left: make(map[string]bool, len(objects))}
	for _, m := range objects {
		rest.left[identity(m.Source())] = true
	}
	for _, f := range g.Files {
		rest.read[f.Name] = &reading{}
	}
	if g.index == nil {
		g.index = g.indexed()
	}
	for _, o := range g.index {
		if o.consulted || !rest.left[o.identity] {
			rest.read[o.file].objects = append(rest.read[o.file].objects, o.Node)
		}
	}
	return rest
}

func (g *Given) indexed() (index []indexed) {
	var all []*source.Node
	for i := range g.Files {
		for _, n := range g.objects(&Reader{}, &g.Files[i]) {
			if matters(n) {
				all, index = append(all, n), append(index, indexed{file: g.Files[i].Name})
			}
		}
	}
	templates := slices.ContainsFunc(all, func(n *source.Node) bool {
		return n.TextAt("kind") == graph.Kind || group(n.TextAt("apiVersion")) == graph.ShippedGroup || toolOf(n) != ""
	})
	operators := slices.ContainsFunc(all, operated.Knows)
	if !templates {
		all = (&Reader{}).renameNamesakes(all) // a set keeps its name when its namesake is left out
	}
	for i, n := range all {
		o := &index[i]
		o.Node, o.identity, o.consulted = n, identity(n), templates || operators && n.TextAt("kind") == "ConfigMap"
	}
	return slices.DeleteFunc(index, func(o indexed) bool { return operated.Recreates(o.Node, all) })
}

// wanted returns the objects that are not left out of given manifests.
func (r *Reader) wanted(objects []*source.Node) []*source.Node {
	g, is := r.FS.(*Given)
	if !is || g.left == nil || r.commanded {
		return objects
	}
	return slices.DeleteFunc(slices.Clone(objects), func(n *source.Node) bool { return g.left[identity(n)] })
}
