package world

import (
	"cmp"
	"slices"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/database/raftdb"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// members has the running members of all databases of a cluster.
type members struct {
	live    []*cluster.Process // sorted by pod name, then by start
	states  []MemberState      // of those, as of the last look; frames share it
	raft    []MemberState      // those of them that run raft
	changed bool               // since the last look
}

func (m *members) add(p *cluster.Process) {
	at, _ := slices.BinarySearchFunc(m.live, p, func(a, b *cluster.Process) int {
		return cmp.Or(strings.Compare(a.Sandbox.Name(), b.Sandbox.Name()), cmp.Compare(a.Birth, b.Birth))
	})
	m.live, m.changed = slices.Insert(m.live, at, p), true
}

// lookAtMembers takes the states of the members.
func (c *watched) lookAtMembers() {
	m := &c.members
	m.live = slices.DeleteFunc(m.live, func(p *cluster.Process) bool { return !p.Program.(workload.Member).Running() })
	was := m.states
	m.states, m.changed = make([]MemberState, len(m.live)), false
	for i, p := range m.live {
		m.states[i] = p.State()
		c.peers = c.peers || m.states[i].Digest != 0
	}
	other := func(s MemberState) bool { return s.Kind != scenarios.Raft }
	if m.raft = m.states; slices.ContainsFunc(m.states, other) {
		m.raft = nil
		for _, s := range m.states {
			if !other(s) {
				m.raft = append(m.raft, s)
			}
		}
	}
	c.touch(memberships)
	if !record.SameStandings(was, m.states) {
		c.touch(sets)
		c.peers = true
	}
}

// peerFacts returns the members whose kind promises one log, as the invariants see them.
func (c *watched) peerFacts() []invariants.Peer {
	all := make([]invariants.Peer, 0, len(c.members.live))
	for i, p := range c.members.live {
		in, s := p.Sandbox, &c.members.states[i]
		peer := invariants.Peer{Started: p.Started, State: s.Role, Term: s.Term, LastIndex: s.LastIndex, Commit: s.Commit, Applied: s.Applied, Digest: s.Digest}
		switch raft, is := p.Program.(*raftdb.Peer); {
		case is:
			peer.Log = raft.Chain()
		case !in.OneLog:
			continue
		case s.Leads:
			peer.State = "Leader"
		default:
			peer.State = "Follower"
		}
		peer.Set, peer.Pod = in.Set.Namespace+"/"+in.Database().Name, in.Pod.Namespace+"/"+in.Pod.Name
		all = append(all, peer)
	}
	return all
}

// ownerFacts returns the members whose shards are ranges of keys, as the invariants see them.
func (c *watched) ownerFacts() (all []invariants.RangeOwner) {
	for _, p := range c.members.live {
		if owner, is := p.Program.(workload.RangeOwner); is {
			set := c.databaseOf(p.Sandbox.Set)
			o := invariants.RangeOwner{Database: DisplayName(set.Namespace, set.Name), Pod: p.Sandbox.Name()}
			o.Keys, o.Mapped, o.Served = owner.Ranges()
			all = append(all, o)
		}
	}
	return all
}
