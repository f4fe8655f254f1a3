// Package members tracks the members of the databases in a cluster: which of them run, and which accept writes.
package members

import (
	"cmp"
	"slices"
	"strings"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/record"
)

// Tracker has the running members of all databases of a cluster.
type Tracker struct {
	cluster *cluster.Cluster
	dirty   *variable.Set
	all     []*Tracker               // those of all clusters
	spans   map[store.Key][]*Tracker // the other clusters that have members of a set's database

	running []*cluster.Process
	states  []record.MemberState // of running, as of the last Refresh; frames share the list
	raft    []record.MemberState
	stale   bool
}

// Track returns a tracker for each of the clusters, in their order.
func Track(clusters []*cluster.Cluster, dirty *variable.Set) []*Tracker {
	all := make([]*Tracker, len(clusters))
	for i, c := range clusters {
		all[i] = &Tracker{cluster: c, dirty: dirty, all: all}
	}
	return all
}

// Running returns the running members, sorted by pod name and then by start. One that ends stays until Refresh.
func (t *Tracker) Running() []*cluster.Process { return t.running }

// States returns the states of the running members, as of the last Refresh.
func (t *Tracker) States() []record.MemberState { return t.states }

// RaftStates returns those of States that belong to Raft peers.
func (t *Tracker) RaftStates() []record.MemberState { return t.raft }

// Stale reports whether a member has changed since the last Refresh.
func (t *Tracker) Stale() bool { return t.stale }

// PeersChanged notes that a Raft peer of this cluster has another state.
func (t *Tracker) PeersChanged() { t.stale = true }

func (t *Tracker) add(p *cluster.Process) {
	at, _ := slices.BinarySearchFunc(t.running, p, func(a, b *cluster.Process) int {
		return cmp.Or(strings.Compare(a.Sandbox.Name(), b.Sandbox.Name()), cmp.Compare(a.Birth, b.Birth))
	})
	t.running, t.stale = slices.Insert(t.running, at, p), true
}

// Refresh reads the states of the members. It reports whether the invariants about their logs must be checked again.
func (t *Tracker) Refresh() (recheck bool) {
	t.running = slices.DeleteFunc(t.running, func(p *cluster.Process) bool {
		return !p.Program.(workload.Member).Running()
	})
	was, onlyRaft := t.states, true
	t.states, t.stale = make([]record.MemberState, len(t.running)), false
	for i, p := range t.running {
		t.states[i] = p.State()
		recheck = recheck || t.states[i].Digest != 0
		onlyRaft = onlyRaft && t.states[i].Kind == scenarios.Raft
	}
	t.raft = t.states
	if !onlyRaft {
		t.raft = nil
		for _, s := range t.states {
			if s.Kind == scenarios.Raft {
				t.raft = append(t.raft, s)
			}
		}
	}
	t.dirty.Add(variable.Members)
	if !record.SameStandings(was, t.states) {
		t.dirty.Add(variable.Sets)
		return true
	}
	return recheck
}
