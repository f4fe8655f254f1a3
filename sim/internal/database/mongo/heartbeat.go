package mongo

import "slices"

// report is what a member says about itself.
type report struct {
	Config                *config
	Term                  uint64
	Role                  string
	Last, Durable, Commit opTime
	Electable             bool
}

// heartbeat goes to each other member every 2 s, and is answered. A secondary also sends an answer to the primary when its journal has advanced,
// which stands for replSetUpdatePosition.
type heartbeat struct {
	report
	Answer bool
}

func (heartbeat) Routine() {}

// peer is what a member knows about another one.
type peer struct {
	report
	silent int  // ticks since its last report
	up     bool // it answers heartbeats
}

func (s *Server) peer(name string) *peer {
	if s.peers[name] == nil {
		s.peers[name] = &peer{}
	}
	return s.peers[name]
}

func (s *Server) report() report {
	log := s.entries()
	return report{s.Config, s.Term, s.role(), end(log), end(log[:s.oplog.Durable()]), end(log[:s.commit]), s.electable()}
}

// Receive handles a message of another member.
func (s *Server) Receive(from string, m any) {
	if beat, is := m.(heartbeat); is {
		s.beaten(from, beat)
	}
	if _, listed := s.Config.find(from); !listed || !s.peer(from).Config.sameSet(s.Config) {
		return
	}
	switch m := m.(type) {
	case requestVotes:
		s.consider(from, m)
	case vote:
		s.count(from, m)
	case stepUp:
		if m.Term == s.Term && s.electable() {
			s.stand(false)
		}
	case fetch:
		s.serveFetch(m)
	case batch:
		s.fetched(from, m)
	}
}

func (s *Server) tick() {
	if s.ticks++; s.ticks%ticksPerBeat == 0 {
		s.beatAll()
		s.pull(true)
	}
	if s.Config == nil {
		s.initiate()
		return
	}
	for _, m := range s.Config.Members {
		if p := s.peer(m.Name); m.Name != s.ID {
			if p.silent++; p.silent == s.electionTicks {
				s.Closed(m.Name)
			}
		}
	}
	if s.leader != s.ID {
		s.watch()
	} else if s.votes(func(p *peer) bool { return p.silent < s.electionTicks }) < s.majority() {
		s.stepDown()
	}
}

// beatAll sends a round of heartbeats. Those of a member that is in no set stand for the script or the person who adds it.
func (s *Server) beatAll() {
	beat := heartbeat{report: s.report()}
	if s.Config != nil {
		s.SendAll(s.Config.names(), beat)
		return
	}
	if s.SendAll(s.Listed(), beat); s.scripted {
		s.Discover(func(ips []string) {
			for _, ip := range ips {
				s.SendAt(ip, beat)
			}
		})
	}
}

func (s *Server) beaten(from string, m heartbeat) {
	if m.Config != nil && s.Config != nil && !s.Config.sameSet(m.Config) {
		return // "replica set IDs do not match"
	}
	p := s.peer(from)
	p.report, p.silent, p.up = m.report, 0, p.up || m.Answer
	if p.up && slices.Contains(s.missing, from) {
		s.missing = slices.DeleteFunc(slices.Clone(s.missing), func(name string) bool { return name == from })
	}
	if _, listed := m.Config.find(s.ID); m.Config.newer(s.Config) && (listed || s.Config != nil) {
		s.install(m.Config)
	}
	if _, listed := s.Config.find(from); listed {
		s.learn(from, m.report)
	}
	if s.leader == s.ID {
		s.admit(from)
		s.lead()
	}
	if s.pull(false); !m.Answer {
		s.Send(from, heartbeat{s.report(), true})
	}
}

// learn takes the term, the primary and the commit point from another member.
func (s *Server) learn(from string, r report) {
	s.enter(r.Term)
	if r.Role == primary && r.Term == s.Term && s.leader != s.ID {
		s.leader, s.quiet, s.trouble = from, 0, noPrimary
	} else if s.leader == from {
		s.leader = ""
	}
	if contains(s.entries(), r.Commit) {
		s.commit = max(s.commit, r.Commit.Index)
	}
}

// Closed marks a member as down. That starts no election: secondaries wait for their timeout all the same.
func (s *Server) Closed(name string) {
	s.peer(name).up = false
	if _, listed := s.Config.find(name); listed && !slices.Contains(s.missing, name) {
		s.missing = append(slices.Clip(s.missing), name)
	}
	if s.leader == name {
		s.leader = ""
	}
	if s.leader == s.ID {
		s.lead()
	}
}

// votes returns its own vote and those of the other voters that meet a condition.
func (s *Server) votes(meets func(*peer) bool) (count int) {
	for _, name := range s.voters {
		if name == s.ID || meets(s.peer(name)) {
			count++
		}
	}
	return count
}

func (s *Server) majority() int { return len(s.voters)/2 + 1 }
