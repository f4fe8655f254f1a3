package mongo

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// config is the configuration of a replica set. Heartbeats spread it, not the oplog. It is immutable; nil is that of a member in no set.
type config struct {
	ID        time.Duration // the replicaSetId: when it was initiated
	Term      uint64        // of the primary that wrote it; 0 if it was forced
	Version   int
	Members   []seat
	Preferred string // the member with a higher priority, or ""
}

// seat is a member in a configuration. A new one has no vote until its initial sync is over ("newlyAdded").
type seat struct {
	Name         string
	Arbiter, New bool
}

func (c *config) find(name string) (seat, bool) {
	if c != nil {
		if at := slices.IndexFunc(c.Members, func(m seat) bool { return m.Name == name }); at >= 0 {
			return c.Members[at], true
		}
	}
	return seat{}, false
}

func (c *config) those(are func(seat) bool) (names []string) {
	for _, m := range c.Members {
		if are(m) {
			names = append(names, m.Name)
		}
	}
	return names
}

func (c *config) names() []string  { return c.those(func(seat) bool { return true }) }
func (c *config) voters() []string { return c.those(func(m seat) bool { return !m.New }) }
func (c *config) bearers() int {
	return len(c.those(func(m seat) bool { return !m.New && !m.Arbiter }))
}

func (c *config) sameSet(o *config) bool { return c != nil && o != nil && c.ID == o.ID }

// newer orders configurations ("Config Ordering and Elections").
func (c *config) newer(o *config) bool {
	if c == nil || o == nil {
		return c != nil
	}
	if c.Term == 0 || o.Term == 0 {
		return c.Version > o.Version
	}
	return cmp.Or(cmp.Compare(c.Term, o.Term), cmp.Compare(c.Version, o.Version)) > 0
}

// inTerm returns the configuration as a new primary writes it again.
func (c config) inTerm(term uint64) *config {
	c.Term = term
	c.Version++
	return &c
}

// implicitConcern returns the default write concern (manual, "Implicit Default Write Concern").
func (c *config) implicitConcern() string {
	if voters := len(c.voters()); c.bearers() < voters && c.bearers() <= voters/2+1 {
		return lang.MongoOne
	}
	return lang.MongoMajority
}

func (s *Server) install(c *config) {
	s.Config, s.voters, s.election = c, c.voters(), nil
	s.missing = slices.DeleteFunc(slices.Clone(s.missing), func(name string) bool { _, listed := c.find(name); return !listed })
	s.save()
	if _, listed := c.find(s.leader); !listed && s.leader == s.ID {
		s.stepDown()
	} else if !listed || s.role() == removed {
		s.leader = ""
	}
}

// initiate is rs.initiate() on the first member, unless another one is in a set already. A person lists all members, which must all answer then,
// and does not come back when their volumes are lost. A script begins with the first one alone, when it has found no set for two rounds of heartbeats.
func (s *Server) initiate() {
	if s.first() != s.ID || s.seesSet() || !s.initiates && s.hadSet() {
		return
	}
	switch {
	case s.grows && s.ticks >= 2*ticksPerBeat:
		s.found([]string{s.ID})
	case !s.grows && len(s.answering()) == len(s.Listed()):
		s.found(s.Listed())
	}
}

// first returns the member on which the set is initiated, or "".
func (s *Server) first() string {
	listed := s.Listed()
	if at := slices.IndexFunc(listed, func(name string) bool { return !s.seatOf(name).Arbiter }); at >= 0 {
		return listed[at]
	}
	return ""
}

func (s *Server) seesSet() bool {
	for _, p := range s.peers {
		if p.Config != nil {
			return true
		}
	}
	return false
}

// hadSet reports whether any process of the StatefulSet has been in a replica set, even one whose files are gone.
func (s *Server) hadSet() bool {
	return slices.ContainsFunc(s.Host.Forerunners(), func(m workload.Member) bool { old, is := m.(*Server); return is && old.Config != nil })
}

// answering returns itself, and the listed members that answer it.
func (s *Server) answering() []string {
	return slices.DeleteFunc(s.Listed(), func(name string) bool { return name != s.ID && !s.peer(name).up })
}

// found makes a replica set with a new id.
func (s *Server) found(members []string) {
	c := &config{ID: s.Host.Now(), Version: 1, Members: []seat{{Name: s.ID}}}
	for _, name := range members {
		if name != s.ID {
			c.Members = append(c.Members, s.seatOf(name))
		}
	}
	if s.prefersFirst {
		c.Preferred = s.ID
	}
	s.TellFact(trace.Headline, trace.VerbBootstrap, "", "", trace.Object("a new replica set with rs.initiate()"))
	s.cut(0)
	s.append(op{})
	s.Cloned = true
	s.install(c)
	s.beatAll()
}

// admit adds a new pod where a script would, and gives a new member its vote once it is a secondary.
func (s *Server) admit(name string) {
	m, listed := s.Config.find(name)
	switch p := s.peer(name); {
	case !listed && p.Config == nil && (s.scripted || s.grows && slices.Contains(s.Listed(), name)) && s.settled():
		s.add(name)
	case m.New && p.Role == secondary && s.settled():
		members := slices.Clone(s.Config.Members)
		members[slices.Index(members, m)].New = false
		s.reconfigure(members)
	}
}

func (s *Server) add(name string) {
	m := s.seatOf(name)
	m.New, s.peers[name] = !m.Arbiter, &peer{}
	s.Tell(trace.Headline, trace.VerbLog, "", "adds "+name+" to the replica set")
	s.reconfigure(append(slices.Clip(s.Config.Members), m))
}

// settled reports whether the next change is safe: a majority has the present configuration, and all that was committed before it ("Safe
// Reconfig Protocol").
func (s *Server) settled() bool {
	if !s.writable || s.commit == 0 || s.oplog.Entries[s.commit-1].Term != s.Term {
		return false
	}
	configured := s.votes(func(p *peer) bool { return p.Config != nil && !s.Config.newer(p.Config) })
	replicated := s.votes(func(p *peer) bool { return p.Durable.Term == s.Term && p.Durable.Index >= s.commit })
	return configured >= s.majority() && replicated >= min(s.majority(), s.Config.bearers())
}

func (s *Server) reconfigure(members []seat) {
	c, before := s.Config.inTerm(s.Term), s.Config.names()
	c.Members = members
	s.install(c)
	s.SendAll(slices.Compact(slices.Sorted(slices.Values(append(before, c.names()...)))), heartbeat{report: s.report()})
}
