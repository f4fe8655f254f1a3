package sentinel

import (
	"slices"
	"strconv"
	"time"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// The periods of sentinel.c.
const (
	pingPeriod  = time.Second
	helloPeriod = 2 * time.Second
	infoPeriod  = 10 * time.Second
	// roleWait is how long a server may wrongly be a primary: a newer configuration has that time to arrive.
	roleWait = 4 * helloPeriod
)

const sentinelConf = "sentinel.conf"

// sentinel is redis-sentinel.
type sentinel struct {
	*Process
	started bool
	clock   time.Duration // the time of its ticks
	greeted time.Duration // when it last sent its view to the other Sentinels

	id       string
	epoch    uint64 // the latest that it knows
	since    uint64 // that of the failover that chose the primary
	vote     vote
	primary  *instance // nil if it watches none
	replicas []*instance
	peers    []*peer // all that it has ever heard of

	failover  *failover     // its own attempt, or nil
	notBefore time.Duration // when it may begin the next
	view      *view         // nil if it watches no primary
}

// instance is a server as a Sentinel sees it. Its times are those of the Sentinel's clock.
type instance struct {
	address
	answered time.Duration
	last     *pong // nil if it has never answered

	down    bool          // subjectively
	flipped time.Duration // when down last changed
	read    time.Duration // when its INFO was last read
	follows *address      // … and the primary that it had then; nil before the first
	changed time.Duration // … and since when
	moves   bool          // it has yet to be pointed at the replica that this Sentinel has promoted
	forgot  bool          // SENTINEL RESET came while it was up, and its INFO has not been read since
}

// peer is another Sentinel.
type peer struct {
	ID string
	At address

	answered time.Duration
	agrees   time.Duration // until when its word counts that the primary is down
	vote     vote
}

// memory is what a Sentinel writes to its file (rewriteConfigSentinelOption).
type memory struct {
	ID           string
	Epoch, Since uint64
	Voted        uint64
	Quorum       int
	Primary      *address
	Replicas     []address
	Peers        []*peer
}

func (s *sentinel) open() {
	m, lasted := load[memory](s.Process, sentinelConf, s.sentinelFile)
	if !lasted {
		if s.id = s.ID; !s.fixedID {
			s.id += "/" + strconv.Itoa(s.Birth)
		}
		return
	}
	s.started, s.id, s.epoch, s.since, s.vote.Epoch, s.quorum, s.peers = true, m.ID, m.Epoch, m.Since, m.Voted, m.Quorum, m.Peers
	if m.Primary != nil {
		s.primary = s.watch(*m.Primary)
	}
	for _, at := range m.Replicas {
		s.replicas = append(s.replicas, s.watch(at))
	}
	s.publish()
}

func (s *sentinel) save() {
	m := memory{ID: s.id, Epoch: s.epoch, Since: s.since, Voted: s.vote.Epoch, Quorum: s.quorum, Peers: s.peers}
	if s.primary != nil {
		m.Primary = &s.primary.address
	}
	for _, r := range s.replicas {
		m.Replicas = append(m.Replicas, r.address)
	}
	rewrite(s.Process, sentinelConf, s.sentinelFile, m)
}

func (s *sentinel) period() time.Duration {
	return max(min(pingPeriod, s.downAfter), 100*time.Millisecond)
}

// noted returns an address in the form in which it remembers them.
func (s *sentinel) noted(at address) address {
	if s.byName {
		at.IP = ""
	}
	return at
}

func (s *sentinel) watch(at address) *instance {
	return &instance{address: s.noted(at), answered: s.clock, flipped: s.clock - s.failoverTimeout}
}

// monitor begins to watch a primary, and knows nothing else.
func (s *sentinel) monitor(primary address) {
	s.started, s.primary, s.replicas, s.peers, s.failover, s.notBefore = true, s.watch(primary), nil, nil, nil, 0
	s.log(trace.Normal, "+monitor master "+s.primary.String()+" quorum "+strconv.Itoa(s.quorum))
	s.save()
	s.publish()
}

// reset is sentinelResetMaster. That leaves info_refresh as it is, so the Sentinel knows no replica until the primary's next INFO is due.
func (s *sentinel) reset() {
	was := s.primary
	s.primary, s.replicas, s.peers, s.failover, s.notBefore = s.watch(was.address), nil, nil, nil, 0
	if s.primary.forgot = was.forgot || !was.down; was.follows != nil {
		s.primary.read, s.primary.follows, s.primary.changed = was.read, &address{}, s.clock
	}
	s.log(trace.Normal, "+reset-master master "+s.primary.String())
	s.save()
	s.publish()
}

func (s *sentinel) tick() {
	if s.clock += s.period(); s.primary == nil {
		return
	}
	s.checkDown(s.primary)
	for _, r := range s.replicas {
		s.checkDown(r)
	}
	s.tickFailover()
	s.ping()
	if s.clock-s.greeted >= helloPeriod {
		s.greet()
	}
}

// checkDown is sentinelCheckSubjectivelyDown. A primary that has long called itself a replica is down, too.
func (s *sentinel) checkDown(in *instance) {
	demoted := in == s.primary && in.isReplica() && s.clock-in.changed > s.downAfter+2*infoPeriod
	if down := s.clock-in.answered > max(s.downAfter, s.period()) || demoted; down != in.down {
		in.down, in.flipped, in.moves = down, s.clock, false
		sign, role, level := "-", "slave ", trace.Normal
		if down {
			sign = "+"
		}
		if in == s.primary {
			role, level = "master ", trace.Headline
		}
		s.log(level, sign+"sdown "+role+in.String())
	}
}

func (in *instance) isReplica() bool { return in.follows != nil && *in.follows != address{} }

// publish sends its view to all at once.
func (s *sentinel) publish() {
	if s.view = nil; s.primary != nil {
		s.ping()
		s.greet()
	}
}

func (s *sentinel) ping() {
	s.view = s.look()
	s.send(s.primary.address, ping{to: s.primary.address, view: s.view})
	for _, r := range s.replicas {
		s.send(r.address, ping{to: r.address, view: s.view})
	}
}

// greet sends its view to the other Sentinels, and advice to the servers whose clients ask it.
func (s *sentinel) greet() {
	s.greeted = s.clock
	for _, p := range s.peers {
		s.send(p.At, hello{view: s.view})
	}
	near := []address{{s.ID, s.IP}}
	if s.Options.Joins != "" {
		near = nil
		for _, pod := range s.servers() {
			near = append(near, address{Pod: pod})
		}
	}
	for _, at := range near {
		if in := s.instanceAt(at); in == nil || s.clock-in.answered > s.period() {
			s.send(at, advice{view: s.view})
		}
	}
}

func (s *sentinel) instanceAt(at address) *instance {
	if s.primary.is(at) {
		return s.primary
	}
	if i := slices.IndexFunc(s.replicas, func(r *instance) bool { return r.is(at) }); i >= 0 {
		return s.replicas[i]
	}
	return nil
}

func (s *sentinel) receive(from string, message any) {
	if m, is := message.(sentinelCommand); is {
		s.run(m.words, func(err error) { s.reply(from, commandResult{m.number, err}) })
	}
	if s.primary == nil {
		return
	}
	switch m := message.(type) {
	case pong:
		s.answered(m)
	case hello:
		s.learn(m.view).answered = s.clock
	case isMasterDown:
		s.reply(from, s.judge(m))
	case verdict:
		s.count(m)
	case getMasterAddr:
		s.reply(from, masterAddr{m.from, s.primary.address})
	}
}

// busy reports whether it waits for the time to act.
func (s *sentinel) busy() bool {
	if s.primary == nil {
		return false
	}
	return s.failover != nil || s.primary.down || s.primary.forgot || s.primary.isReplica() || slices.ContainsFunc(s.replicas, func(r *instance) bool {
		return !r.down && (!r.isReplica() || !r.follows.is(s.primary.address))
	})
}

// status is the state of a pod that runs only a Sentinel.
func (s *sentinel) status() workload.MemberState {
	state := workload.MemberState{Role: "sentinel", Term: s.since}
	if v := s.view; v != nil {
		state.Leader, state.Voters, state.Missing, state.Needs, state.Trouble = v.primary.Pod, v.voters, v.missing, v.needs, v.trouble
	} else {
		state.Trouble = watchesNothing
	}
	return state
}
