package quorum

import (
	"fmt"

	"statefulsim/sim/internal/database/member"
)

// Kind is the type of a message.
type Kind int

const (
	Append Kind = iota // without entries it is a heartbeat
	Appended
	AskPreVote
	PreVote
	AskVote
	Vote
	TimeoutNow
)

// Message is what the members of a group send each other. It may be lost, late or doubled.
type Message[T any] struct {
	Kind    Kind
	Term    uint64
	Cluster string
	Entries []Entry[T]

	index    int    // Append: of the entry before Entries; Appended: how far the logs agree, or where to try next; else the end of the log
	logTerm  uint64 // of that entry
	commit   int
	round    int // the leader numbers its messages, and an answer repeats the number
	refused  bool
	held     bool
	quiet    bool // no more heartbeats follow
	idle     bool // it answers a heartbeat
	transfer bool // the leader has asked for this election
}

// Heartbeat reports whether the message is of a sort that is repeated while nothing changes.
func (m Message[T]) Heartbeat() bool {
	return m.Kind == Append && len(m.Entries) == 0 || m.idle || m.Kind == AskPreVote || m.Kind == PreVote
}

// Cast implements member.Voting.
func (m Message[T]) Cast(_, _ string) member.Cast {
	if m.Kind == Vote {
		return member.Answer(!m.refused)
	}
	return member.Asks.If(m.Kind == AskVote)
}

func (m Message[T]) String() string {
	name := [...]string{"append", "appended", "ask for pre-vote", "pre-vote", "ask for vote", "vote", "campaign now"}[m.Kind]
	if m.refused {
		name += " refused"
	}
	return fmt.Sprintf("%s, term %d, index %d", name, m.Term, m.index+len(m.Entries))
}

func (g *Group[T]) send(to string, m Message[T]) {
	if m.Term == 0 {
		m.Term = g.hard.Term
	}
	if m.Cluster = g.Cluster(); m.Kind == Append {
		m.Cluster = g.entries[0].Cluster // a new cluster must not overwrite an old one, even before its first commit
	}
	g.c.Send(to, m)
}

// promise sends a message when all that the member has written is safe.
func (g *Group[T]) promise(to string, m Message[T]) {
	m.Term = g.hard.Term
	g.whenSafe(func() { g.send(to, m) })
}

// Receive handles a message of another member.
func (g *Group[T]) Receive(from string, m Message[T]) {
	if own := g.Cluster(); own != "" && m.Cluster != "" && m.Cluster != own {
		if g.c.Foreign != nil {
			g.c.Foreign(from, m.Cluster)
		}
		return
	}
	defer g.settle()
	if (m.Kind == AskPreVote || m.Kind == AskVote) && !m.transfer && g.loyal(from) {
		return
	}
	if hypothetical := m.Kind == AskPreVote || m.Kind == PreVote && !m.refused; m.Term > g.hard.Term && !hypothetical {
		g.become(follower, m.Term)
	}
	switch {
	case m.Kind == AskPreVote || m.Kind == AskVote:
		g.consider(from, m)
	case m.Kind == PreVote || m.Kind == Vote:
		g.count(from, m)
	case m.Term < g.hard.Term && m.Kind == Append:
		g.send(from, Message[T]{Kind: Appended, refused: true}) // the old leader learns the term
	case m.Term < g.hard.Term:
	case m.Kind == Append:
		g.follow(from, m.quiet)
		g.take(m)
	case m.Kind == Appended && g.role == leader:
		g.acknowledged(from, m)
	case m.Kind == TimeoutNow && g.eligible():
		g.campaign(true)
	}
}
