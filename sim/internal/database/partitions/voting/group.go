package voting

import (
	"slices"

	"statefulsim/sim/internal/database/partitions/quorum"
)

// groupID names a group. A part that is deleted and declared again is another group. The zero value is the meta group.
type groupID struct {
	part int
	born int // the entry of the meta group that has declared it
}

// number returns its number in the file. There are at most 1,000 parts.
func (id groupID) number() int { return id.born*1000 + id.part }

// value is a write, or a change of the map.
type value struct {
	Key, Value string  `json:",omitempty"`
	Change     *change `json:",omitempty"`
}

// group is a Raft group as one member knows it. A member without a copy has no log, but knows the leader from the heartbeats.
type group struct {
	*quorum.Group[value]
	id     groupID
	name   string
	wanted []string // where the map wants its copies; the first should lead
	native bool     // the copy is as old as the group

	term             uint64 // the latest that it has heard of
	leader           string
	epoch            uint64   // the term of the last leader that it knows of
	floor            uint64   // added to the epoch, so that reports about a deleted group of the same part are older
	copies, missing  []string // as that leader has reported them
	elapsed, timeout int      // in ticks
	leading          *leadership

	fetching bool
	fetched  int64 // the debt that it has last fetched
	watched  bool
	deleted  bool
}

// leadership is what only a leader knows.
type leadership struct {
	lagging map[string]int64 // the followers that are not in sync, each with the bytes that the part has taken in while it was away
	heirs   []string         // the members that it has asked to take over
	told    bool             // the trace has it
}

// raft is a message within a group.
type raft struct {
	id   groupID
	debt int64 // of its receiver
	quorum.Message[value]
}

// open loads a group. Only its leader ever gets Raft's ticks, since followers go by the heartbeats of the leader's member.
func (s *Server) open(id groupID, file *quorum.File[value]) *group {
	g := &group{id: id}
	c := quorum.Config[value]{
		ID: s.ID, Storage: file.Group(id.number()), ElectionTicks: ticksOf(s.lostAfter), Draw: s.Draw, Alive: s.present,
		Send: func(to string, m quorum.Message[value]) { s.send(to, raft{id, g.debtOf(to), m}) },
		Apply: func(index int, _ value) {
			if g == s.meta {
				s.learn(index)
			}
		},
		Changed: func() { s.raftChanged(g) },
		Woke:    func() { s.note(g) },
	}
	if id != (groupID{}) {
		c.LateCommit, c.Hushed, c.Bug = true, true, s.flaw.raft
	}
	g.Group = quorum.New(c)
	g.term, g.copies = g.Term(), g.voters()
	return g
}

func (g *group) voters() []string { return g.Members().Voters }

func (g *group) quorum() int { return len(g.voters())/2 + 1 }

// whole reports whether the copy has never lost its data, or has got it again. Any other may have forgotten what it had acknowledged.
func (g *group) whole() bool { return g.native || g.Last() > 0 }

func (g *group) debtOf(name string) int64 {
	if g.leading == nil {
		return 0
	}
	return g.leading.lagging[name]
}

// step handles a message within a group.
func (s *Server) step(from string, m raft) {
	g := s.known(m.id)
	if g == nil || s.off != nil || (m.Kind == quorum.AskPreVote || m.Kind == quorum.AskVote) && !s.mayVote(g) {
		return
	}
	if m.Kind == quorum.Append && m.Term >= g.Term() {
		s.fetch(g, m.debt)
	}
	whole, commit := g.whole(), g.Commit()
	g.Receive(from, m.Message)
	if m.Kind == quorum.Appended && m.Term == g.Term() && g.leading != nil {
		s.answered(g, from)
	}
	if s.syncLater(); g.whole() != whole || g == s.meta && g.Commit() != commit {
		s.changed()
	}
}

func count(names []string, is func(string) bool) (n int) {
	for _, name := range names {
		if is(name) {
			n++
		}
	}
	return n
}

// without returns a new list.
func without(names []string, these ...string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(these, name) })
}

func sameNames(a, b []string) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(name string) bool { return !slices.Contains(b, name) })
}
