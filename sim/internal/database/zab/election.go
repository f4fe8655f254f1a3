package zab

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"statefulsim/sim/engine"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/trace"
)

// The times of FastLeaderElection.java.
const (
	finalizeWait            = 200 * time.Millisecond
	maxNotificationInterval = time.Minute
)

// vote proposes a leader, with what that server has.
type vote struct {
	leader string
	epoch  uint64
	last   zxid
}

// notification tells another server of a vote.
type notification struct {
	vote
	round   uint64
	settled bool // the sender already leads or follows
	answers bool // it needs no answer from a server that is looking
}

func (n notification) String() string {
	if n.settled {
		return "the leader is " + n.leader
	}
	return fmt.Sprintf("for %s with zxid %v, in round %d", cmp.Or(n.leader, "nobody"), n.last, n.round)
}

// Cast counts a server's vote for itself as a request, and its other votes as answers.
func (n notification) Cast(from, to string) member.Cast {
	if n.leader == from && !n.settled && !n.answers {
		return member.Asks
	}
	return member.Answer(n.leader == to)
}

// election is the state of a server that is looking for a leader.
type election struct {
	votes   map[string]vote   // of this round
	settled map[string]string // the leaders of those that have one
	fresh   map[string]bool   // who has said that it has never had a leader
	closing *engine.Event     // the end of finalizeWait
}

// look begins an election.
func (s *Server) look(why string) {
	if why != "" {
		s.Tell(trace.Normal, trace.VerbStop, "", why)
	}
	if s.resign(); s.empty && s.stuck == nil {
		s.stuck = s.withoutData()
	}
	s.election = &election{votes: map[string]vote{}, settled: map[string]string{}, fresh: map[string]bool{s.ID: true}}
	s.round++
	s.vote = s.ownVote()
	s.remind(s.election, finalizeWait)
	s.count()
}

func (s *Server) ownVote() vote {
	if !s.isVoter(s.ID) {
		return vote{}
	}
	return vote{s.ID, s.epochs.Current, s.last()}
}

func (s *Server) notification(answers bool) notification {
	return notification{s.vote, s.round, s.election == nil, answers}
}

// remind sends its vote at ever longer intervals.
func (s *Server) remind(e *election, interval time.Duration) {
	if s.election == e {
		s.SendAll(s.voters, s.notification(false))
		s.After(interval, func() { s.remind(e, min(2*interval, maxNotificationInterval)) })
	}
}

// better reports whether a vote beats another: by the epoch, then by the last transaction, then by the id (totalOrderPredicate).
func (s *Server) better(a, b vote) bool {
	if s.servers[a.leader].weight == 0 {
		return false
	}
	byID := cmp.Compare(s.servers[a.leader].id, s.servers[b.leader].id)
	if s.Bug == bugHighestID {
		return byID > 0
	}
	return cmp.Or(cmp.Compare(a.epoch, b.epoch), cmp.Compare(a.last, b.last), byID) > 0
}

// notified handles the vote of another server.
func (s *Server) notified(from string, n notification) {
	if !n.settled && (s.election == nil || !n.answers) {
		s.Send(from, s.notification(true))
	}
	if s.election == nil || !s.isVoter(from) || !s.isVoter(n.leader) {
		return
	}
	if n.settled {
		s.joinSettled(from, n)
		return
	}
	delete(s.election.settled, from)
	if s.election.fresh[from] = n.epoch == 0; s.isVoter(s.ID) && !s.empty && n.last != noData {
		s.consider(from, n)
	}
	s.count()
}

// consider takes over a later round, and a better vote.
func (s *Server) consider(from string, n notification) {
	e, was := s.election, s.notification(false)
	if n.round < s.round {
		return
	}
	if n.round > s.round {
		s.round, s.vote = n.round, s.ownVote()
		clear(e.votes)
	}
	if e.votes[from] = n.vote; s.better(n.vote, s.vote) {
		s.vote = n.vote
	}
	if is := s.notification(false); is != was {
		if e.closing != nil {
			e.closing.Cancel()
			e.closing = nil
		}
		s.SendAll(s.voters, is)
	}
}

// count ends the election if a quorum agrees with its vote, and no better one arrives within finalizeWait.
func (s *Server) count() {
	e := s.election
	if s.empty {
		s.foundIfAllFresh()
		return
	}
	if e.closing == nil && s.isVoter(s.ID) && s.quorum(func(name string) bool { return name == s.ID || e.votes[name] == s.vote }) {
		round, v := s.round, s.vote
		e.closing = s.After(finalizeWait, func() {
			if s.election == e && s.round == round && s.vote == v {
				s.settle()
			}
		})
	}
}

// foundIfAllFresh stands for the person who installs an ensemble with zookeeper.db.autocreate=false, and creates the file initialize for
// each server. The model assumes that this happens whenever no voter has any data.
func (s *Server) foundIfAllFresh() {
	if !slices.ContainsFunc(s.voters, func(name string) bool { return !s.election.fresh[name] }) {
		s.create()
		s.stuck = nil
		s.look("")
	}
}

// joinSettled follows a leader that a quorum already has, if that server says itself that it leads (receivedFollowingNotification).
func (s *Server) joinSettled(from string, n notification) {
	e := s.election
	if e.settled[from] = n.leader; n.round == s.round {
		e.votes[from] = n.vote
	}
	confirmed := e.settled[n.leader] == n.leader || n.leader == s.ID && n.round == s.round && !s.empty
	inRound := n.round == s.round && !s.empty && s.quorum(func(name string) bool { return e.votes[name] == n.vote || name == s.ID && s.vote == n.vote })
	if confirmed && (inRound || s.quorum(func(name string) bool { return e.settled[name] == n.leader })) {
		s.round, s.vote = n.round, n.vote
		s.settle()
	}
}

// settle takes the role that its vote gives it.
func (s *Server) settle() {
	if s.election = nil; s.vote.leader == s.ID {
		s.lead()
	} else {
		s.follow(connectTries)
	}
}
