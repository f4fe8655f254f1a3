package mongo

import (
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

// The messages of elections. A dry run changes nobody's term.
type (
	requestVotes struct {
		Term   uint64
		Config *config
		Last   opTime
		Dry    bool
	}
	vote struct {
		Term         uint64
		Dry, Granted bool
	}
	// stepUp hands the election to a secondary, which needs no dry run.
	stepUp struct{ Term uint64 }
)

func (m requestVotes) Cast(_, _ string) member.Cast { return member.Asks.If(!m.Dry) }
func (m vote) Cast(_, _ string) member.Cast         { return member.Answer(m.Granted).If(!m.Dry) }

type election struct {
	dry   bool
	votes map[string]bool
}

// rearm restarts the election timer, with a random offset of up to 15 % (replElectionTimeoutOffsetLimitFraction).
func (s *Server) rearm() {
	s.quiet, s.patience = 0, s.electionTicks+s.Draw("electionTimeout", s.electionTicks*15/100+2)
}

func (s *Server) electable() bool {
	own, _ := s.Config.find(s.ID)
	return s.role() == secondary && !own.New && !s.Host.Stopping() && s.Host.Now() >= s.frozen
}

// watch is the tick of a member that does not lead. The preferred member takes over after an election timeout ("Step Up").
func (s *Server) watch() {
	s.quiet++
	if s.outranks++; s.leader == "" || s.Config.Preferred != s.ID {
		s.outranks = 0
	}
	if s.quiet < s.patience && s.outranks < s.electionTicks && len(s.voters) > 1 {
		return
	}
	if s.quiet >= s.patience {
		s.leader, s.trouble = "", s.leaderless()
	}
	s.rearm()
	s.outranks, s.election = 0, nil
	if s.electable() && s.votes(func(p *peer) bool { return p.up }) >= s.majority() {
		s.stand(true)
	}
}

// stand asks for votes ("Candidate Perspective").
func (s *Server) stand(dry bool) {
	if !dry {
		s.enter(s.Term + 1)
		s.Voted = s.Term
		s.save()
	}
	s.election, s.backers = &election{dry, map[string]bool{}}, nil
	s.SendAll(s.voters, requestVotes{s.Term, s.Config, s.last(), dry})
	s.count(s.ID, vote{s.Term, dry, true})
}

// consider answers a candidate ("Voter Perspective").
func (s *Server) consider(from string, m requestVotes) {
	s.enter(m.Term)
	loyal := s.role() == arbiter && s.leader != "" && s.leader != from && s.Config.Preferred != from
	if m.Term < s.Term || s.Config.newer(m.Config) || s.last().after(m.Last) || !m.Dry && s.Voted == s.Term || loyal {
		s.Send(from, vote{s.Term, m.Dry, false})
		return
	}
	if !m.Dry {
		s.Voted = s.Term
		s.save()
	}
	s.Synced(func() { s.Send(from, vote{m.Term, m.Dry, true}) })
}

func (s *Server) count(from string, m vote) {
	s.enter(m.Term)
	e := s.election
	if e == nil || m.Term != s.Term || m.Dry != e.dry || !m.Granted {
		return
	}
	needs := s.majority()
	if s.Bug == bugElect {
		needs--
	}
	if !e.votes[from] {
		s.backers = append(s.backers, from)
	}
	switch e.votes[from] = true; {
	case len(e.votes) < needs:
	case e.dry:
		s.stand(false)
	default:
		s.election, s.leader = nil, s.ID
		s.pull(false)
		s.lead()
		s.beatAll()
	}
}

// enter moves on to a later term.
func (s *Server) enter(term uint64) {
	if term <= s.Term {
		return
	}
	s.Term, s.election = term, nil
	s.save()
	if s.leader == s.ID {
		s.stepDown()
	}
	s.leader = ""
	s.rearm()
}

// lead is what a primary does when it learns something about the others. A new one first fetches what they have beyond its own oplog
// ("Transitioning to PRIMARY").
func (s *Server) lead() {
	if !s.writable {
		if s.freshest() != "" {
			return
		}
		s.writable = true
		s.install(s.Config.inTerm(s.Term))
		s.append(op{Term: s.Term})
	}
	s.advance()
	s.yield()
}

// stepDown makes the primary a secondary at once.
func (s *Server) stepDown() {
	s.leader, s.writable = "", false
	s.rearm()
	for _, w := range s.waiting {
		if s.Bug == bugStepDown {
			w.answer(nil, nil)
		} else {
			w.answer(nil, errSteppedDown)
		}
	}
	s.waiting = nil
	if y := s.yielding; y != nil {
		s.yielding = nil
		y.done(nil)
	}
	s.beatAll()
}

// yielding is a primary's wait for a secondary that can take over.
type yielding struct {
	heir string // "": any
	done func(error)
}

// stepAside takes no more writes, and steps down as soon as a majority and an electable secondary have caught up ("Step Down").
func (s *Server) stepAside(heir string, patience time.Duration, done func(error)) {
	if s.yielding != nil {
		done(errYielding)
		return
	}
	y := &yielding{heir, done}
	s.yielding = y
	s.After(patience, func() {
		if s.yielding == y {
			s.yielding = nil
			done(errNoHeir)
		}
	})
	s.lead()
}

// freeze is for how long a primary that was asked to step down does not stand again (manual, "rs.stepDown()").
const freeze = time.Minute

func (s *Server) yield() {
	if s.yielding == nil || s.commit < s.oplog.Len() {
		return
	}
	heir := ""
	for _, name := range s.voters {
		p, wanted := s.peer(name), s.yielding.heir
		if p.up && p.Electable && p.Last == s.last() && (wanted == "" || wanted == name) && (heir == "" || name == s.Config.Preferred) {
			heir = name
		}
	}
	if heir != "" {
		s.frozen = s.Host.Now() + freeze
		s.stepDown()
		s.Send(heir, stepUp{s.Term})
	}
}

// TakeOver is rs.stepDown() on the primary, with the other secondaries frozen.
func (s *Server) TakeOver(from workload.Member) error {
	old, is := from.(*Server)
	if !is || !s.electable() {
		return errNoHeir
	}
	old.Later(func() {
		if old.leader == old.ID {
			old.stepAside(s.ID, catchUpPeriod, func(error) {})
		}
	})()
	return nil
}

// Campaign implements workload.Voter.
func (s *Server) Campaign() workload.Campaign {
	c := workload.Campaign{Stored: uint64(len(s.entries()))}
	switch state := s.State(); {
	case state.Leads || state.Seeks:
		c.PreVote, c.Votes = s.election != nil && s.election.dry, s.backers
	case state.Role == secondary:
		c.Silent, c.Timeout = time.Duration(s.quiet)*tick, time.Duration(s.patience)*tick
	}
	return c
}

// TermAt implements workload.Voter.
func (s *Server) TermAt(index uint64) uint64 {
	if index == 0 || index > uint64(len(s.entries())) {
		return 0
	}
	return s.entries()[index-1].Term
}
