package etcd

import (
	"slices"
	"time"

	"statefulsim/sim/internal/workload"
)

// tick comes once in each heartbeat interval.
func (s *Server) tick() {
	s.elapsed++
	switch {
	case s.role == leader:
		s.lead()
	case s.elapsed >= s.timeout && s.members.has(s.hard.ID) && s.applied == s.hard.Commit:
		s.miss()
		s.campaign(s.preVote, false)
	}
	s.publish()
	s.flush()
}

// become takes a role in which it has no leader (raft.go:reset).
func (s *Server) become(role string, term uint64) {
	if term != s.hard.Term {
		s.hard.Term, s.hard.Vote = term, 0
	}
	s.role, s.leader, s.leading, s.elapsed = role, seat{}, nil, 0
	s.timeout = s.electionTicks + s.Draw("electionTimeout", s.electionTicks)
}

// follow is called for each message of the leader.
func (s *Server) follow(from seat) {
	if s.role != follower {
		s.become(follower, s.hard.Term)
	}
	if s.elapsed = 0; s.leader != from {
		s.missing = nil
		s.found(from)
	}
}

// found is called when it has a new leader, which may be itself.
func (s *Server) found(leader seat) {
	s.leader, s.trouble = leader, noLeader
	s.resume()
}

// miss notes who is silent when an election is due.
func (s *Server) miss() {
	if s.leader.ID != 0 {
		s.missing = []string{s.leader.Name}
		clear(s.heard)
	} else {
		s.rollCall()
	}
	s.trouble = s.leaderless()
}

// campaign asks for votes, or first whether it would get them (raft.go:campaign).
func (s *Server) campaign(pre, transfer bool) {
	term := s.hard.Term + 1
	if pre {
		s.role, s.leader, s.elapsed = preCandidate, seat{}, 0
	} else {
		s.become(candidate, term)
		s.hard.Vote = s.hard.ID
	}
	for _, to := range s.members.others(s.hard.ID) {
		s.send(to, &requestVote{header{Term: term}, end(s.entries), pre, transfer})
	}
	s.votes, s.backers = map[uint64]bool{}, nil
	s.count(s.self(), &vote{Pre: pre, Granted: true})
}

// consider gives one vote in a term, to a candidate whose log is not behind its own.
func (s *Server) consider(from seat, m *requestVote) {
	free := m.Term > s.hard.Term || m.Term == s.hard.Term && (s.hard.Vote == from.ID || s.hard.Vote == 0 && s.leader.ID == 0)
	if !free || m.Last.compare(end(s.entries)) < 0 && s.Bug != bugVote {
		s.send(from, &vote{Pre: m.Pre})
		return
	}
	if !m.Pre {
		s.hard.Vote, s.elapsed = from.ID, 0
	}
	s.send(from, &vote{header{Term: m.Term}, m.Pre, true})
}

func (s *Server) count(from seat, m *vote) {
	if m.Pre && s.role != preCandidate || !m.Pre && s.role != candidate || !m.Granted {
		return
	}
	if !s.votes[from.ID] {
		s.backers = append(s.backers, from.Name)
	}
	s.votes[from.ID] = true
	switch {
	case !s.members.majority(func(m seat) bool { return s.votes[m.ID] }):
	case m.Pre:
		s.campaign(false, false)
	default:
		s.win()
	}
}

// hear notes a sign of life of a member.
func (s *Server) hear(name string) {
	if s.heard[name] = true; slices.Contains(s.missing, name) {
		s.missing = slices.DeleteFunc(slices.Clone(s.missing), func(other string) bool { return other == name })
		s.back[name] = s.Host.Now()
	}
}

// rollCall finds the members that have been silent since the last one.
func (s *Server) rollCall() {
	s.missing = nil
	for _, m := range s.members.others(s.hard.ID) {
		if !s.heard[m.Name] {
			s.missing = append(s.missing, m.Name)
		}
	}
	clear(s.heard)
}

// Closed tells the leader which members are down. Raft itself takes no notice: followers wait for their timeout.
func (s *Server) Closed(peer string) {
	if s.role == leader && s.members.named(peer).ID != 0 && !slices.Contains(s.missing, peer) {
		s.missing = append(slices.Clip(s.missing), peer)
	}
}

// Campaign implements workload.Voter.
func (s *Server) Campaign() workload.Campaign {
	c := workload.Campaign{Stored: uint64(len(s.kept()))}
	switch s.role {
	case follower:
		c.Silent, c.Timeout = time.Duration(s.elapsed)*s.heartbeat, time.Duration(s.timeout)*s.heartbeat
	case preCandidate, candidate, leader:
		c.PreVote, c.Votes = s.role == preCandidate, s.backers
	}
	return c
}

// TermAt implements workload.Voter.
func (s *Server) TermAt(index uint64) uint64 {
	if index == 0 || index > uint64(len(s.entries)) {
		return 0
	}
	return s.entries[index-1].Term
}
