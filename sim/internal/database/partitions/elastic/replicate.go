package elastic

import "slices"

type (
	// replicate has all operations of the primary, of which only those count that the replica lacks. After a promotion that is the resync.
	replicate struct {
		copyRef
		Ops []op
	}
	replicated struct {
		copyRef
		Length int
	}
	finalizeRecovery copyRef
)

// primary returns its copy of a shard if that is the primary of a term.
func (s *Server) primary(r ref, term uint64) (*local, *shard) {
	if _, sh := s.applied.shard(r); sh != nil && sh.Term == term && sh.Primary == s.self.Disk && sh.leader() != nil {
		return s.store.copies[r], sh
	}
	return nil, nil
}

// From now on the recovering copy gets every write, so it misses none before the master calls it in sync (ReplicationTracker.java).
func (m finalizeRecovery) reach(s *Server, from string) {
	if l, sh := s.primary(m.Shard, m.Term); l != nil && sh.on(m.Disk) != nil && sh.on(m.Disk).ID == m.ID {
		if l.tracked[m.Disk] != m.ID {
			l.tracked[m.Disk], l.has[m.Disk] = m.ID, 0
		}
		s.Send(from, replicate{copyRef(m), slices.Clip(l.ops)})
	}
}

func (l *local) feeds(c placed) bool {
	return c.Stage == started || c.Stage == initializing && l.tracked[c.Disk] == c.ID
}

// replicate is ReplicationOperation.java.
func (s *Server) replicate(l *local, sh *shard) {
	for _, c := range sh.Copies {
		if c.Disk != s.self.Disk && l.feeds(c) && l.has[c.Disk] < len(l.ops) {
			s.Send(c.Node, replicate{copyRef{l.ref, l.term, c.ID, c.Disk}, slices.Clip(l.ops)})
		}
	}
	s.markMissing(l, sh)
	length, term := len(l.ops), l.term
	s.sync(func() {
		if l.term == term {
			l.durable = max(l.durable, length)
			s.settle(l)
		}
	})
}

// markMissing asks the master to take the copies out of the in-sync list that will miss a write.
func (s *Server) markMissing(l *local, sh *shard) {
	for _, c := range sh.Copies {
		if len(l.pending) > 0 && c.InSync && !l.feeds(c) && s.Bug != bugKeepsMissing {
			s.post(s.master, markStale{l.ref, l.term, c.ID, c.Disk})
		}
	}
}

func (m replicate) reach(s *Server, from string) {
	l := s.store.copies[m.Shard]
	if l == nil || m.Disk != s.self.Disk || l.role.ID != m.ID || m.Term < max(l.term, l.follows) {
		return
	}
	same := len(l.ops)
	if l.follows != m.Term {
		for same = 0; same < min(len(l.ops), len(m.Ops)) && l.ops[same] == m.Ops[same]; {
			same++
		}
	}
	l.follows = m.Term
	s.rewrite(l, same, m.Ops[min(same, len(m.Ops)):]...)
	length := len(l.ops)
	s.sync(func() {
		s.Send(from, replicated{m.copyRef, length})
		if l.role.ID == m.ID && l.role.Stage == initializing && !l.ready {
			l.ready = true
			s.pursue(l)
		}
	})
}

func (m replicated) reach(s *Server, _ string) {
	if l, sh := s.primary(m.Shard, m.Term); l != nil && sh.on(m.Disk) != nil && sh.on(m.Disk).ID == m.ID {
		l.has[m.Disk] = max(l.has[m.Disk], m.Length)
		s.settle(l)
	}
}

// settle acknowledges the writes that every copy has which is in sync or about to be. Only the master can excuse a copy.
func (s *Server) settle(l *local) {
	if len(l.pending) == 0 {
		return
	}
	_, sh := s.applied.shard(l.ref)
	safe := l.durable
	for _, c := range sh.Copies {
		excused := s.Bug == bugAcksEarly || s.Bug == bugKeepsMissing && !l.feeds(c) || s.Bug == bugGivesUp && l.waited > 1
		if c.Disk != s.self.Disk && (c.InSync || l.feeds(c)) && !excused {
			safe = min(safe, l.has[c.Disk])
		}
	}
	for len(l.pending) > 0 && l.pending[0].length <= safe {
		s.post(l.pending[0].from, response{ID: l.pending[0].id})
		l.pending = l.pending[1:]
	}
}
