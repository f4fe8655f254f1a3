// Package voting is the protocol in which the copies of a part elect its leader: CockroachDB, RabbitMQ and NATS JetStream. Each part is a Raft
// group of its copies. One more group, the meta group, has all members, and keeps the map that says where the copies belong.
//
// All groups share one heartbeat for each pair of members, which lists the groups that its sender leads. So an idle part costs nothing.
package voting

import (
	"slices"
	"strconv"
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/internal/database/partitions/quorum"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Kind is the protocol in all its dialects.
var Kind = workload.Kind{New: New, Bugs: bugs()}

const (
	tick = 500 * time.Millisecond
	// gather is how long a member collects changes before it reports them together.
	gather = 5 * time.Millisecond
)

// Server is a member.
type Server struct {
	*member.Node
	dialect
	storage
	atlas
	standing

	options layout.Options
	flaw    flaw
	fetcher layout.Fetcher

	meta     *group
	peers    []*peer
	ticks    int
	restless []*group // the groups that need the next tick
	urgent   bool     // … and one of them cannot wait until something else happens
	greeting *hello   // its heartbeat
	requests []*request
	lastRef  uint64

	reviewing bool
	waiters   []waiter
	leaving   bool // it has got SIGTERM, and hands over
	expelled  bool
	unnamed   bool           // the others cannot dial it back yet
	off       *trace.Trouble // why it has turned its groups off, until its next start; it still passes requests on
	alarm     bool           // its own disk is full
}

// waiter is something that a command or a hook waits for.
type waiter struct {
	holds func() bool
	then  func()
}

// New returns a member that has not booted.
func New(host workload.Host) workload.Program {
	s := &Server{}
	s.Node = member.New(host, s)
	return s
}

// Open reads the configuration, the logs, and the map as far as it is known to be committed.
func (s *Server) Open() {
	s.options = layout.Of(s.Node)
	s.dialect, s.flaw = dialectOf(s.Options.Preset, s.Image(), &s.options), flawOf(s.Bug)
	s.fetcher = layout.Fetcher{Node: s.Node, Limit: s.rate}
	if s.diskFull != nil {
		s.DiskFull = func() { s.diskFull(s) }
	}
	s.openFiles()
	s.greeting, s.report.LastIndex = &hello{store: s.store}, uint64(s.meta.Last())
}

// Start looks for the others, and founds the cluster if there is none.
func (s *Server) Start() {
	for _, name := range slices.Concat(s.founders(), s.meta.voters()) {
		s.peer(name)
	}
	if !s.needsInit() && !s.clusterExists() {
		s.found()
	}
	if s.unnamed = s.dialsBack; s.unnamed {
		s.awaitName()
	}
	s.awaken(s.meta)
	s.Ticks(tick, s.patience(), s.tick)
	if s.mnesia != nil {
		s.loadTables()
	}
	if s.bootLimit > 0 {
		s.doubtDiscovery()
		s.After(s.bootLimit, s.giveUpBoot)
	}
	if s.deadAfter > 0 {
		s.After(s.deadAfter, s.changed) // for members that it never hears from
	}
	s.review()
	s.greet()
}

// founders returns the members on which the data is created. A list of addresses to join often names only the first few of them.
func (s *Server) founders() []string {
	names, own := s.Listed(), s.Database[0]
	for i := 0; own.Options.Members == 0 && i < own.Replicas; i++ {
		if name := trace.Name(s.Pod.Namespace, own.Set+"-"+strconv.Itoa(own.Start+i)); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// clusterExists reports whether any pod or volume has a cluster that a new member can join.
func (s *Server) clusterExists() bool { return anyFounded(s.Host.Fellows()) }

func anyFounded(members []workload.Member) bool { return slices.ContainsFunc(members, founded) }

func founded(m workload.Member) bool {
	fellow, is := m.(*Server)
	return is && fellow.meta != nil && fellow.meta.Last() > 0
}

// found gives the meta group its first voters.
func (s *Server) found() {
	switch listed := s.Listed(); {
	case s.startsTogether:
		s.meta.Bootstrap(quorum.Members{Voters: listed})
	case len(listed) > 0 && listed[0] == s.ID:
		s.foundAlone()
	}
}

func (s *Server) foundAlone() {
	s.meta.native = true
	s.meta.Bootstrap(quorum.Members{Voters: []string{s.ID}})
	s.TellFact(trace.Normal, trace.VerbBootstrap, "", "", trace.Object("a new cluster"))
}

func (s *Server) tick() {
	if s.ticks++; s.ticks%ticksOf(s.heartbeat) == 0 {
		s.greet()
	}
	s.countSilence()
	s.watchDisk()
	due := s.restless
	s.restless, s.urgent = nil, false
	for _, g := range due {
		if g.watched = false; !g.deleted && s.tend(g) {
			s.watch(g)
		}
	}
	for _, r := range s.requests {
		r.age++
	}
	s.pursue()
}

func ticksOf(d time.Duration) int { return int(d / tick) }

// tend gives a group a tick, and reports whether it needs the next one too.
func (s *Server) tend(g *group) bool {
	if g.leading != nil {
		return s.tendFollowers(g)
	}
	return s.missLeader(g)
}

func (s *Server) watch(g *group) {
	s.note(g)
	s.urgent = true
}

// note gives a group the next tick, but lets the ticks pause. A write in a healthy cluster needs none.
func (s *Server) note(g *group) {
	if !g.watched {
		g.watched, s.restless = true, append(s.restless, g)
	}
}

// all returns the meta group and the parts.
func (s *Server) all() []*group { return append([]*group{s.meta}, s.parts...) }

func (s *Server) watchAll() {
	for _, g := range s.all() {
		s.watch(g)
	}
}

// Busy reports whether a group or a request needs the ticks.
func (s *Server) Busy() bool {
	return s.urgent || s.alarm || slices.ContainsFunc(s.requests, func(r *request) bool { return r.to == "" || r.age > 1 })
}

// changed makes it review its state soon. A death changes many parts at once, and one review covers them all.
func (s *Server) changed() {
	if !s.reviewing {
		s.reviewing = true
		s.After(gather, func() { s.reviewing = false; s.review() })
	}
}

func (s *Server) review() {
	s.announce() // the planner needs the copies of the parts that it leads itself
	s.plan()
	s.assess()
	s.pursue()
	waiters := s.waiters
	s.waiters = nil
	for _, w := range waiters {
		s.await(w.holds, w.then)
	}
}

// await calls then as soon as something holds.
func (s *Server) await(holds func() bool, then func()) {
	if holds() {
		then()
	} else {
		s.waiters = append(s.waiters, waiter{holds, then})
	}
}

// Leave runs the preStop hook, and then hands over what it leads.
func (s *Server) Leave(ended func()) {
	waits := s.Host.Settings().PreStop(s.Spec()).Sends(quorumPlusOne)
	if waits && s.quorumCritical() {
		s.TellFact(trace.Headline, trace.VerbAwait, "", "in its preStop hook until every quorum queue can do without it", trace.HookWaits{})
	}
	s.await(func() bool { return !waits || !s.quorumCritical() }, func() {
		s.leaving = true
		for _, g := range s.all() {
			s.steer(g)
		}
		s.changed()
		s.await(s.handedOver, func() { s.file.Flush(func() { s.Node.Leave(ended) }) })
	})
}

func (s *Server) handedOver() bool {
	return !slices.ContainsFunc(s.all(), func(g *group) bool { return g.Heir() != "" })
}
