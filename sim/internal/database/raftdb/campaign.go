package raftdb

import (
	"slices"

	"statefulsim/raftnode"
	"statefulsim/sim/internal/workload"
)

// round is a peer's latest round of requests for votes. Raft keeps its tally to itself, so the messages are counted.
type round struct {
	kind  raftnode.Kind
	term  uint64
	asked map[string]uint64 // the ID of the request to each address
	votes []string
}

// noteRequest notes a message that the peer sends.
func (r *Peer) noteRequest(m *raftnode.Message) {
	if m.Answer || m.Kind != raftnode.RequestVote && m.Kind != raftnode.RequestPreVote {
		return
	}
	if _, again := r.round.asked[m.To]; again || m.Kind != r.round.kind || m.Term != r.round.term {
		r.round = round{kind: m.Kind, term: m.Term, asked: map[string]uint64{}, votes: []string{r.ID}}
	}
	r.round.asked[m.To] = m.ID
}

// noteAnswer notes a message that has arrived from a pod.
func (r *Peer) noteAnswer(pod string, m *raftnode.Message) {
	current := m.Answer && m.Kind == r.round.kind && m.ID == r.round.asked[m.From]
	if current && m.Summary.Granted() && !slices.Contains(r.round.votes, pod) {
		r.round.votes = append(r.round.votes, pod)
	}
}

// Campaign implements workload.Voter.
func (r *Peer) Campaign() workload.Campaign {
	c := workload.Campaign{Stored: r.status.LastIndex}
	switch r.status.State {
	case "Follower":
		c.Timeout, c.Silent = r.peer.HeartbeatTimeout(), r.host.Now()-r.opened
		if heard := r.peer.LastContact(); !heard.IsZero() {
			c.Silent = r.peers.run.Loop.Clock().Sub(heard)
		}
	case "Candidate", "Leader":
		c.PreVote, c.Votes = r.round.kind == raftnode.RequestPreVote, r.round.votes
		if c.Votes == nil { // it has asked nobody
			c.Votes = []string{r.ID}
		}
	}
	return c
}

// TermAt implements workload.Voter.
func (r *Peer) TermAt(index uint64) uint64 { return r.peer.TermAt(index) }

// ListLogs implements workload.Lister. A peer stores what it has applied, and the entries that follow in its log.
func (r *Peer) ListLogs(inv *workload.Inventory) {
	if r.status.State == "" {
		inv.Keep()
		return
	}
	workload.List(inv, r.peer.Applied(), effect)
	unapplied := r.peer.StoredAfter(r.status.Applied)
	workload.List(inv, unapplied, func(e *raftnode.Entry) workload.Entry { return effect(&e.Write) })
}

func effect(w *raftnode.Write) workload.Entry { return workload.Entry{Key: w.Key, Value: w.Value} }
