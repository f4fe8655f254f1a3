package standby

import (
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/database/replicated"
	"statefulsim/sim/internal/world/failover"
	"statefulsim/sim/internal/world/members"
	"statefulsim/sim/trace"
)

// Sets has the StatefulSets of one cluster that follow another one, or that another one follows. Its methods accept any
// StatefulSet, and ignore those that it does not have.
type Sets struct {
	all       *Databases
	cluster   *cluster.Cluster
	members   *members.Tracker
	writers   *members.Writers
	failovers *failover.Tracker

	followed map[string]*side // by their keys in the scenario's runs
}

// sideOf returns a set as one of several of its database, or nil.
func (c *Sets) sideOf(set store.Key) *side {
	if c.followed == nil {
		return nil
	}
	return c.followed[c.cluster.Scenario.Runs.Key(set.Namespace, set.Name)]
}

// Empty reports whether the cluster has no such set.
func (c *Sets) Empty() bool { return c.followed == nil }

// Has reports whether a set is one of several of its database.
func (c *Sets) Has(set store.Key) bool { return c.sideOf(set) != nil }

// Replaced reports whether another set of the same database is in charge.
func (c *Sets) Replaced(set store.Key) bool { return c.sideOf(set).replaced() }

// DatabaseOf returns the set after which the database of a set is named.
func (c *Sets) DatabaseOf(set store.Key) (named store.Key, has bool) {
	if s := c.sideOf(set); s != nil {
		return s.db.named(set.Namespace), true
	}
	return store.Key{}, false
}

// Problem reports whether a set follows another one. If so, it returns what is wrong with the set, or "".
func (c *Sets) Problem(set store.Key) (problem string, follows bool) {
	if s := c.sideOf(set); s != nil && s.stance().Follows() {
		return s.lacks(), true
	}
	return "", false
}

// Demoted reports whether a primary stops taking writes because its set follows another now. That is no failover.
func (c *Sets) Demoted(p *cluster.Process) bool {
	i, is := p.Program.(*replicated.Instance)
	return is && !c.Empty() && i.Standing().Follows()
}

// AddSurvivors adds the values of each register of its databases to applied. It asks only the members that count.
func (c *Sets) AddSurvivors(counts func(*cluster.Process) bool, applied map[string][]string) {
	for _, s := range c.followed {
		s.db.survivors(counts, applied)
	}
}

// Describe adds to the fact of a set what its database knows of it.
func (c *Sets) Describe(set store.Key, fact *scenarios.SetFact) {
	s := c.sideOf(set)
	if s == nil {
		return
	}
	if stance := s.stance(); stance.Follows() {
		fact.Follows = stance.Source.String()
	}
	if head := s.head(); head != nil {
		fact.Diverged = head.Standing().Link == trace.ReasonDiverged
	}
	if lag := s.lag(); len(lag) > 0 {
		fact.Lag, fact.LagSeconds = int64(len(lag)), (s.in.cluster.Now() - lag[0].at).Seconds()
	}
	fact.LostWrites, fact.WritableSides = int64(len(s.db.inCharge.lacking())), int64(len(s.db.writable()))
}
