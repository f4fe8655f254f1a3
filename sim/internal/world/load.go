package world

import (
	"slices"

	"statefulsim/controller/slim"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/loaded"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// load makes the real cluster of the scenario this cluster's state. The invariants learn of its objects, but do not judge how they came about.
func (c *watched) load() {
	if slim.Build {
		panic(slim.Leave())
	}
	d := c.Scenario.From
	found := loaded.Of(d)
	past := invariants.Step{Before: c.step.Before, After: found.View, Changes: make([]store.Change, 0, found.View.Size())}
	for _, kind := range store.Kinds() {
		for change := range found.View.Listed(kind) {
			past.Changes = append(past.Changes, change)
			c.facts.changed(change)
		}
	}
	for _, i := range c.invariants {
		i.judge(&past)
	}
	c.step.Before = found.View
	a := &record.Agreement{Objects: found.Objects, Differences: c.Load(found), Unsimulated: found.Unsimulated}
	if ours := c.Scenario.Kubernetes.Number(); d.Version != "" && d.Version != ours {
		a.Unsimulated = append(slices.Clip(a.Unsimulated), record.Unsimulated{Kind: record.OtherVersion, Name: d.Version, Instead: ours})
	}
	a.Unsimulated = append(slices.Clip(a.Unsimulated), c.Unformed...)
	c.world.rec.Agreement = a
	for _, m := range c.Machines {
		if m.Down != nil { // healing the fault of this name boots it
			target := scenarios.Target{Kind: scenarios.TargetNode, Name: m.Place.Node, Text: "node " + m.Place.Node}
			c.world.faults = append(c.world.faults, fault{m.Down.Step, scenarios.Crash{Target: target}, m.Restore})
		}
	}
	c.lookAtMembers()
	c.frame()
}
