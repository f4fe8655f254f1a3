package objects

import (
	"fmt"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// tally counts objects that have no effect, by kind, in the order in which the kinds occur.
type tally struct {
	kinds []string
	of    map[string]*counted
}

type counted struct {
	first *source.Node // the position of the first one's kind
	n     int
	why   string // "": the kind is not simulated
}

func (t *tally) add(n *source.Node, why string) {
	kind := n.TextAt("kind")
	if t.of == nil {
		t.of = map[string]*counted{}
	}
	if t.of[kind+why] == nil {
		t.kinds = append(t.kinds, kind+why)
		t.of[kind+why] = &counted{first: n.Get("kind"), why: why}
	}
	t.of[kind+why].n++
}

// warnings returns one warning per kind.
func (t *tally) warnings() (all []source.Problem) {
	for _, name := range t.kinds {
		c := t.of[name]
		kind := words.Printable(c.first.Text)
		what, cure := "the kind "+kind+" is not simulated: the object has no effect", ""
		if c.n > 1 {
			what = fmt.Sprintf("the kind %s is not simulated: %d objects have no effect", kind, c.n)
		}
		if kind == "NetworkPolicy" {
			what = "this NetworkPolicy is of a network plugin, and is not simulated: only those of networking.k8s.io are"
		}
		if c.why != "" {
			what = fmt.Sprintf("%s of kind %s ignored: %s", words.Count(c.n, "object"), kind, c.why)
		}
		if kind == "Node" {
			cure = "define nodes in the scenario: cluster: {nodes: …}"
		}
		p := c.first.Problem(what, cure)
		p.Excerpt = ""
		all = append(all, p)
	}
	return all
}

// warnOnce adds a warning that many objects may have: the first one stands for all.
func (r *Reader) warnOnce(p source.Problem) {
	if slices.ContainsFunc(r.Warnings, func(w source.Problem) bool { return w.What == p.What }) {
		if r.alike == nil {
			r.alike = map[string]int{}
		}
		r.alike[p.What]++
		return
	}
	r.Warnings = append(r.Warnings, p)
}

// countAlike says in such a warning how many others there are.
func (r *Reader) countAlike() {
	for i := range r.Warnings {
		w := &r.Warnings[i]
		if n := r.alike[w.What]; n > 0 {
			delete(r.alike, w.What)
			w.What += fmt.Sprintf(" (and so for %s)", words.Count(n, "other object"))
		}
	}
}
