// Package site puts a cluster together with its trackers, and answers the questions that need several of them. Faults,
// facts and judges see a cluster as a Site.
package site

import (
	"slices"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/internal/world/client"
	"statefulsim/sim/internal/world/failover"
	"statefulsim/sim/internal/world/members"
	"statefulsim/sim/internal/world/recorder"
	"statefulsim/sim/internal/world/standby"
	"statefulsim/sim/record"
)

// Site is a cluster with the trackers that follow its databases.
type Site struct {
	*cluster.Cluster
	Membership *members.Tracker
	Writers    *members.Writers
	Failovers  *failover.Tracker
	Standbys   *standby.Sets
	Processes  *recorder.Processes
}

// DatabaseOf returns the set after which the database of a set is named.
func (s *Site) DatabaseOf(set store.Key) store.Key {
	if named, has := s.Standbys.DatabaseOf(set); has {
		return named
	}
	return s.Membership.WholeOf(set).Set
}

// Survey returns the parts of the database of a set.
func (s *Site) Survey(set store.Key) []record.PartHealth {
	var running, ended []record.MemberState
	seen := map[string]bool{}
	for _, p := range slices.Backward(s.Membership.Ever()) {
		if s.DatabaseOf(p.Sandbox.Set) != s.DatabaseOf(set) {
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

// Survivors returns the values written to the registers of all sets, oldest first, as the kind of each adds them up. It
// asks only members that count: with Kept, those of which only the volume is left do too.
func (s *Site) Survivors(counts func(*cluster.Process) bool) map[string][]string {
	counted := map[store.Key][]workload.Member{}
	for _, p := range s.Membership.Ever() {
		if counts(p) && !s.Standbys.Has(p.Sandbox.Set) && !p.Sandbox.Runs.Watches() {
			set := s.DatabaseOf(p.Sandbox.Set)
			counted[set] = append(counted[set], p.Program.(workload.Member))
		}
	}
	applied := map[string][]string{}
	for set, members := range counted {
		var primary workload.Member
		if p := s.Failovers.PrimaryOf(set); p != nil && counts(p) {
			primary = p.Program.(workload.Member)
		}
		for key, values := range members[0].Survivors(members, primary) {
			applied[client.RegisterName(set, key)] = values
		}
	}
	s.Standbys.AddSurvivors(counts, applied)
	return applied
}

// HasMachineDown reports whether a machine that still exists is down.
func (s *Site) HasMachineDown() bool {
	return slices.ContainsFunc(s.Machines, func(m *cluster.Machine) bool { return m.Down != nil && !m.Gone })
}
