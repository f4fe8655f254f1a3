package schedule

import (
	"slices"
	"time"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// settledEverywhere is settled for a scenario with several clusters.
const settledEverywhere = "clusters.all(c, c." + settled + ")"

// wholeShare is how rare the faults of whole clusters and of links are: one in so many steps.
const wholeShare = 3

// addClusters gives the generator of a scenario with several clusters one generator for each cluster with pods, and one for whole clusters and links.
func (g *Generator) addClusters(faults []string) {
	var whole []string
	for _, name := range g.base.ClusterNames() {
		if own := clusterGenerator(g.base.In(name), g.settled, faults); own.canDraw() {
			g.clusters = append(g.clusters, own)
		}
		whole = append(whole, "cluster "+name)
	}
	kinds := slices.DeleteFunc(slices.Clone(g.kinds), func(k scenarios.ActionKind) bool {
		return !slices.Contains([]string{"crash", "partition", "hold", "degrade"}, k.Key)
	})
	if len(kinds) == 0 {
		return
	}
	g.whole = &Generator{base: g.base, settled: g.settled, kinds: kinds, targets: map[string][]string{"machines": whole, "places": append(slices.Clone(whole), "everything else")}}
	for i := range g.base.Clusters {
		region := scenarios.Target{Kind: lang.TargetRegion, Name: g.base.Clusters[i].Region}
		if text := "region " + region.Name; len(g.base.ClustersOf(region)) > 1 && !slices.Contains(g.whole.targets["machines"], text) {
			g.whole.targets["machines"] = append(g.whole.targets["machines"], text)
		}
	}
}

// hasTargets reports whether there is anything to draw faults for.
func (g *Generator) hasTargets() bool {
	return g.canDraw() || len(g.clusters) > 0 || g.whole != nil
}

// canDraw reports whether a cluster has pods, and one of the wanted faults is possible in it.
func (g *Generator) canDraw() bool {
	return len(g.targets["pods"]) > 0 && len(g.kinds)+len(g.choices) > 0
}

// anywhere draws a step. In a scenario with several clusters it first draws where the step is done.
func (g *Generator) anywhere(dice *drawer, taken bool) scenarios.Step {
	switch {
	case len(g.base.Clusters) < 2:
		return g.step(dice, taken)
	case g.whole != nil && (len(g.clusters) == 0 || dice.below("whole", wholeShare) == 0):
		return g.whole.wholeStep(dice)
	}
	in := g.clusters[dice.below("cluster", len(g.clusters))]
	step := in.step(dice, taken)
	if !lang.Global(step.Do) {
		step.In = in.base.Here
	}
	return step
}

// wholeStep draws a fault of a whole cluster or region, of a link, or of all links of a cluster.
func (g *Generator) wholeStep(dice *drawer) scenarios.Step {
	for {
		step := g.step(dice, false)
		sides := slices.DeleteFunc(lang.Targets(step.Do), func(t scenarios.Target) bool { return t.Kind == "" })
		if sides[0].NamesClusters() && (len(sides) == 1 || sides[0].Text != sides[1].Text) {
			step.For = max(step.For, dice.duration("whole for", time.Second, longestLast)) // long enough for some clients to fail over
			return step
		}
	}
}

// each returns the generators of the clusters that have pods, or g itself in a scenario with one cluster.
func (g *Generator) each() []*Generator {
	if len(g.base.Clusters) < 2 {
		return []*Generator{g}
	}
	return g.clusters
}

// in returns the generator of a cluster, or g for "".
func (g *Generator) in(cluster string) *Generator {
	if at := slices.IndexFunc(g.clusters, func(own *Generator) bool { return own.base.Here == cluster }); at >= 0 {
		return g.clusters[at]
	}
	return g
}

// inEachCluster changes the nodes, objects or processes of each cluster of a scenario.
func inEachCluster(s *scenarios.Scenario, change func(*scenarios.Scenario)) {
	for _, name := range s.ClusterNames() {
		*s = *s.In(name)
		change(s)
	}
	*s = *s.In("")
}
