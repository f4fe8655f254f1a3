package world

import (
	"slices"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/record"
)

// databaseOf returns the set after which the database of a set is named.
func (c *watched) databaseOf(set store.Key) store.Key {
	if s := c.sideOf(set); s != nil {
		return s.db.named(set.Namespace)
	}
	return c.wholeOf(set).Set
}

// wholeOf returns all the data of a set and of those that it is joined with, as one part.
func (c *watched) wholeOf(set store.Key) workload.Part {
	set.Name = c.Scenario.DatabaseOf(set.Namespace, set.Name)
	return workload.Part{Set: set}
}

// joinedWith returns the sets that joins ties to a set, that itself first. They need not exist.
func (c *watched) joinedWith(set store.Key) []store.Key {
	all := []store.Key{set}
	for _, name := range c.Scenario.Runs.SetsIn(set.Namespace) {
		if other := (store.Key{Kind: set.Kind, Namespace: set.Namespace, Name: name}); other != set && c.wholeOf(other) == c.wholeOf(set) {
			all = append(all, other)
		}
	}
	return all
}

// peersOf returns the running members of a set, and those of joined sets that are their equals. The sets of a database in parts have roles
// of their own, and so do Sentinels.
func (c *watched) peersOf(set store.Key) (all []*cluster.Process) {
	own := c.Scenario.Runs.In(set.Namespace, set.Name)
	for _, other := range c.joinedWith(set) {
		if other == set || !own.Is().Divides && c.Scenario.Runs.In(other.Namespace, other.Name).Watches() == own.Watches() {
			all = append(all, c.MembersOf(other)...)
		}
	}
	return all
}

// survey returns the parts of the database of a set.
func (c *watched) survey(set store.Key) []record.PartHealth {
	var running, ended []MemberState
	seen := map[string]bool{}
	for _, p := range slices.Backward(c.allMembers()) {
		if c.databaseOf(p.Sandbox.Set) != c.databaseOf(set) {
			continue
		}
		if state := p.State(); p.Program.(workload.Member).Running() {
			running = append(running, state)
		} else if !seen[state.Pod] && len(state.Parts) > 0 {
			seen[state.Pod], ended = true, append(ended, state)
		}
	}
	return record.Survey(running, ended)
}

// countParts adds to the facts of a set how the parts of its database are.
func (c *watched) countParts(set store.Key, fact *scenarios.SetFact) {
	if !c.Scenario.Runs.In(set.Namespace, set.Name).Is().Divides {
		return
	}
	for _, part := range c.survey(set) {
		fact.Parts++
		for health, count := range map[record.Health]*int64{record.Degraded: &fact.DegradedParts, record.Unwritable: &fact.UnwritableParts, record.Offline: &fact.OfflineParts} {
			if part.Health >= health {
				*count++
			}
		}
	}
}

// partsLack returns the problem of a set whose database has a part that takes no writes, or "".
func (c *watched) partsLack(set store.Key) string {
	for _, part := range c.survey(set) {
		if part.Health >= record.Unwritable {
			return "has a part that is " + part.Health.String() + ": " + part.Name
		}
	}
	return ""
}
