package elastic

import (
	"fmt"
	"slices"
	"time"

	"statefulsim/sim/engine"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/trace"
)

// search is what a node without a master knows (PeerFinder.java, Coordinator.java).
type search struct {
	addresses []string // where it has heard of master-eligible nodes
	peers     []node   // those that have answered
	refused   *trace.Trouble
	reloaded  bool // its accepted state comes from its disk, which does not keep who was in the cluster
	resolving int

	timer    *engine.Event
	round    int
	willing  map[string]bool // the pre-votes of this round, by node ID
	highest  uint64          // the highest term of which it has heard
	standing uint64          // the term in which it stands
	votes    []node
}

func (f *search) forget(name string) {
	f.peers = slices.DeleteFunc(f.peers, func(n node) bool { return n.Name == name })
}

// The messages of discovery and elections.
type (
	// peersRequest asks who is there. With a round it is also a request for a pre-vote.
	peersRequest  struct{ Round int }
	peersResponse struct {
		Round    int
		Node     node
		Master   string
		Others   []string // addresses
		Cluster  string
		Term     uint64
		Accepted stamp
	}
	startJoin struct {
		Cluster string
		Term    uint64
	}
	vote struct {
		Node     node
		Term     uint64
		Accepted stamp
	}
)

func (peersRequest) Routine()  {}
func (peersResponse) Routine() {}

func (startJoin) Cast(_, _ string) member.Cast { return member.Asks }
func (vote) Cast(_, _ string) member.Cast      { return member.Grants }

func (s *Server) loseMaster(why string) {
	if s.reign != nil {
		s.note("stops being the %s: %s", s.title(), why)
	} else {
		s.note("has lost the %s %s: %s", s.title(), s.master, why)
	}
	s.seek()
}

// seek makes it a candidate.
func (s *Server) seek() {
	s.endSearch()
	s.master, s.reign = "", nil
	for _, n := range s.applied.Nodes {
		if n.Master && n.Name != s.ID {
			s.search.addresses = append(s.search.addresses, n.IP)
		}
	}
	s.refresh()
	s.discover()
	if s.roles.Master {
		s.scheduleElection(1)
	}
}

func (s *Server) endSearch() {
	f := &s.search
	if f.timer != nil {
		f.timer.Cancel()
	}
	*f = search{reloaded: f.reloaded, round: f.round, resolving: f.resolving}
}

func (s *Server) discover() {
	f := &s.search
	for _, ip := range f.addresses {
		s.SendAt(ip, peersRequest{})
	}
	if s.bootstrap(); f.resolving > 0 {
		return
	}
	for _, seed := range s.seeds {
		f.resolving++
		s.Resolve(seed, func(ips []string) {
			f.resolving--
			s.probe(ips...)
		})
	}
}

// probe asks at addresses that are new to it.
func (s *Server) probe(ips ...string) {
	for _, ip := range ips {
		if s.master == "" && ip != s.IP && !slices.Contains(s.search.addresses, ip) {
			s.search.addresses = append(s.search.addresses, ip)
			s.SendAt(ip, peersRequest{})
		}
	}
}

func (m peersRequest) reach(s *Server, from string) {
	if !s.roles.Master || s.alone {
		return
	}
	answer := peersResponse{Round: m.Round, Node: s.self, Master: s.master, Cluster: s.kept.Cluster, Term: s.kept.Term, Accepted: s.kept.Accepted.stamp()}
	for _, n := range s.search.peers {
		answer.Others = append(answer.Others, n.IP)
	}
	if s.master != "" {
		answer.Others = []string{s.AddressOf(s.master)}
	}
	s.probe(s.AddressOf(from))
	s.Send(from, answer)
}

func (s *Server) foreign(cluster string) bool {
	return cluster != "" && s.kept.Cluster != "" && cluster != s.kept.Cluster
}

func (m peersResponse) reach(s *Server, from string) {
	f := &s.search
	if s.master != "" {
		return
	}
	f.forget(from)
	s.probe(m.Others...)
	switch {
	case m.Master == from:
		s.Send(from, joinRequest{s.self, s.kept.Cluster, s.kept.Term})
	case m.Master == "" && !s.foreign(m.Cluster):
		f.peers, f.highest = append(f.peers, m.Node), max(f.highest, m.Term)
		if m.Round == f.round && !m.Accepted.after(s.kept.Accepted.stamp()) {
			s.preVote(m.Node)
		}
	}
}

// bootstrap sets the first voting configuration once it has found most of the founders (ClusterBootstrapService.java). The others get placeholders.
func (s *Server) bootstrap() {
	if !s.roles.Master || s.kept.Accepted != nil || s.kept.Cluster != "" {
		return
	}
	var voters []string
	found := append([]node{s.self}, s.search.peers...)
	for _, name := range s.founders {
		if n := find(found, func(n *node) bool { return n.Name == name }); n != nil {
			name = n.Disk
		}
		voters = append(voters, name)
	}
	if majority(voters, func(disk string) bool { return !slices.Contains(s.founders, disk) }) {
		s.kept.Accepted = &state{Voters: voters, Settled: voters}
	}
}

// scheduleElection waits up to 100 ms longer before each attempt, and gives an attempt 500 ms (ElectionSchedulerFactory.java). It begins again when
// it has no chance, as the real scheduler starts only once a quorum is discovered.
func (s *Server) scheduleElection(attempt int) {
	f := &s.search
	delay := time.Duration(1+s.Draw("election", min(100*attempt, 10_000))) * time.Millisecond
	if f.willing != nil {
		delay += 500 * time.Millisecond
	}
	f.timer = s.After(delay, func() {
		if s.master != "" {
			return
		}
		f.round, f.willing = f.round+1, map[string]bool{}
		s.bootstrap()
		if !s.kept.Accepted.quorum(s.discovered) {
			s.scheduleElection(1)
			return
		}
		s.scheduleElection(attempt + 1)
		for _, n := range f.peers {
			s.Send(n.Name, peersRequest{f.round})
		}
		s.preVote(s.self)
	})
}

func (s *Server) discovered(disk string) bool {
	return disk == s.self.Disk || slices.ContainsFunc(s.search.peers, func(n node) bool { return n.Disk == disk })
}

func (s *Server) preVote(of node) {
	f, st := &s.search, s.kept.Accepted
	if f.willing == nil || st == nil || s.retired(st) {
		return
	}
	counts := func(disk string) bool { return f.willing[disk] }
	before := st.quorum(counts)
	if f.willing[of.Disk] = true; before || !st.quorum(counts) {
		return
	}
	call := startJoin{s.kept.Cluster, max(s.kept.Term, f.highest) + 1}
	f.standing, f.votes = call.Term, nil
	call.reach(s, s.ID)
	for _, n := range f.peers {
		s.Send(n.Name, call)
	}
}

// retired reports whether a voting exclusion of the node has taken effect.
func (s *Server) retired(st *state) bool {
	return slices.Contains(st.Retired, s.ID) && !slices.Contains(st.Voters, s.self.Disk) && !slices.Contains(st.Settled, s.self.Disk)
}

// A node votes once in each term: when it enters it.
func (m startJoin) reach(s *Server, from string) {
	if m.Term <= s.kept.Term || s.foreign(m.Cluster) {
		return
	}
	if s.kept.Term = m.Term; s.master != "" {
		s.loseMaster(from + " has begun an election")
	}
	answer := vote{s.self, m.Term, s.kept.Accepted.stamp()}
	s.persist(func() { s.post(from, answer) })
}

func (m vote) reach(s *Server, _ string) {
	f := &s.search
	switch {
	case m.Term != s.kept.Term:
	case s.reign != nil:
		s.admit(m.Node)
	case m.Term == f.standing && !m.Accepted.after(s.kept.Accepted.stamp()):
		f.votes = append(f.votes, m.Node)
		voted := func(disk string) bool {
			return slices.ContainsFunc(f.votes, func(n node) bool { return n.Disk == disk })
		}
		if voted(s.self.Disk) && s.kept.Accepted.quorum(voted) {
			s.lead()
		}
	}
}

func (s *Server) newUUID() string { return fmt.Sprintf("%06x", s.Draw("cluster uuid", 1<<24)) }
