package world

import (
	"slices"

	"statefulsim/controller/slim"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/loaded"
	"statefulsim/sim/internal/world/setup"
	"statefulsim/sim/record"
	"statefulsim/sim/whatif/workloads"
)

// SetUp fills the empty clusters: first the nodes, then the clients, the manifests and the steps.
func (w *World) SetUp() {
	for _, c := range w.clusters {
		c.Because(0, "cluster", func() {
			if c.Scenario.From != nil {
				c.load()
			} else {
				setup.AddNodes(c.Cluster)
			}
		})
		setup.StartKubelets(c.Cluster)
	}
	for _, spec := range w.scenario.Clients {
		w.clients.Add(w.in(spec.In).Cluster, spec)
	}
	for _, c := range w.clusters {
		setup.ApplyManifests(c.Cluster)
	}
	w.schedule.Add(w.scenario.Steps)
}

// load makes the real cluster of the scenario this cluster's state.
func (c *watched) load() {
	if slim.Build {
		panic(slim.Leave())
	}
	d := c.Scenario.From
	found := loaded.Of(d)
	created := make([]store.Change, 0, found.View.Size())
	for _, kind := range store.Kinds() {
		for change := range found.View.Listed(kind) {
			created = append(created, change)
			c.facts.Changed(change)
		}
	}
	c.invariants.Adopt(found.View, created)
	a := &record.Agreement{Objects: found.Objects, Differences: c.Load(found), Unsimulated: found.Unsimulated}
	if ours := c.Scenario.Kubernetes.Number(); d.Version != "" && d.Version != ours {
		a.Unsimulated = append(slices.Clip(a.Unsimulated), record.Unsimulated{
			Kind: record.OtherVersion, Name: d.Version, Instead: ours,
		})
	}
	a.Unsimulated = slices.Concat(a.Unsimulated, c.Unformed, workloads.PlainClusters(c.Scenario, c.Unformed))
	c.world.rec.Agreement = a
	for _, m := range c.Machines {
		if m.Down != nil { // healing the fault of this name boots it
			target := scenarios.Target{Kind: scenarios.TargetNode, Name: m.Place.Node, Text: "node " + m.Place.Node}
			c.world.schedule.AddFault(m.Down.Step, scenarios.Crash{Target: target}, m.Restore)
		}
	}
	c.refreshMembers()
	c.addFrame()
}
