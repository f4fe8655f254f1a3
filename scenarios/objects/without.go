package objects

import (
	"bytes"
	"slices"

	"statefulsim/controller/addon/kro/graph"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/operated"
	"statefulsim/scenarios/source"
)

// index numbers the identities of objects, so that each of many parts of the manifests costs a byte for an object that it leaves out.
type index struct {
	objects []indexed
	numbers map[string]int
	known   map[*source.Node]int
}

func (x *index) number(n *source.Node) int {
	number, is := x.known[n]
	if !is {
		id := identity(n)
		if number, is = x.numbers[id]; !is {
			number = len(x.numbers)
		}
		x.known[n], x.numbers[id] = number, number
	}
	return number
}

// indexed is a given object that matters, under the name that it has in a scenario.
type indexed struct {
	*source.Node
	file      string
	number    int
	consulted bool // what makes other objects may read it, so it is left out only after that
}

// Without returns the manifests without some of their objects, for scenarios whose warnings nobody reads. It parses nothing again. The
// objects of an operator's resource go together.
func (g *Given) Without(objects []lang.Manifest) *Given {
	if g.index == nil {
		g.index = g.indexed()
	}
	x := g.index
	left := make([]bool, len(x.numbers)+len(objects)) // what an operator makes may have no number yet
	for _, m := range objects {
		left[x.number(m.Source())] = true
	}
	rest := &Given{Files: g.Files, read: map[string]*reading{}, secrets: g.Secrets(), left: func(identity string) bool {
		number, is := x.numbers[identity]
		return is && number < len(left) && left[number]
	}}
	for _, f := range g.Files {
		rest.read[f.Name] = &reading{}
	}
	for _, o := range x.objects {
		if o.consulted || !left[o.number] {
			rest.read[o.file].objects = append(rest.read[o.file].objects, o.Node)
		}
	}
	return rest
}

func (g *Given) indexed() *index {
	x := &index{numbers: map[string]int{}, known: map[*source.Node]int{}}
	var all []*source.Node
	for i := range g.Files {
		for _, n := range g.objects(&Reader{}, &g.Files[i]) {
			if matters(n) {
				all, x.objects = append(all, n), append(x.objects, indexed{file: g.Files[i].Name})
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
		o := &x.objects[i]
		o.Node, o.number, o.consulted = n, x.number(n), templates || operators && n.TextAt("kind") == "ConfigMap"
	}
	last := map[int]*source.Node{}
	x.objects = slices.DeleteFunc(x.objects, func(o indexed) bool {
		was := last[o.number]
		last[o.number] = o.Node
		again := was != nil && bytes.Equal(was.AppendJSON(nil), o.AppendJSON(nil)) // applying an object twice changes nothing
		return again || operated.Recreates(o.Node, all)
	})
	return x
}

// wanted returns the objects that are not left out of given manifests.
func (r *Reader) wanted(objects []*source.Node) []*source.Node {
	g, is := r.FS.(*Given)
	if !is || g.left == nil || r.commanded {
		return objects
	}
	return slices.DeleteFunc(slices.Clone(objects), func(n *source.Node) bool { return g.left(identity(n)) })
}
