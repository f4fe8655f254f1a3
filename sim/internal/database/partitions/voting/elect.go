package voting

import (
	"slices"
	"time"
)

// raftChanged brings what it reports of a group in line with Raft.
func (s *Server) raftChanged(g *group) {
	switch leader := g.Leader(); {
	case leader == s.ID && s.off != nil: // its election had begun before
		g.StepDown()
	case leader != "" && g.Term() >= g.term, g.Term() > g.term:
		s.follow(g, g.Term(), leader)
	case leader == s.ID: // it has won a term that is over
		g.StepDown()
	case g.leading != nil:
		s.follow(g, g.term, "")
	}
	s.changed()
}

// follow notes the leader of a group, which may be itself, or that there is none.
func (s *Server) follow(g *group, term uint64, leader string) {
	if term == g.term && leader == g.leader {
		return
	}
	g.term, g.leader, g.leading = term, leader, nil
	if leader == s.ID {
		g.leading = &leadership{lagging: map[string]int64{}}
		for _, name := range without(slices.Concat(g.missing, g.Members().Learners), s.ID) {
			g.leading.lagging[name] = 0
		}
	} else {
		g.StepDown()
	}
	if leader == "" {
		s.arm(g, s.retries)
	} else {
		g.epoch = term
		s.arm(g, s.suspects)
	}
	s.changed()
}

// orphan notes that the leader of a group no longer leads it. Unless the software reacts to that, the timer runs on.
func (s *Server) orphan(g *group) {
	was := g.leader
	g.elapsed, g.leader = s.peer(was).silent, ""
	g.Suspect(was)
	if s.watch(g); s.hangsUp {
		s.arm(g, s.retries)
	}
	s.changed()
}

func (s *Server) arm(g *group, w window) {
	if g.term == 0 && (g == s.meta || g.wanted[0] == s.ID) { // a new group campaigns early
		w = window{tick, 2 * tick}
	}
	g.elapsed, g.timeout = 0, ticksOf(w.least+tick/2+time.Duration(s.Draw("election", int((w.most-w.least)/time.Millisecond)))*time.Millisecond)
	s.watch(g)
}

// awaken starts the timer of a group. An only copy need not wait for it, nor the first copy of a new part.
func (s *Server) awaken(g *group) {
	if g.leader != "" {
		return
	}
	if s.arm(g, s.retries); len(g.voters()) == 1 || g != s.meta && g.term == 0 && g.wanted[0] == s.ID {
		s.campaign(g)
	}
}

// missLeader counts a tick of a follower, and reports whether its timer runs.
func (s *Server) missLeader(g *group) bool {
	if g.elapsed++; g.leader != "" {
		if g.elapsed = s.peer(g.leader).silent; g.elapsed < s.overdue() {
			return false
		}
		g.Suspect(g.leader) // it would vote for another from now on
	}
	if g.elapsed >= g.timeout {
		s.follow(g, g.term, "")
		if s.arm(g, s.retries); g.Members().Majority(s.present) { // otherwise nobody would answer
			s.campaign(g)
		}
	}
	return true
}

func (s *Server) campaign(g *group) {
	if s.off == nil && !g.fetching && !g.deleted && (!s.leaves(s.ID) || len(g.voters()) == 1) && (g.whole() || s.mayVote(g) && s.wholeCopies(g) == 0) {
		g.Campaign()
	}
}

// mayVote reports whether a copy has a vote. One that has lost its data has none, except in NATS if all copies are there and too few are
// whole (after nats-io/nats-server: server/raft.go, runAsCandidate). A classic queue comes back empty, too.
func (s *Server) mayVote(g *group) bool {
	return g.whole() || (s.votesEmpty || s.classic && g != s.meta) && count(g.voters(), s.present) == len(g.voters()) && s.wholeCopies(g) < g.quorum()
}

// wholeCopies counts those of the other voters.
func (s *Server) wholeCopies(g *group) int {
	return count(g.voters(), func(name string) bool { return name != s.ID && !slices.Contains(s.peer(name).said.blanks, g.id) })
}
