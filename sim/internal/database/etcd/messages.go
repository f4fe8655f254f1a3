package etcd

import (
	"fmt"

	"statefulsim/sim/internal/database/member"
)

// header begins each message of Raft. A member that is removed and added again keeps its name, but gets another ID.
type header struct{ From, To, Term uint64 }

func (h *header) head() *header { return h }

type message interface{ head() *header }

// The messages of Raft.
type (
	// requestVote with Pre asks whether the sender would get the vote in the next term. It changes nobody's term.
	requestVote struct {
		header
		Last          position
		Pre, Transfer bool
	}
	vote struct {
		header
		Pre, Granted bool
	}
	appendEntries struct {
		header
		After   position
		Entries []entry
		Commit  int
	}
	// appended says up to where the logs agree or, with Rejected, where the leader should try next.
	appended struct {
		header
		After, Index int
		Rejected     bool
	}
	// heartbeat has the last entry that was sent, and the last round of reads. The answer repeats both.
	heartbeat struct {
		header
		Commit, Sent, Round int
	}
	heartbeatAnswer struct {
		header
		Sent, Round int
	}
	timeoutNow struct{ header }
)

// The messages about requests of clients. They have no term.
type (
	proposal  struct{ Entry entry }
	readIndex struct{ Ref uint64 }
	// verdict is the index that a read must wait for, or why the leader refuses a proposal.
	verdict struct {
		Ref   uint64
		Index int
		Err   error
	}
	moveLeader struct{ To string }
)

// The messages of a member that starts, and to one that was removed.
type (
	listMembers struct{}
	listing     struct{ Members roster }
	etcdctl     struct{ Change change }
	gone        struct{ ID uint64 }
)

func (*heartbeat) Routine()       {}
func (*heartbeatAnswer) Routine() {}

func (m *appendEntries) Size() int { return 100 + 100*len(m.Entries) }

func (m *appendEntries) String() string {
	return fmt.Sprintf("term %d, %d after index %d", m.Term, len(m.Entries), m.After.Index)
}

// Receive handles a message of another member.
func (s *Server) Receive(from string, m any) {
	if s.role == starting {
		if answer, is := m.(listing); is {
			s.listed(from, answer)
		}
		return
	}
	switch m := m.(type) {
	case message:
		s.step(seat{Name: from, ID: m.head().From}, m)
	case proposal:
		if ref, last := m.Entry.Ref, s.forwarded[from]; ref > last || ref>>32 != last>>32 { // TCP delivers nothing twice
			s.forwarded[from] = ref
			s.proposed(from, m.Entry)
		}
	case readIndex:
		s.confirm(from, m.Ref)
	case verdict:
		s.decided(m)
	case moveLeader:
		s.transfer(m.To)
	case listMembers:
		s.Send(from, listing{s.members})
	case etcdctl:
		s.reconfigure(m.Change, func(error) {})
	case gone:
		if m.ID == s.hard.ID {
			s.removed(from)
		}
	}
	s.flush()
}

func (m *requestVote) Cast(_, _ string) member.Cast { return member.Asks.If(!m.Pre) }
func (m *vote) Cast(_, _ string) member.Cast        { return member.Answer(m.Granted).If(!m.Pre) }

// step handles a message of Raft (raft.go:Step).
func (s *Server) step(from seat, m message) {
	if s.members.dropped(from.ID) { // etcdserver/server.go:Process
		s.Send(from.Name, gone{from.ID})
		return
	}
	if m.head().To != s.hard.ID {
		return
	}
	if s.hear(from.Name); !s.inTerm(from, m) {
		return
	}
	switch m := m.(type) {
	case *requestVote:
		s.consider(from, m)
	case *vote:
		s.count(from, m)
	case *appendEntries:
		s.follow(from)
		s.take(m)
	case *heartbeat:
		s.follow(from)
		s.beaten(m)
	case *appended:
		s.acknowledged(from, m)
	case *heartbeatAnswer:
		s.answered(from, m)
	case *timeoutNow:
		if s.role == follower && s.members.has(s.hard.ID) {
			s.campaign(false, true)
		}
	}
}

// inTerm moves on to the term of a message if that is later, and reports whether the message counts.
func (s *Server) inTerm(from seat, m message) bool {
	term := m.head().Term
	switch m := m.(type) {
	case *requestVote:
		if term > s.hard.Term && !m.Transfer && s.leader.ID != 0 && s.elapsed < s.electionTicks {
			return false // it has a leader
		}
		if m.Pre {
			return true
		}
	case *vote:
		if m.Pre && m.Granted {
			return term == s.hard.Term+1
		}
	case *appendEntries, *heartbeat:
		if term < s.hard.Term {
			s.send(from, &appended{}) // so that the old leader learns of the new term
		}
	}
	if term > s.hard.Term {
		s.become(follower, term)
	}
	return term == s.hard.Term
}
