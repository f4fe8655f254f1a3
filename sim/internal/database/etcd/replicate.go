package etcd

import (
	"slices"
)

// leadership is what only a leader knows.
type leadership struct {
	followers map[uint64]*progress
	first     int // the index of its first entry
	changing  int // the index of the last entry that may change the members
	heir      seat
	round     int // of heartbeats that confirm reads
	reads     []read
}

// progress is how far a follower is.
type progress struct{ sent, match, told, round int }

// read is a linearizable read that waits until a majority has confirmed the leader.
type read struct {
	from  string
	ref   uint64
	round int
}

func (s *Server) win() {
	s.role, s.elapsed = leader, 0
	s.leading = &leadership{followers: map[uint64]*progress{}, first: len(s.entries) + 1, changing: len(s.entries)}
	s.extend(entry{})
	s.found(s.self())
}

func (s *Server) progress(of seat) *progress {
	p := s.leading.followers[of.ID]
	if p == nil {
		p = &progress{sent: s.leading.first - 1}
		s.leading.followers[of.ID] = p
	}
	return p
}

// lead is the leader's tick. It steps down if no majority has answered for an election timeout (raft.go:tickHeartbeat).
func (s *Server) lead() {
	if s.elapsed >= s.electionTicks {
		s.elapsed, s.leading.heir = 0, seat{}
		if s.rollCall(); !s.members.majority(s.present) {
			s.become(follower, s.hard.Term)
			return
		}
	}
	s.beatAll()
}

func (s *Server) present(m seat) bool { return !slices.Contains(s.missing, m.Name) }

func (s *Server) beatAll() {
	for _, m := range s.members.seats {
		if m.ID != s.hard.ID {
			s.beat(m)
		}
	}
}

func (s *Server) beat(to seat) {
	p := s.progress(to)
	p.told = min(p.match, s.hard.Commit)
	s.send(to, &heartbeat{Commit: p.told, Sent: p.sent, Round: s.leading.round})
}

// beaten handles a heartbeat. The leader remembers what a member had, so it notices no loss of data; the member does (log.go:commitTo).
func (s *Server) beaten(m *heartbeat) {
	if m.Commit > len(s.entries) {
		s.Quit(s.outOfRange())
		return
	}
	s.hard.Commit = max(s.hard.Commit, m.Commit)
	s.send(s.leader, &heartbeatAnswer{Sent: m.Sent, Round: m.Round})
}

func (s *Server) answered(from seat, m *heartbeatAnswer) {
	if s.role != leader {
		return
	}
	p := s.progress(from)
	if p.match < m.Sent || p.sent < len(s.entries) { // entries were lost, or held back while it was missing
		s.replicate(from)
	}
	p.round = max(p.round, m.Round)
	s.release()
}

// extend adds an entry to the leader's log.
func (s *Server) extend(e entry) {
	e.Term = s.hard.Term
	s.entries = append(s.entries, e)
	for _, m := range s.members.others(s.hard.ID) {
		if s.present(m) {
			s.replicate(m)
		}
	}
}

func (s *Server) replicate(to seat) {
	p := s.progress(to)
	s.send(to, &appendEntries{After: end(s.entries[:p.sent]), Entries: s.entries[p.sent:], Commit: s.hard.Commit})
	p.sent = len(s.entries)
}

// take adds the leader's entries to a follower's log, if they continue it (raft.go:handleAppendEntries).
func (s *Server) take(m *appendEntries) {
	after := m.After.Index
	switch {
	case after > len(s.entries):
		s.send(s.leader, &appended{After: after, Index: len(s.entries), Rejected: true})
		return
	case after > s.hard.Commit && end(s.entries[:after]) != m.After:
		s.send(s.leader, &appended{After: after, Index: s.hard.Commit, Rejected: true})
		return
	}
	for i, e := range m.Entries {
		if at := after + i; at >= s.hard.Commit && (at == len(s.entries) || s.entries[at].Term != e.Term) {
			if at < len(s.entries) {
				s.cut(at)
			}
			s.entries = append(s.entries, m.Entries[i:]...)
			break
		}
	}
	last := after + len(m.Entries)
	s.hard.Commit = max(s.hard.Commit, min(m.Commit, last))
	s.send(s.leader, &appended{After: after, Index: last})
}

func (s *Server) acknowledged(from seat, m *appended) {
	if s.role != leader {
		return
	}
	switch p := s.progress(from); {
	case m.Rejected && m.After > p.match:
		p.sent = max(p.match, m.Index)
		s.replicate(from)
	case !m.Rejected && m.Index > p.match:
		p.match, p.sent = m.Index, max(p.sent, m.Index)
		s.commit()
		s.urge()
	}
}

// commit advances to the last entry of this term that a majority has on disk, and tells the followers.
func (s *Server) commit() {
	if s.role != leader {
		return
	}
	var matches []int
	for _, m := range s.members.seats {
		if m.ID == s.hard.ID {
			matches = append(matches, s.stable)
		} else {
			matches = append(matches, s.progress(m).match)
		}
	}
	slices.Sort(matches)
	needs := s.members.quorum()
	if s.Bug == bugCommit {
		needs = max(1, needs-1)
	}
	if index := matches[len(matches)-needs]; index >= s.leading.first {
		s.hard.Commit = max(s.hard.Commit, index)
	}
	for _, m := range s.members.others(s.hard.ID) {
		if p := s.progress(m); p.told < min(p.match, s.hard.Commit) {
			s.beat(m)
		}
	}
	s.release()
}

// confirm begins a linearizable read with a round of heartbeats (raft.go:sendMsgReadIndexResponse).
func (s *Server) confirm(from string, ref uint64) {
	if l := s.leading; l != nil {
		l.round++
		l.reads = append(l.reads, read{from, ref, l.round})
		s.beatAll()
		s.release()
	}
}

// release answers the reads that a majority has confirmed. Before its own first commit a leader does not know the commit index.
func (s *Server) release() {
	for l := s.leading; len(l.reads) > 0 && s.hard.Commit >= l.first; l.reads = l.reads[1:] {
		r := l.reads[0]
		if !s.members.majority(func(m seat) bool { return m.ID == s.hard.ID || s.progress(m).round >= r.round }) {
			return
		}
		s.rule(r.from, verdict{Ref: r.ref, Index: s.hard.Commit})
	}
}

// transfer hands the lead to a member. The leader takes no proposals meanwhile, and gives up after an election timeout.
func (s *Server) transfer(to string) {
	if heir := s.members.named(to); s.role == leader && heir.ID != 0 && to != s.ID {
		s.leading.heir, s.elapsed = heir, 0
		s.urge()
	}
}

// urge makes the heir call an election as soon as it has the whole log.
func (s *Server) urge() {
	if heir := s.leading.heir; heir.ID != 0 && s.progress(heir).match == len(s.entries) {
		s.send(heir, &timeoutNow{})
	}
}
