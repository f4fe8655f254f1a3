package group

import (
	"cmp"
	"slices"

	"statefulsim/sim/internal/workload"
)

// step is what the group decides at one place of its order.
type step struct {
	Writes []workload.Write
	View   *view
}

// ballot orders the proposals for one step. Round 0 belongs to the primary, which needs no promises for it.
type ballot struct {
	Round int
	By    string
}

func (b ballot) compare(o ballot) int { return cmp.Or(b.Round-o.Round, cmp.Compare(b.By, o.By)) }

// vote is a step that a member has accepted.
type vote struct {
	Ballot ballot
	Step   *step // nil: none
}

// inside is a message between members of a group. Slot is how many steps its sender knows.
type inside struct {
	Group stamp
	Slot  int
	Body  any
}

// The messages of Paxos.
type (
	prepare  struct{ Ballot ballot }
	accept   vote
	accepted struct{ Ballot ballot }
	promise  struct {
		Ballot ballot
		Last   vote
	}
	// learn has the decided steps that end at the sender's slot.
	learn struct{ Steps []*step }
	// behind asks for them.
	behind struct{}
)

func (inside) Routine() {}

// proposal is a member's attempt to decide the next step.
type proposal struct {
	vote
	own      *step // what it wants; it gives way to a step that somebody may have accepted
	prepared bool
	best     vote
	answers  []string
	age      int // in ticks
}

type client struct {
	workload.Write
	answer workload.Reply
}

// xcom is a member's part in Paxos (libmysqlgcs/src/bindings/xcom/xcom/xcom_base.cc). XCom decides up to ten steps at a time, and the model one.
type xcom struct {
	slot     int
	decided  []*step // the last ones, since it joined
	promised ballot
	voted    vote
	proposal *proposal

	waiting, proposed []client
	batch             *step // the writes of proposed
}

func (s *Server) tell(to string, body any) {
	if m := (inside{s.view.Group, s.slot, body}); to == s.ID {
		s.receiveInside(to, m)
	} else {
		s.Send(to, m)
	}
}

// tellAll ends with the member itself, whose own answer may decide the step.
func (s *Server) tellAll(body any) {
	s.SendAll(s.voters, inside{s.view.Group, s.slot, body})
	s.tell(s.ID, body)
}

func (s *Server) receiveInside(from string, m inside) {
	if s.onMembership(from, m) {
		return
	}
	switch body, teaches := m.Body.(learn); {
	case teaches:
		s.onLearn(body.Steps, m.Slot)
	case m.Slot > s.slot:
		s.tell(from, behind{})
	case m.Slot < s.slot:
		s.teach(from, m)
	default:
		s.onPaxos(from, m.Body)
	}
}

// teach sends the steps that a member lacks. An answer that is merely late says nothing about that.
func (s *Server) teach(to string, m inside) {
	switch lacks := s.slot - m.Slot; m.Body.(type) {
	case accepted, promise:
	default:
		if lacks <= len(s.decided) {
			s.tell(to, learn{slices.Clip(s.decided[len(s.decided)-lacks:])})
		}
	}
}

func (s *Server) onPaxos(from string, body any) {
	switch p := s.proposal; m := body.(type) {
	case prepare:
		if m.Ballot.compare(s.promised) >= 0 {
			s.promised = m.Ballot
			s.tell(from, promise{m.Ballot, s.voted})
		}
	case accept:
		if m.Ballot.compare(s.promised) >= 0 {
			s.promised, s.voted = m.Ballot, vote(m)
			s.tell(from, accepted{m.Ballot})
		}
	case promise:
		if p != nil && !p.prepared && p.Ballot == m.Ballot {
			s.onPromise(from, m.Last)
		}
	case accepted:
		if p != nil && p.prepared && p.Ballot == m.Ballot && (s.enough(from) || s.Bug == bugDecidesAlone && p.Step.View == nil) {
			s.SendAll(s.voters, inside{s.view.Group, s.slot + 1, learn{[]*step{p.Step}}})
			s.onLearn([]*step{p.Step}, s.slot+1)
		}
	}
}

// enough counts an answer, and reports whether a majority has answered. group_replication_force_members replaces the voters.
func (s *Server) enough(from string) bool {
	p, voters := s.proposal, s.voters
	if s.forced != nil {
		voters = s.forced
	}
	if slices.Contains(voters, from) && !slices.Contains(p.answers, from) {
		p.answers = append(p.answers, from)
	}
	return len(p.answers) > len(voters)/2
}

func (s *Server) onPromise(from string, last vote) {
	p := s.proposal
	if last.Step != nil && (p.best.Step == nil || last.Ballot.compare(p.best.Ballot) > 0) {
		p.best = last
	}
	if s.enough(from) {
		p.Step, p.prepared, p.answers = cmp.Or(p.best.Step, p.own), true, nil
		s.tellAll(accept(p.vote))
	}
}

// propose begins the next step, if the member wants one: a view, or else the writes that wait.
func (s *Server) propose() {
	if s.proposal != nil || !s.inGroup() {
		return
	}
	if next := s.nextView(); next != nil {
		s.begin(&step{View: next})
		return
	}
	if s.batch == nil && len(s.waiting) > 0 {
		s.batch, s.proposed, s.waiting = &step{}, s.waiting, nil
		for _, c := range s.proposed {
			s.batch.Writes = append(s.batch.Writes, c.Write)
		}
	}
	if s.batch != nil {
		s.begin(s.batch)
	}
}

func (s *Server) begin(own *step) {
	if s.view.Primary == s.ID && s.promised == (ballot{}) {
		s.proposal = &proposal{vote: vote{ballot{0, s.ID}, own}, own: own, prepared: true}
		s.tellAll(accept(s.proposal.vote))
		return
	}
	s.proposal = &proposal{vote: vote{Ballot: ballot{s.promised.Round + 1, s.ID}}, own: own}
	s.tellAll(prepare{s.proposal.Ballot})
}

// retry tries a higher ballot for a step that is still open. It waits for a random time, so that two members do not outbid each other for ever.
func (s *Server) retry() {
	if p := s.proposal; p != nil {
		if p.age++; p.age < 2+s.Draw("backoff", 2) {
			return
		}
		s.proposal = nil
	}
	if s.propose(); s.proposal == nil && s.voted.Step != nil && s.killer() && len(s.missing) > 0 {
		s.begin(s.voted.Step) // its proposer may be gone
	}
}

// onLearn applies the steps that are new to it. They end at a slot.
func (s *Server) onLearn(steps []*step, end int) {
	if end <= s.slot || end-len(steps) > s.slot {
		return
	}
	for _, next := range steps[len(steps)-(end-s.slot):] {
		s.slot, s.decided = s.slot+1, append(s.decided, next)
		s.promised, s.voted, s.proposal = ballot{}, vote{}, nil
		if s.apply(next); !s.inGroup() {
			return
		}
	}
	s.propose()
}

// apply certifies a step. The primary answers its clients when its own binary log is synced; the others may have the writes only in memory.
func (s *Server) apply(next *step) {
	if next.View != nil {
		s.install(*next.View)
		return
	}
	var clients []client
	if next == s.batch {
		clients, s.proposed, s.batch = s.proposed, nil, nil
	}
	s.commit(next.Writes)
	s.table.Sync(func() {
		for _, c := range clients {
			c.answer(nil, nil)
		}
	})
}

// commit adds writes to the table, or to the backlog of a member that recovers.
func (s *Server) commit(writes []workload.Write) {
	if s.state != recovering {
		s.end = s.table.End()
	}
	for _, w := range writes {
		row, end := s.end.Next(w.Key, w.Value)
		if s.end = end; s.state == recovering {
			s.backlog = append(s.backlog, row)
		} else {
			s.table.Add(row)
		}
	}
}

// dropClients ends the writes that it can no longer commit.
func (s *Server) dropClients() {
	for _, c := range s.proposed {
		c.answer(nil, errRollback)
	}
	for _, c := range s.waiting {
		c.answer(nil, errReadOnly)
	}
	s.waiting, s.proposed, s.batch = nil, nil, nil
}
