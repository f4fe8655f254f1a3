package parser

import (
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// readLinks reads the links between clusters.
func (r *reader) readLinks(n *source.Node) {
	for _, item := range r.List(n, "clusterLinks") {
		if !r.fits(item, &lang.LinkForm) {
			continue
		}
		if a, b := r.ends(r.Required(item, "a link", "between", "between: [east, west]")); a != "" && b != "" {
			link := r.scenario.DefaultLink(a, b)
			lang.ReadOptions(&r.Decoder, item, lang.LinkOptions, &link)
			r.scenario.ClusterLinks = append(r.scenario.ClusterLinks, link)
		}
	}
}

// ends reads the two clusters of a link. One of them is "" if they are wrong.
func (r *reader) ends(n *source.Node) (a, b string) {
	if n == nil {
		return "", ""
	}
	if n.Kind != source.Sequence || len(n.Values) != 2 {
		r.Wrong(n, "a link is between two clusters", "between: [east, west]")
		return "", ""
	}
	switch a, b = r.clusterNamed(n.Values[0]), r.clusterNamed(n.Values[1]); {
	case a == b && a != "":
		r.Wrong(n, "both ends of the link are the cluster "+a, "name two clusters; latencies has the times within one")
	case slices.ContainsFunc(r.scenario.ClusterLinks, func(l lang.Link) bool { return l.Joins(a, b) }):
		r.Wrong(n, "the link between "+a+" and "+b+" is listed twice", "remove one; a link applies to both directions")
	default:
		return a, b
	}
	return "", ""
}
