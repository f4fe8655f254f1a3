package check

import (
	"slices"

	"statefulsim/scenarios"
	"statefulsim/sim/check/internal/coverage"
	"statefulsim/sim/view/inventory"
)

// inventory says what the drills cover of the manifests.
func (b *baseScenario) inventory() inventory.List {
	defer b.Remember()()
	read := &scenarios.Scenario{Objects: b.Objects, Others: b.Others, Derived: b.derived, Warnings: b.warnings}
	l := coverage.WithDatabases(inventory.OfScenario(read), &b.Manifests)
	var checked []inventory.Workload
	for i := range b.Sets {
		s := &b.Sets[i]
		checked = append(checked, inventory.WorkloadOf(s.StatefulSet, b.Objects))
		if why := b.Unseen(s); why != "" {
			checked[i].Unread = true
			set := inventory.Object{Kind: "StatefulSet", Namespace: s.Namespace, Name: s.Name}
			l = append(l, inventory.Entry{Reason: inventory.UnreadSettings, Object: set, Detail: why})
		}
		// Sentinels in a StatefulSet of their own take part in the model of the Redis that they watch.
		if !s.Stores() && b.Watching(s) == nil {
			l = append(l, inventory.OfPlainSet(b.Server(s), s.Said)...)
		}
	}
	return l.For(checked...)
}

// Inventory says what the drills cover of the manifests.
func (r *Reading) Inventory() inventory.List { return r.base.inventory() }

// unfinished lists the drills of which only some runs have a result.
func (b *Suite) unfinished(results []Result) (l inventory.List) {
	for i := range results {
		id := b.runs[i].drill.ID
		if results[i].Drill == "" && slices.ContainsFunc(results, func(r Result) bool { return r.Drill == id }) {
			l.Add(inventory.Entry{Reason: inventory.UnfinishedDrill, Name: id})
		}
	}
	return l
}

// unjudged is the clause with which a verdict names what it does not cover; "" if there is nothing.
func (c *Card) unjudged() string {
	least := inventory.Caveat
	if !c.survived {
		least = inventory.Open
	}
	// A refusal has a finding or a warning of its own.
	if names := c.Inventory.AtLeast(least).Without(inventory.Refused).Summary(); names != "" {
		return "not judged: " + names
	}
	return ""
}
