package member

import "statefulsim/sim/internal/workload"

// Cast is the part that a message has in an election. Pre-votes have none.
type Cast int

const (
	NoCast Cast = iota
	Asks
	Grants
	Refuses
)

// Voting is a message that can have a part in an election, which pictures show.
type Voting interface{ Cast(from, to string) Cast }

// Answer returns the part of an answer.
func Answer(granted bool) Cast {
	if granted {
		return Grants
	}
	return Refuses
}

// If returns the part if the condition holds, and otherwise none.
func (c Cast) If(holds bool) Cast {
	if holds {
		return c
	}
	return NoCast
}

// poll tells the host of a request for a vote when it leaves, and of an answer when it has arrived.
func (n *Node) poll(from, to string, message any, arrived bool) {
	if m, is := message.(Voting); is && from != to {
		host, has := n.Host.(workload.Poller)
		switch cast := m.Cast(from, to); {
		case !has || cast == NoCast:
		case cast == Asks && !arrived:
			host.AsksVote(to)
		case cast != Asks && arrived:
			host.GotVote(from, cast == Grants)
		}
	}
}
