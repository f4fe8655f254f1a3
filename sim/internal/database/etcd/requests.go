package etcd

import (
	"errors"
	"slices"
	"time"

	"statefulsim/sim/engine"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

// readRetry is after how long a member asks for a read index again (etcdserver/v3_server.go:readIndexRetryTime).
const readRetry = 500 * time.Millisecond

const errTimedOut = workload.Doubt("etcdserver: request timed out")

var errDropped = errors.New("raft proposal dropped")

// request is a proposal or a linearizable read that waits for its answer.
type request struct {
	entry
	reads   bool
	sent    bool
	index   int // that a read must wait for; 0: not known yet
	answer  workload.Reply
	expires *engine.Event
}

// Handle answers a client. Any member does: a follower passes the request on to the leader.
func (s *Server) Handle(r any, answer workload.Reply) {
	if s.role == starting || s.Host.Stopping() {
		answer(nil, workload.ErrRefused)
		return
	}
	switch r := r.(type) {
	case workload.Write:
		s.submit(&request{entry: entry{Key: r.Key, Value: r.Value}, answer: answer})
	case workload.Read:
		if r.Stale { // serializable
			answer(s.value(r.Key), nil)
			return
		}
		s.submit(&request{entry: entry{Key: r.Key}, reads: true, answer: answer})
	}
	s.flush()
}

func (s *Server) value(key string) workload.Value {
	value, found := s.values[key]
	return workload.Value{Value: value, Found: found}
}

func (s *Server) submit(r *request) {
	s.lastRef++
	r.Ref = s.lastRef
	r.expires = s.After(s.requestTimeout(), func() { s.finish(r.Ref, errTimedOut) })
	s.requests = append(s.requests, r)
	s.forward(r)
}

// forward sends a request to the leader, or leaves it until there is one (node.go:run). A proposal is sent once: if it goes to a dead
// leader, its client waits for the timeout.
func (s *Server) forward(r *request) {
	if r.sent = s.leader.ID != 0; !r.sent {
		return
	}
	if r.reads {
		s.After(readRetry, func() {
			if r.index == 0 && slices.Contains(s.requests, r) {
				s.forward(r)
				s.flush()
			}
		})
	}
	switch {
	case s.role == leader && r.reads:
		s.confirm(s.ID, r.Ref)
	case s.role == leader:
		s.proposed(s.ID, r.entry)
	case r.reads:
		s.Send(s.leader.Name, readIndex{r.Ref})
	default:
		s.Send(s.leader.Name, proposal{r.entry})
	}
}

// resume sends the requests that have waited for a leader.
func (s *Server) resume() {
	for _, r := range slices.Clone(s.requests) {
		if !r.sent {
			s.forward(r)
		}
	}
}

// proposed adds a proposal to the leader's log. One that arrives elsewhere is lost.
func (s *Server) proposed(from string, e entry) {
	if s.role != leader {
		return
	}
	var err error
	if s.leading.heir.ID != 0 {
		err = errDropped
	} else if e.Change != nil {
		err = s.admit(e.Change)
	}
	switch {
	case err == nil:
		s.extend(e)
	case from == s.ID || e.Change != nil:
		s.rule(from, verdict{Ref: e.Ref, Err: err})
	}
}

// rule sends the leader's verdict to the member that has the request.
func (s *Server) rule(to string, v verdict) {
	if to == s.ID {
		s.decided(v)
	} else {
		s.Send(to, v)
	}
}

func (s *Server) decided(v verdict) {
	switch r := s.request(v.Ref); {
	case r == nil:
	case v.Err != nil || s.Bug == bugRead && s.role != leader:
		s.finish(v.Ref, v.Err)
	case r.index == 0:
		r.index = v.Index
	}
}

func (s *Server) request(ref uint64) *request {
	if at := slices.IndexFunc(s.requests, func(r *request) bool { return r.Ref == ref }); at >= 0 {
		return s.requests[at]
	}
	return nil
}

// finish answers a request, if it still waits.
func (s *Server) finish(ref uint64, err error) {
	r := s.request(ref)
	if r == nil {
		return
	}
	s.requests = slices.DeleteFunc(s.requests, func(other *request) bool { return other == r })
	if r.expires.Cancel(); r.reads && err == nil {
		r.answer(s.value(r.Key), nil)
	} else {
		r.answer(nil, err)
	}
}

// apply applies the committed entries, and answers the requests that have waited for them.
func (s *Server) apply() {
	for s.applied < s.hard.Commit {
		e := s.entries[s.applied]
		s.applied++
		s.digest = member.Digest(s.digest, e.Key, e.Value)
		if e.Change != nil {
			s.changed(*e.Change)
		} else if e.Key != "" {
			s.values[e.Key] = e.Value
		}
		s.finish(e.Ref, nil)
	}
	for _, r := range slices.Clone(s.requests) {
		if r.index > 0 && r.index <= s.applied {
			s.finish(r.Ref, nil)
		}
	}
}
