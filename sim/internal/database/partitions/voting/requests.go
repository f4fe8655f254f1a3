package voting

import (
	"errors"
	"slices"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
)

type (
	// forward passes a request on to one process of a leader.
	forward struct {
		ref  uint64
		to   time.Duration
		id   groupID
		body any
	}
	// outcome answers it.
	outcome struct {
		ref   uint64
		value any
		err   error
	}
)

// request is a write, a read or a change of the map that waits for a leader or for its answer.
type request struct {
	group  *group
	body   any
	answer workload.Reply
	to     string // "" while it waits for a leader
	ref    uint64
	age    int // ticks
}

// longestWait is when a member gives a request up. That is CockroachDB's kv.replica_circuit_breaker.slow_replication_threshold.
const longestWait = time.Minute

var (
	errNotLeader   = errors.New("not the leader")
	errUnavailable = workload.Doubt("a majority of the copies has not answered for a minute")
)

// Handle passes a request on to the leader of its part.
func (s *Server) Handle(body any, answer workload.Reply) {
	write, _ := body.(workload.Write)
	read, reads := body.(workload.Read)
	switch {
	case s.bootLimit > 0 && (!s.booted || s.paused()):
		answer(nil, workload.ErrRefused)
	case s.trouble != nil && s.noLeader == nil:
		answer(nil, errors.New(s.trouble.Says))
	case len(s.parts) == 0:
		answer(nil, s.noData)
	case reads && s.flaw.readsOwnCopy && s.partOf(read.Key).whole():
		answer(s.partOf(read.Key).value(read.Key), nil)
	case !reads && s.flaw.acksForwarded:
		s.submit(s.partOf(write.Key), body, func(any, error) {})
		answer(nil, nil)
	default:
		s.submit(s.partOf(write.Key+read.Key), body, answer)
	}
}

func (s *Server) submit(g *group, body any, answer workload.Reply) {
	r := &request{group: g, body: body, answer: answer}
	s.requests = append(s.requests, r)
	s.dispatch(r)
}

func (s *Server) dispatch(r *request) {
	g := r.group
	if _, writes := r.body.(workload.Write); writes && s.alarmed != "" {
		return
	}
	if g.leader == "" || !s.present(g.leader) {
		if s.noLeader != nil && g != s.meta {
			s.finish(r, nil, s.noLeader)
		}
		return
	}
	s.lastRef = max(s.lastRef+1, uint64(s.Host.Now())) // so that it also grows over restarts
	ref := s.lastRef
	if r.to, r.ref = g.leader, ref; r.to == s.ID {
		s.execute(g, r.body, func(value any, err error) { s.concluded(outcome{ref, value, err}) })
	} else {
		s.send(r.to, forward{ref, s.peer(r.to).began, g.id, r.body})
	}
}

// pursue sends the requests that have waited for a leader, and ends those that will get no answer.
func (s *Server) pursue() {
	for _, r := range slices.Clone(s.requests) {
		switch {
		case r.answer == nil:
		case r.age > ticksOf(longestWait):
			s.finish(r, nil, errUnavailable)
		case r.group.deleted:
			s.finish(r, nil, workload.ErrMaybe)
		case r.to == "":
			s.dispatch(r)
		case s.peer(r.to).closed || r.group.leader != r.to && r.age > 2:
			s.concluded(outcome{ref: r.ref, err: workload.ErrMaybe})
		}
	}
}

func (s *Server) finish(r *request, value any, err error) {
	answer := r.answer
	r.answer, s.requests = nil, slices.DeleteFunc(s.requests, func(other *request) bool { return other == r })
	answer(value, err)
}

// concluded answers a request, unless it is safe to try it again.
func (s *Server) concluded(m outcome) {
	at := slices.IndexFunc(s.requests, func(r *request) bool { return r.ref == m.ref })
	if at < 0 {
		return
	}
	r := s.requests[at]
	if _, reads := r.body.(workload.Read); errors.Is(m.err, errNotLeader) || reads && m.err != nil {
		r.to, r.ref = "", 0
		return
	}
	if s.flaw.acksInDoubt {
		m.err = nil
	}
	s.finish(r, m.value, m.err)
}

// forwarded executes the request of another member, but not twice.
func (s *Server) forwarded(p *peer, m forward) {
	if m.ref > p.lastRef && m.to == s.Began+1 {
		p.lastRef = m.ref
		s.execute(s.known(m.id), m.body, func(value any, err error) { s.send(p.name, outcome{m.ref, value, err}) })
	}
}

// execute has the leader of a group do a request.
func (s *Server) execute(g *group, body any, answer workload.Reply) {
	if g == nil || g.leading == nil || g.Heir() != "" {
		answer(nil, errNotLeader)
		return
	}
	done := func(ok bool) { answer(nil, unless(ok)) }
	switch r := body.(type) {
	case change:
		g.Propose(value{Change: &r}, done)
	case workload.Read:
		g.Read(func(ok bool) { answer(g.value(r.Key), unless(ok)) })
	case workload.Write:
		if s.options.Acknowledges == lang.AckLeader || s.flaw.acksAtOnce {
			done(g.Propose(value{Key: r.Key, Value: r.Value}, nil))
		} else {
			g.Propose(value{Key: r.Key, Value: r.Value}, done)
		}
		s.syncLater()
	}
}

func unless(ok bool) error {
	if ok {
		return nil
	}
	return workload.ErrMaybe
}

// value returns the last committed value of a key.
func (g *group) value(key string) workload.Value {
	for _, e := range slices.Backward(g.Entries()[:g.Commit()]) {
		if e.Value != nil && e.Value.Key == key {
			return workload.Value{Value: e.Value.Value, Found: true}
		}
	}
	return workload.Value{}
}
