package voting

import (
	"slices"
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/trace"
)

// packet is any message. The trace leaves them all out: a death would fill it with the votes of every part.
type packet struct {
	began time.Duration // the sender's process
	body  any
}

func (packet) Routine() {}

func (p packet) Cast(from, to string) member.Cast {
	m, is := p.body.(raft)
	return m.Cast(from, to).If(is)
}

type (
	// hello is the heartbeat. It also asks to join.
	hello struct {
		version int
		store   time.Duration
		mood
		blanks []groupID // the groups of which it should have a copy, but has none
		claims []claim
	}
	// mood is what a member says about itself.
	mood struct{ leaving, booted, alarm, off bool }
	// claim says that its sender leads a group.
	claim struct {
		id              groupID
		term            uint64
		copies, missing []string
	}
	// expulsion answers the heartbeat of a member that was removed for good.
	expulsion struct{ store time.Duration }
)

// peer is what a member knows about another one.
type peer struct {
	name    string
	began   time.Duration // its process; 0 if it has never heard from it
	said    hello
	silent  int // ticks
	closed  bool
	away    bool
	since   time.Duration // when it went away, or came back
	lastRef uint64        // of its requests

	barredUntil time.Duration // after it was removed
}

// suspectFor is how long a member that has come back gets no leaders and no copies (CockroachDB's server.time_after_store_suspect).
const suspectFor = 30 * time.Second

func (s *Server) peer(name string) *peer {
	for _, p := range s.peers {
		if p.name == name {
			return p
		}
	}
	p := &peer{name: name, away: name != s.ID, since: s.Host.Now()}
	s.peers = append(s.peers, p)
	return p
}

func (s *Server) present(name string) bool {
	p := s.peer(name)
	return !p.away && !p.said.off
}

func (s *Server) isOff(name string) bool {
	return name == s.ID && s.off != nil || s.peer(name).said.off
}

func (s *Server) leaves(name string) bool {
	return name == s.ID && (s.leaving || s.expelled) || s.peer(name).said.leaving
}

// steady reports whether a member may get leaders and copies that could as well stay where they are.
func (s *Server) steady(name string) bool {
	return s.present(name) && !s.leaves(name) && s.Host.Now()-s.peer(name).since >= suspectFor
}

func (s *Server) dead(name string) bool {
	return s.deadAfter > 0 && !s.present(name) && s.Host.Now()-s.peer(name).since >= s.deadAfter
}

func (s *Server) send(to string, body any) {
	if !s.unnamed {
		s.Send(to, packet{s.Began + 1, body})
	}
}

// greet sends its heartbeat to all but those that are gone and no longer members.
func (s *Server) greet() {
	for _, p := range s.peers {
		if p.name != s.ID && (!p.away || len(s.parts) == 0 || slices.Contains(s.members, p.name) || slices.Contains(s.meta.voters(), p.name)) {
			s.send(p.name, s.greeting)
		}
	}
}

func (s *Server) mood() mood {
	return mood{leaving: s.leaving || s.expelled, booted: s.booted && s.mnesia != nil, alarm: s.alarm, off: s.off != nil}
}

// announce sends a heartbeat at once if that has news.
func (s *Server) announce() {
	next, gained := &hello{version: s.greeting.version + 1, store: s.store, mood: s.mood()}, 0
	for _, g := range s.all() {
		if !g.whole() && (g == s.meta || g.Members().Votes(s.ID) || slices.Contains(g.copies, s.ID)) {
			next.blanks = append(next.blanks, g.id)
		}
		if l := g.leading; l != nil {
			g.copies, g.missing = g.voters(), slices.DeleteFunc(slices.Clone(g.voters()), func(name string) bool { return s.inSync(g, name) })
			next.claims = append(next.claims, claim{g.id, g.term, g.copies, g.missing})
			if !l.told && g != s.meta {
				l.told, gained = true, gained+1
			}
		}
	}
	if gained > 0 {
		s.Tell(trace.Normal, trace.VerbLog, "", "takes over "+s.several(gained))
	}
	same := slices.EqualFunc(next.claims, s.greeting.claims, func(a, b claim) bool {
		return a.id == b.id && a.term == b.term && slices.Equal(a.copies, b.copies) && slices.Equal(a.missing, b.missing)
	})
	if !same || next.mood != s.greeting.mood || !slices.Equal(next.blanks, s.greeting.blanks) {
		s.greeting = next
		s.greet()
	}
}

// Receive handles a message, unless a later process of its sender has spoken.
func (s *Server) Receive(from string, message any) {
	m, is := message.(packet)
	p := s.peer(from)
	if !is || m.began < p.began || s.unnamed {
		return
	}
	if p.away || m.began > p.began {
		s.cameBack(p, m.began)
	}
	if !s.leases {
		p.silent = 0
	}
	switch body := m.body.(type) {
	case *hello:
		s.greeted(p, body)
	case expulsion:
		if body.store == s.store && !s.expelled {
			s.expelled = true
			s.changed()
		}
	case raft:
		s.step(from, body)
	case forward:
		s.forwarded(p, body)
	case outcome:
		s.concluded(body)
	}
}

func (s *Server) greeted(p *peer, m *hello) {
	if p.silent = 0; slices.Contains(s.banned, seat{p.name, m.store}) {
		s.send(p.name, expulsion{m.store})
	}
	news := m.version > p.said.version || p.said.store == 0
	if news {
		if p.said = *m; m.off {
			s.watchAll()
		}
		s.changed()
	}
	if news || m.version == p.said.version && len(s.restless) > 0 { // a group that has given its leader up may take it back
		s.believe(p, news)
	}
}

// believe follows a member in the groups that it claims to lead, and in no others.
func (s *Server) believe(p *peer, only bool) {
	claimed := map[*group]bool{}
	for _, c := range p.said.claims {
		if g := s.known(c.id); g != nil && c.term >= g.term {
			s.follow(g, c.term, p.name)
			g.copies, g.missing, claimed[g] = c.copies, c.missing, true
		}
	}
	for _, g := range s.all() {
		if only && g.leader == p.name && !claimed[g] {
			s.orphan(g)
		}
	}
}

// cameBack notes a member that was away, or has restarted. A restart can have cost it entries, and ends all that it has led.
func (s *Server) cameBack(p *peer, began time.Duration) {
	restarted, absence := began > p.began, time.Duration(p.silent)*tick
	if p.away {
		absence = s.Host.Now() - p.since
	}
	var debt int64
	if p.began > 0 && len(s.parts) > 0 {
		debt = int64(absence.Seconds() * float64(s.options.Ingest) / float64(len(s.parts)))
	}
	if restarted {
		p.said = hello{}
		s.believe(p, true)
	}
	p.began, p.silent, p.closed, p.away, p.since = began, 0, false, false, s.Host.Now()
	s.send(p.name, s.greeting)
	for _, g := range s.all() {
		s.resume(g, p.name, debt)
	}
	if s.deadAfter > 0 {
		s.After(suspectFor, func() { s.watchAll(); s.changed() })
	}
	s.watchAll()
	s.changed()
}

func (s *Server) countSilence() {
	for _, p := range s.peers {
		if p.name == s.ID {
			continue
		}
		if p.silent++; p.silent == s.overdue() || p.silent == ticksOf(s.lostAfter) {
			s.watchAll()
		}
		if p.silent >= ticksOf(s.lostAfter) && !p.away {
			s.wentAway(p, s.lostAfter)
		}
	}
}

func (s *Server) wentAway(p *peer, ago time.Duration) {
	p.away, p.since = true, s.Host.Now()-ago
	if s.deadAfter > 0 {
		s.After(max(s.deadAfter-ago, 0), s.changed)
	}
	s.changed()
}

// Closed notes the end of a process. Only some software calls an election for that.
func (s *Server) Closed(name string) {
	p := s.peer(name)
	if p.away {
		return
	}
	p.closed = true
	s.Introduce(name, "") // a new connection starts with a lookup
	if s.wentAway(p, 0); !s.hangsUp {
		return
	}
	for _, g := range s.all() {
		if g.leader == name {
			s.orphan(g)
			term := g.term
			s.After(time.Duration(100+s.Draw("election", 500))*time.Millisecond, func() {
				if g.leader == "" && g.term == term {
					s.campaign(g)
				}
			})
		}
	}
}
