package sentinel

import (
	"errors"
	"slices"
	"time"

	"statefulsim/sim/internal/database/single"
	"statefulsim/sim/internal/workload"
)

const (
	redisConf     = "redis.conf"
	usualPriority = 100
	// shutdownTimeout is how long a primary waits for its replicas before it stops (redis.conf).
	shutdownTimeout = 10 * time.Second
	// viewLasts is how long a Sentinel's view counts, and how long a server that has started waits for one.
	viewLasts = 3 * time.Second
)

var (
	errReadOnly   = errors.New("READONLY You can't write against a read only replica")
	errNoReplicas = errors.New("NOREPLICAS Not enough good replicas to write")
)

// server is redis-server.
type server struct {
	*Process
	history
	data     *single.Data
	started  bool
	clock    time.Duration // the time of its ticks
	priority int

	upstream *upstream  // nil for a primary
	replicas []*replica // those that are connected to it

	heard  []heard // the last view of each Sentinel
	named  *view   // the one of them that its clients go by, or nil
	epoch  uint64  // of the last failover that it is known to agree with
	paused bool    // writes wait
	held   []func()
}

// heard is the view of the Sentinel in a pod.
type heard struct {
	*view
	pod       string
	when      time.Duration
	published bool // on its channel, where other Sentinels read it
}

func (s *server) open() {
	s.data, s.priority = single.Open(s.Node, s.persistence), usualPriority
	s.history = history{id: s.data.Label, backlog: len(s.data.Entries)}
	if primary, lasted := load[address](s.Process, redisConf, s.redisFile); lasted {
		s.begin(primary)
	}
}

// begin opens the port, as the replica of an address, or as a primary if that is its own or zero.
func (s *server) begin(primary address) {
	if s.started = true; s.isAt(primary) {
		primary = address{}
	}
	s.follow(primary)
}

// replicaOf is REPLICAOF with CONFIG REWRITE.
func (s *server) replicaOf(primary address) {
	if s.upstream == nil && primary != (address{}) || s.upstream != nil && s.upstream.address != primary {
		s.follow(primary)
	}
}

func (s *server) receive(from string, message any) {
	switch m := message.(type) {
	case ping:
		s.hear(heard{m.view, from, s.clock, true})
		s.reply(from, s.info(m.to))
	case advice:
		s.hear(heard{m.view, from, s.clock, false})
	case replicaOf:
		s.replicaOf(m.primary)
	default:
		s.replicate(from, m)
	}
}

func (s *server) info(to address) pong {
	p := pong{to: to, priority: s.priority}
	if u := s.upstream; u != nil {
		p.follows, p.online, p.unlinked, p.offset = u.address, u.online, u.unlinked, len(s.data.Entries)
	}
	for _, r := range s.replicas {
		p.replicas = append(p.replicas, r.address)
	}
	for _, h := range s.heard {
		if h.published {
			p.channel = append(p.channel, h.view)
		}
	}
	return p
}

func (s *server) hear(h heard) {
	if at := slices.IndexFunc(s.heard, func(old heard) bool { return old.pod == h.pod }); at < 0 {
		s.heard = append(s.heard, h)
	} else if h.published || !s.heard[at].published {
		s.heard[at] = h
	}
	s.chooseView()
}

// chooseView decides what its clients know. A client that asks Sentinels also listens for +switch-master, so it has the latest view that
// reaches its side of the network.
func (s *server) chooseView() {
	s.named = nil
	for _, h := range s.heard {
		if best := s.named; best == nil || h.since > best.since || h.since == best.since && best.down && !h.down {
			s.named = h.view
		}
	}
	if v := s.named; v != nil && (s.upstream == nil && s.isAt(v.primary) || s.upstream != nil && s.upstream.is(v.primary)) {
		s.epoch = v.since
	}
}

// passedOver reports whether the Sentinels name another server as the primary.
func (s *server) passedOver() bool { return s.named != nil && !s.isAt(s.named.primary) }

func (s *server) tick() {
	if !s.started {
		return
	}
	s.clock += ackPeriod
	s.heard = slices.DeleteFunc(s.heard, func(h heard) bool { return s.clock-h.when > viewLasts })
	s.chooseView()
	s.tickReplication()
}

func (s *server) handle(request any, answer workload.Reply) {
	if !s.started {
		answer(nil, workload.ErrRefused)
		return
	}
	switch r := request.(type) {
	case workload.Read:
		if err := s.referral(); err != nil && !r.Direct && !r.Stale && r.Key != "" { // a script pings without a key
			answer(nil, err)
			return
		}
		answer(s.data.Get(r.Key), nil)
	case workload.Write:
		if err := s.referral(); err != nil && !r.Direct {
			answer(nil, err)
			return
		}
		if s.paused {
			s.held = append(s.held, func() { s.handle(request, answer) })
			return
		}
		s.change(single.Entry{Key: r.Key, Value: r.Value}, answer)
	}
}

// referral returns where a client that asks Sentinels goes instead, or nil if it comes here.
func (s *server) referral() error {
	switch {
	case s.passedOver():
		return s.named.referral()
	case s.named == nil && s.clock < viewLasts:
		return workload.ErrRefused // it does not know yet whether they would come
	case s.upstream != nil && s.named == nil && s.upstream.online:
		return workload.Elsewhere{IP: s.AddressOf(s.upstream.peer)} // no Sentinel runs, and clients stay with the primary that they have
	}
	return nil
}

// change applies a write, and answers without waiting for any replica.
func (s *server) change(e single.Entry, answer workload.Reply) {
	switch {
	case s.upstream != nil:
		answer(nil, errReadOnly)
	case s.lacksReplicas():
		answer(nil, errNoReplicas)
	default:
		s.add([]single.Entry{e}, func() { answer(nil, nil) })
	}
}

// Drop implements workload.Dropper: DEL, or FLUSHALL.
func (p *Process) Drop(table string, answer workload.Reply) {
	if !p.Running() || p.server == nil || !p.server.started {
		answer(nil, workload.ErrRefused)
		return
	}
	p.Later(func() { p.server.change(single.Entry{Key: table, Drops: true}, answer) })()
}

// leave is the preStop hook, and then SHUTDOWN: it pauses writes, waits for its replicas, and saves.
func (s *server) leave(ended func()) {
	s.paused = true
	hook := time.Duration(0)
	if s.handsOver && s.started && s.upstream == nil && !s.passedOver() {
		hook = s.hookWaits()
		s.tellSentinel([]string{"failover"}, func(error) {})
	}
	s.await(hook, s.passedOver, func() {
		held := s.held
		s.held = nil
		for _, write := range held {
			write()
		}
		s.await(shutdownTimeout, s.replicasHaveAll, func() { s.data.Flush(func() { s.Node.Leave(ended) }) })
	})
}

func (s *server) status() workload.MemberState {
	n := uint64(len(s.data.Entries))
	state := workload.MemberState{Role: "master", Term: s.epoch, LastIndex: n, Commit: n, Applied: n, Trouble: s.trouble()}
	switch {
	case !s.started:
		state.Role = "starting"
	case s.upstream != nil:
		state.Role, state.Leader = "replica", s.upstream.Pod
	default:
		state.Leads, state.Leader = true, s.ID
		state.Unchosen = s.passedOver() || s.clock < viewLasts && !slices.ContainsFunc(s.heard, func(h heard) bool { return h.pod != s.ID })
	}
	if v := s.named; v != nil {
		state.Seeks, state.Voters, state.Missing, state.Needs = v.down && !state.Leads, v.voters, v.missing, v.needs
	}
	return state
}
