package parser

import (
	"cmp"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// cluster checks the name of a cluster.
func (r *reader) cluster(name string) (problem string, cure words.Cure) {
	if len(r.scenario.Clusters) == 0 {
		return "no cluster is named " + words.Quoted(name), "name the clusters of the scenario: clusters: {east: {}, west: {}}"
	}
	return missing("cluster", name, r.scenario.ClusterNames())
}

// clusterNamed reads the name of a cluster. It returns "" if n is nil or wrong.
func (r *reader) clusterNamed(n *source.Node) string {
	if n == nil {
		return ""
	}
	name := r.Text(n)
	if problem, cure := r.cluster(name); problem != "" {
		r.Wrong(n, problem, cure)
		return ""
	}
	return name
}

// wholeClusters checks the clusters and regions that a target names.
func (r *reader) wholeClusters(t lang.Target) (problem string, cure words.Cure) {
	switch t.Kind {
	case lang.TargetCluster:
		return r.cluster(t.Name)
	case lang.TargetRegion:
		var regions []string
		for i := range r.scenario.Clusters {
			regions = append(regions, r.scenario.Clusters[i].Region)
		}
		return missing("region", t.Name, slices.Compact(slices.Sorted(slices.Values(regions))))
	}
	for _, of := range t.Among {
		if problem, cure = r.wholeClusters(of); problem != "" {
			break
		}
	}
	return problem, cure
}

// fact is names.fact for conditions that can read other clusters. For cluster.west.set.mysql, of is "west/set".
func (r *reader) fact(of, name string) (problem string, cure words.Cure) {
	switch cluster, kind, within := strings.Cut(of, "/"); {
	case within && r.sites[cluster] != nil:
		defer r.enter(cluster)()
		return r.known.fact(kind, name)
	case of == "cluster":
		return r.cluster(name)
	case of == "link":
		var known []string
		for _, l := range r.scenario.AllLinks() {
			known = append(known, l.Name())
		}
		return missing("link", name, known)
	}
	return r.known.fact(of, name)
}

// factsAt is fact for the condition at n, where it also warns of ambiguous names.
func (r *reader) factsAt(n *source.Node) condition.Names {
	return func(of, name string) (string, words.Cure) {
		problem, cure := r.fact(of, name)
		if cluster, kind, within := strings.Cut(of, "/"); within && r.sites[cluster] != nil {
			defer r.enter(cluster)()
			of = kind
		}
		if kind := factKinds[of]; kind != "" && problem == "" {
			r.warnIfAmbiguous(n, kind, name, meansFirst)
		}
		return problem, cure
	}
}

// stepIn reads a step without nested steps, with the names of its cluster.
func (r *reader) stepIn(p *stepPlan, from moment) {
	s := lang.Step{In: p.in, Do: lang.Kubectl{Line: p.n.TextAt("kubectl")}}
	if c := from.when; c != nil && c.Local() && c.Cluster != r.scenario.ClusterOr(p.in) {
		r.Wrong(p.n, "the step is in the cluster "+r.scenario.ClusterOr(p.in)+", but begins with a condition about "+c.Cluster,
			"say which cluster the condition reads, as in cluster."+c.Cluster+".set.NAME")
	}
	r.inside(s.Cluster(), func() { r.plain(p, from) })
}

// context checks the cluster of a command.
func (r *reader) context(n *source.Node, k lang.Kubectl) bool {
	problem, cure := r.cluster(k.Context())
	if k.Context() == "" || problem == "" || r.scenario.Copies(k.Context()) {
		return true
	}
	if own := r.scenario.CommandContext(); own != "" {
		problem = "the command is for the context " + words.Quoted(k.Context()) + ", but the cluster was read from " + words.Quoted(own)
		cure = "leave out --context, or read the other cluster"
	}
	r.Wrong(n, problem, cure)
	return false
}

// fallback checks the cluster to which a client fails over.
func (r *reader) fallback(n *source.Node, c *lang.Client) {
	v := n.Get("fallback")
	switch {
	case v == nil && c.FallbackAfter > 0:
		r.Wrong(n.Get("fallbackAfter"), "fallbackAfter needs fallback", "add fallback: CLUSTER")
	case r.clusterNamed(v) == "":
	case c.Fallback == r.scenario.Here:
		r.Wrong(v, "the client uses the cluster "+c.Fallback+" already", "name another cluster")
	default:
		r.servedIn(v, c, c.Fallback)
	}
}

// movable checks that a client finds its Service in the cluster to which a step moves it.
func (r *reader) movable(n *source.Node, a lang.MoveClient) {
	if at := slices.IndexFunc(r.scenario.Clients, func(c lang.Client) bool { return c.Name == a.Client }); at >= 0 {
		r.servedIn(cmp.Or(n.Get("to"), n), &r.scenario.Clients[at], a.To)
	}
}

func (r *reader) servedIn(n *source.Node, c *lang.Client, cluster string) {
	r.inside(cluster, func() {
		if problem, cure := r.served(c); problem != "" {
			r.Wrong(n, problem, cure)
		}
	})
}
