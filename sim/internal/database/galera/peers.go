package galera

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/internal/database/mysqld"
)

// The periods of gcomm/src/defaults.cpp.
const (
	checkPeriod     = 500 * time.Millisecond // evs.inactive_check_period, which is one tick
	keepaliveTicks  = 2                      // evs.keepalive_period
	joinRetransTime = time.Second            // evs.join_retrans_period
)

// keepalive tells the others that a member is there, and whom it hears.
type keepalive struct {
	Born, UUID stamp
	View       stamp  // 0 while it needs a new one
	Origin     stamp  // of its view if that is Primary, or else 0
	Follows    string // the representative from which it takes views
	Hears      []contact
}

type contact struct{ Name, IP string }

// leave is the goodbye of a member that stops in order.
type leave struct{ Born stamp }

func (*keepalive) Routine() {}

// peer is what a member knows about another one.
type peer struct {
	*keepalive // its last one
	name       string
	silent     int // ticks since then
	dissent    int // ticks for which it has not agreed on a representative
	left       bool
}

// membership is a member's part in finding views.
type membership struct {
	born      stamp // of this process
	connected bool  // it takes part
	ticks     int
	peers     []*peer // sorted by name
	follows   string
	left      []node // those that have said goodbye

	view    view
	primary bool
	halted  bool   // it has left its view for a new one, which has not come yet
	asked   gather // the last proposal that it has answered
	round   *round // its own proposal
	forces  bool   // pc.bootstrap

	voters, missing []string
}

func (s *Server) peer(name string) *peer {
	at, known := slices.BinarySearchFunc(s.peers, name, func(p *peer, name string) int { return cmp.Compare(p.name, name) })
	if !known {
		s.peers = slices.Insert(s.peers, at, &peer{keepalive: &keepalive{}, name: name, silent: s.inactiveTicks})
	}
	return s.peers[at]
}

// hears reports whether a peer is alive. The others declare a suspect inactive when they next repeat their join messages. A closed
// connection changes nothing, so a killed member costs as much time as a silent one.
func (s *Server) hears(p *peer) bool {
	return !p.left && p.silent <= s.suspectTicks+int(joinRetransTime/checkPeriod)
}

// counts reports whether a peer belongs in the next view. One that does not agree on who is alive is dropped after evs.inactive_timeout.
func (s *Server) counts(p *peer) bool {
	return s.hears(p) && p.dissent < s.inactiveTicks-s.suspectTicks
}

func (s *Server) heard() (names []string) {
	for _, p := range s.peers {
		if s.hears(p) {
			names = append(names, p.name)
		}
	}
	return names
}

func (s *Server) origin() stamp {
	if !s.primary {
		return 0
	}
	return s.view.Origin
}

func (s *Server) keepalive() *keepalive {
	k := &keepalive{Born: s.born, UUID: s.saved.UUID, Origin: s.origin(), Follows: s.follows}
	if !s.halted {
		k.View = s.view.ID
	}
	for _, name := range s.heard() {
		k.Hears = append(k.Hears, contact{name, s.AddressOf(name)})
	}
	return k
}

func (s *Server) announce() { s.SendAll(s.heard(), s.keepalive()) }

func (s *Server) onKeepalive(from string, k *keepalive) {
	p := s.peer(from)
	switch {
	case k.Born < p.Born || k.Born == p.Born && p.left:
		return
	case k.Born > p.Born && s.hears(p) && s.view.has(node{from, p.UUID}):
		return // its old process has to time out first
	case k.Origin != 0 && s.primary && k.Origin != s.view.Origin:
		return // clusters that were begun apart never merge
	}
	fresh := !s.hears(p)
	if p.keepalive, p.silent, p.left = k, 0, false; fresh || s.agrees(p) {
		p.dissent = 0
	}
	if s.chooseRepresentative() || fresh {
		s.announce()
	}
	for _, c := range k.Hears { // members tell each other the addresses that DNS may not have
		if c.Name != s.ID && !s.hears(s.peer(c.Name)) {
			s.SendAt(c.IP, s.keepalive())
		}
	}
	s.considerView()
}

func (s *Server) onLeave(from string, m leave) {
	if p := s.peer(from); p.Born == m.Born && !p.left {
		p.left, s.left = true, append(s.left, node{from, p.UUID})
		s.chooseRepresentative()
		s.announce()
		s.considerView()
	}
}

// precedes orders candidates for the representative: members of a Primary component first, then by name.
func precedes(a string, aOrigin stamp, b string, bOrigin stamp) bool {
	if (aOrigin != 0) != (bOrigin != 0) {
		return aOrigin != 0
	}
	return a < b
}

// representative returns the member that should propose the next view.
func (s *Server) representative() (name string, origin stamp) {
	name, origin = s.ID, s.origin()
	for _, p := range s.peers {
		if s.counts(p) && precedes(p.name, p.Origin, name, origin) {
			name, origin = p.name, p.Origin
		}
	}
	return name, origin
}

func (s *Server) chooseRepresentative() (changed bool) {
	was := s.follows
	s.follows, _ = s.representative()
	return s.follows != was
}

// agrees reports whether a peer hears this member, and has the same representative or would be a better one.
func (s *Server) agrees(p *peer) bool {
	name, origin := s.representative()
	return slices.ContainsFunc(p.Hears, func(c contact) bool { return c.Name == s.ID }) &&
		(p.Follows == name || p.Follows == p.name && precedes(p.name, p.Origin, name, origin))
}

// watchPeers counts silence, and sends keepalives. A member outside the Primary component calls every address that it can find.
func (s *Server) watchPeers() {
	for _, p := range s.peers {
		if p.silent++; s.hears(p) && !s.agrees(p) {
			p.dissent++
		}
	}
	s.noteMissing()
	if s.ticks++; !s.chooseRepresentative() && s.ticks%keepaliveTicks != 0 {
		return
	}
	k := s.keepalive()
	for _, p := range s.peers {
		if s.hears(p) || !s.primary && !p.left {
			s.Send(p.name, k)
		}
	}
	if !s.primary {
		mysqld.CallAll(s.Node, s.listed, k)
	}
}

// noteMissing finds the members of the last Primary view that it suspects.
func (s *Server) noteMissing() {
	s.missing = nil
	for _, name := range s.voters {
		if name != s.ID && s.peer(name).silent > s.suspectTicks {
			s.missing = append(s.missing, name)
		}
	}
}
