package kafka

import (
	"fmt"
	"slices"

	"statefulsim/sim/trace"
)

// takeRoles makes its replicas leaders and followers as a new map says (ReplicaManager.scala, applyDelta).
func (s *Server) takeRoles(was *metadata) {
	s.replicas = grown(s.replicas, len(s.metadata.Partitions))
	s.noteCopies()
	var changed []*replica
	for i, r := range s.replicas[:len(s.metadata.Partitions)] {
		before := &partition{}
		if i < len(was.Partitions) {
			before = &was.Partitions[i]
		}
		if p := s.partition(r); p.Version != before.Version {
			s.takeRole(r, before, p)
			changed = append(changed, r)
		}
	}
	s.sendFetches(changed, true)
}

func (s *Server) takeRole(r *replica, was, p *partition) {
	if p.Epoch != was.Epoch {
		if s.abdicate(r); s.Bug == bugWatermark {
			s.store(r, r.watermark)
		}
		if p.Leader == s.ID {
			r.leading = &leadership{start: len(r.log), followers: map[string]*progress{}}
		}
	}
	if p.Left[s.ID] != was.Left[s.ID] || !slices.Contains(p.Replicas, s.ID) {
		r.level = false
	}
	if !slices.Contains(p.Replicas, s.ID) && len(r.log) > 0 {
		s.store(r, 0)
	}
	if l := r.leading; l != nil {
		for _, name := range without(was.ISR, p.ISR...) {
			delete(l.followers, name)
		}
		if l.change = nil; !slices.Contains(p.ISR, l.stalled) {
			l.stalled = ""
		}
		s.advance(r)
	}
}

// abdicate ends its leadership, if it has one. The next leader may or may not have the records that still wait.
func (s *Server) abdicate(r *replica) {
	if r.leading == nil {
		return
	}
	var err error = errLeadsNoMore
	if s.Bug == bugDeposed {
		err = nil
	}
	for _, waiting := range r.leading.producers {
		waiting.answer(nil, err)
	}
	r.leading = nil
}

// follows reports whether it fetches a partition. It stops when the controller has begun its controlled shutdown.
func (s *Server) follows(r *replica) bool {
	p := s.partition(r)
	return p.Leader != "" && p.Leader != s.ID && slices.Contains(p.Replicas, s.ID) && s.session.stage != ending && s.metadata.Brokers[s.ID].Leaving == 0
}

// sendFetches tells each leader where these replicas end, which asks for what follows.
func (s *Server) sendFetches(replicas []*replica, regular bool) {
	var all bundle[position]
	for _, r := range replicas {
		if p := s.partition(r); s.follows(r) && s.counted(r) == len(r.log) {
			all.add(p.Leader, position{r.number, p.Epoch, len(r.log), r.lastEpoch(), s.owed(r) > 0})
		}
	}
	for i, leader := range all.to {
		s.Send(leader, fetch{s.session.epoch, regular, all.items[i]})
	}
}

func (s *Server) tickFollower() {
	replicas := s.replicas[:len(s.metadata.Partitions)]
	for _, r := range replicas {
		if r.silent++; s.follows(r) && !slices.Contains(s.partition(r).ISR, s.ID) {
			s.lagging = true
		}
	}
	s.sendFetches(replicas, true)
}

// takeRecords appends what a leader has sent, or truncates a log that has gone another way (AbstractFetcherThread.scala).
func (s *Server) takeRecords(from string, m fetched) {
	var changed []*replica
	dropped := 0
	for _, b := range m.Batches {
		if b.Partition >= len(s.metadata.Partitions) {
			continue
		}
		r := s.replicas[b.Partition]
		if !s.follows(r) || s.partition(r).Epoch != b.LeaderEpoch {
			continue
		}
		end := len(r.log)
		if r.silent = 0; s.takeBatch(r, b) {
			changed, dropped = append(changed, r), dropped+max(0, end-len(r.log))
		}
	}
	if dropped > 0 {
		s.TellFact(trace.Headline, trace.VerbLog, "",
			fmt.Sprintf("discards %v that the leader %s does not have", trace.Entries(dropped), from), trace.Discarded(dropped))
	}
	if len(changed) > 0 {
		s.flushed(func() { s.sendFetches(changed, false) })
	}
	s.fetchBacklog()
}

// takeBatch reports whether the log has changed. It ignores the answer to a fetch from another offset, and an order to truncate records that it has
// from the present leader.
func (s *Server) takeBatch(r *replica, b batch) bool {
	switch {
	case b.From != len(r.log), b.Diverges != nil && r.lastEpoch() == b.LeaderEpoch:
		return false
	case b.Diverges != nil:
		keep := min(b.Diverges.End, r.endOf(b.Diverges.Epoch).End)
		if keep == len(r.log) {
			return false
		}
		s.store(r, keep)
		return true
	case len(b.Records) > 0:
		s.store(r, b.From, b.Records...)
	}
	r.watermark = max(r.watermark, min(b.Watermark, len(r.log)))
	return len(b.Records) > 0
}
