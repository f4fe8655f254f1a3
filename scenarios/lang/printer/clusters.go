package printer

import (
	"maps"
	"slices"
	"strings"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// clusters writes each cluster with all its objects and processes, so that the top level needs none.
func (p *page) clusters(s *lang.Scenario) {
	p.Line(0, "clusters:")
	for _, name := range s.ClusterNames() {
		in := s.In(name)
		p.Line(1, source.Scalar(name)+":")
		p.Line(2, "region: "+source.Scalar(in.Region()))
		p.nested(1, strings.TrimPrefix(Cluster(in.Cluster), "cluster:\n"))
		p.joining(in.Cluster)
		if all := effective(in); len(all) > 0 {
			p.Line(2, "manifests:")
			p.objects(3, all)
		}
		var runs page
		runs.processes(in.Runs)
		p.nested(2, runs.String())
	}
	source.List(&p.Printer, "clusterLinks", s.ClusterLinks, func(l lang.Link) string {
		pairs, usual := source.Pairs{"between: " + source.FlowList(l.Between[:])}, s.DefaultLink(l.Between[0], l.Between[1])
		lang.WriteOptions(&pairs, lang.LinkOptions, &l, &usual)
		return pairs.String()
	})
	p.files(s)
}

// joining writes how the placements of a hub see a cluster.
func (p *page) joining(c lang.Cluster) {
	if len(c.Labels) > 0 {
		var labels source.Pairs
		for _, key := range slices.Sorted(maps.Keys(c.Labels)) {
			labels.Add(source.Scalar(key), source.Scalar(c.Labels[key]))
		}
		p.Line(2, "labels: "+labels.String())
	}
	if c.Unjoined {
		p.Line(2, "joined: false")
	}
}

// nested writes lines further to the right.
func (p *page) nested(depth int, text string) {
	for line := range strings.Lines(text) {
		p.Line(depth, strings.TrimSuffix(line, "\n"))
	}
}
