package elastic

import (
	"errors"
	"slices"

	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/internal/workload"
)

// request is one of a client. Any node coordinates it: it passes it on to a copy of the shard (TransportReplicationAction.java).
type request struct {
	id     errandID
	op     op
	write  bool
	answer workload.Reply

	sentTo string
	term   uint64
	tries  int
	ticks  int
}

type (
	indexRequest struct {
		ID    errandID
		Shard ref
		Term  uint64
		Op    op
	}
	getRequest struct {
		ID    errandID
		Shard ref
		Key   string
	}
	response struct {
		ID    errandID
		Value any
	}
)

const (
	noMasterBlock = "cluster_block_exception: no master"
	floodBlock    = "cluster_block_exception: disk usage exceeded flood-stage watermark"
	noPrimary     = "unavailable_shards_exception: primary shard is not active"
	noShard       = "no_shard_available_action_exception"
	noIndex       = "index_not_found_exception"
)

// Handle takes a request of a client.
func (s *Server) Handle(body any, answer workload.Reply) {
	r := &request{id: s.nextID(), answer: answer}
	switch body := body.(type) {
	case workload.Write:
		r.op, r.write = op{body.Key, body.Value}, true
	case workload.Read:
		r.op.Key = body.Key
	}
	s.requests = append(s.requests, r)
	s.dispatch(r, false)
}

func (s *Server) end(r *request, value any, err error) {
	s.requests = slices.DeleteFunc(s.requests, func(other *request) bool { return other == r })
	r.answer(value, err)
}

func (s *Server) fail(r *request, why string) {
	if r.write && r.sentTo != "" {
		s.end(r, nil, workload.Doubt(why))
	} else {
		s.end(r, nil, errors.New(why))
	}
}

func (s *Server) dispatchAll() {
	for _, r := range slices.Clone(s.requests) {
		s.dispatch(r, false)
	}
}

// dispatch sends a request if it has a new destination, or again. A write waits for a master and a primary; a read does not.
func (s *Server) dispatch(r *request, again bool) {
	ix := s.applied.index(clientIndex)
	switch {
	case r.write && (s.master == "" && s.blocks || !s.applied.Filled):
		return
	case ix == nil && s.master == "":
		s.fail(r, noMasterBlock)
		return
	case ix == nil:
		s.fail(r, noIndex)
		return
	}
	n := layout.PartOf(r.op.Key, len(ix.Shards))
	switch sh := &ix.Shards[n]; {
	case !r.write && (again || r.sentTo == ""):
		s.read(r, ref{ix.ID, n}, sh)
	case r.write && ix.Flooded:
		s.fail(r, floodBlock)
	case r.write && sh.leader() != nil && (again || r.term != sh.Term):
		r.sentTo, r.term = sh.leader().Node, sh.Term
		s.post(r.sentTo, indexRequest{r.id, ref{ix.ID, n}, sh.Term, r.op})
	}
}

// read asks the started copies in turn.
func (s *Server) read(r *request, of ref, sh *shard) {
	copies := slices.DeleteFunc(slices.Clone(sh.Copies), func(c placed) bool { return c.Stage != started })
	if r.tries >= len(copies) {
		s.fail(r, noShard)
		return
	}
	r.sentTo = copies[(r.id.Serial+r.tries)%len(copies)].Node
	s.post(r.sentTo, getRequest{r.id, of, r.op.Key})
}

func (s *Server) retryReads(closed string) {
	for _, r := range slices.Clone(s.requests) {
		if !r.write && r.sentTo == closed {
			r.tries++
			s.dispatch(r, true)
		}
	}
}

// tickRequests sends again what has had no answer, as TCP would.
func (s *Server) tickRequests() {
	for _, r := range slices.Clone(s.requests) {
		switch r.ticks++; {
		case r.ticks > writePatience && s.master == "":
			s.fail(r, noMasterBlock)
		case r.ticks > writePatience:
			s.fail(r, noPrimary)
		case r.ticks > 1:
			s.dispatch(r, true)
		}
	}
}

func (m indexRequest) reach(s *Server, from string) {
	if m.Term > s.applied.Version { // the sender has the new state first
		s.await(func() bool { return m.Term <= s.applied.Version }, func() { m.reach(s, from) })
		return
	}
	l, sh := s.primary(m.Shard, m.Term)
	if l == nil || s.master == "" && s.blocks || slices.ContainsFunc(l.pending, func(p pendingWrite) bool { return p.id == m.ID }) {
		return
	}
	if len(l.pending) == 0 {
		l.waited = 0
	}
	s.rewrite(l, len(l.ops), m.Op)
	l.pending = append(l.pending, pendingWrite{from, m.ID, len(l.ops)})
	s.unsettle(l)
	s.replicate(l, sh)
}

func (m getRequest) reach(s *Server, from string) {
	l := s.store.copies[m.Shard]
	if l == nil || l.role.Stage != started && !l.ready {
		s.post(from, response{ID: m.ID})
		return
	}
	var value workload.Value
	for _, o := range slices.Backward(l.ops) {
		if o.Key == m.Key {
			value = workload.Value{Value: o.Value, Found: true}
			break
		}
	}
	s.post(from, response{m.ID, value})
}

func (m response) reach(s *Server, from string) {
	at := slices.IndexFunc(s.requests, func(r *request) bool { return r.id == m.ID })
	if at < 0 {
		return
	}
	if r := s.requests[at]; r.write || m.Value != nil {
		s.end(r, m.Value, nil)
	} else if r.sentTo == from {
		r.tries++
		s.dispatch(r, true)
	}
}
