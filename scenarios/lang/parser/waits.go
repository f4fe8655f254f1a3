package parser

import (
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// waits reads what the containers of a set wait for. A container that waits for nothing has an empty Wait.
func (r *reader) waits(n *source.Node, set string) map[string]lang.Wait {
	if n == nil {
		return nil
	}
	if n.Kind != source.Mapping {
		r.Wrong(n, "waits must be a mapping, not "+string(n.Kind), "waits: {wait-for-db: mysql:3306}")
		return nil
	}
	var known []string
	if s := r.known.setNamed(set); s != nil {
		known = withInits(&s.Spec.Template)
	}
	all := make(map[string]lang.Wait, len(n.Keys))
	for i, k := range n.Keys {
		if problem, cure := r.known.absent("container of "+set, k.Name, known); problem != "" {
			r.WrongKey(k, problem, cure)
			continue
		}
		addresses := []*source.Node{n.Values[i]}
		if n.Values[i].Kind == source.Sequence {
			addresses = n.Values[i].Values
		}
		var w lang.Wait
		for _, each := range addresses {
			a, err := lang.ParseAddress(r.Text(each))
			if err != nil {
				r.Wrong(each, words.Quoted(each.Text)+" "+err.Error(), "use mysql:3306, or mysql-0.mysql without a port")
			}
			w.For = append(w.For, a)
		}
		all[k.Name] = w
	}
	return all
}
