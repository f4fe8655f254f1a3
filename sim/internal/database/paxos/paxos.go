// Package paxos is plain Multi-Paxos, as in Lamport's "Paxos Made Simple", section 3. Every member is an acceptor and a learner
// (acceptor.go), and any of them may become the proposer (proposer.go), however little it knows. It stands for no particular product, so
// its timers are an assumption: those of hashicorp/raft, which makes the two comparable.
package paxos

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// The deliberate bugs.
const (
	bugOwnValues = "paxos-ignores-promises"
	bugLocalRead = "paxos-reads-without-round"
	bugLearnsAny = "paxos-learns-any-ballot"
)

// Kind is Multi-Paxos.
var Kind = workload.Kind{Name: "paxos", New: New, Bugs: []workload.Bug{
	{Name: bugOwnValues, Doc: "A new Paxos leader proposes what it has accepted itself, and ignores what the others report.", CaughtBy: "leader-completeness"},
	{Name: bugLocalRead, Doc: "A Paxos leader answers reads without asking whether it still leads.", CaughtBy: "linearizable"},
	{Name: bugLearnsAny, Doc: "A Paxos member takes what it has accepted in an earlier ballot for the chosen value.", CaughtBy: "state-machines-agree"},
}}

// patience is the election timeout in ticks. A leader sends a heartbeat at each.
const patience = 10

// Member is a member of a Paxos group.
type Member struct {
	*member.Node
	acceptor
	members []string

	leader   string    // whom it has last heard as a leader; "" if it has given up on that one
	wait     int       // the ticks until it tries to lead
	proposer *proposer // nil unless it leads, or tries to
}

// New returns a member that has not booted.
func New(host workload.Host) workload.Program {
	m := &Member{}
	m.Node = member.New(host, m)
	return m
}

var (
	noLeader   = &trace.Trouble{Says: "it knows no leader"}
	noMajority = &trace.Trouble{Says: "no majority answers"}
	notListed  = &trace.Trouble{
		Says:     "it is not in the list of members",
		Rule:     "The members of the group are a fixed list. Scaling the StatefulSet does not change it.",
		Source:   `Lamport, "Paxos Made Simple", section 3`,
		Remedies: []trace.Remedy{{Note: "Scale the StatefulSet back to the members of the list."}},
	}
)

// Start begins to wait for a leader.
func (m *Member) Start() {
	if !slices.Contains(m.members, m.ID) {
		m.Quit(notListed)
		return
	}
	timeout := cmp.Or(m.Options.ElectionTimeout, time.Second)
	m.backOff()
	m.Ticks(timeout/patience, 2*timeout, m.tick)
}

// backOff waits for a random time, so that two proposers do not outbid each other for ever.
func (m *Member) backOff() { m.wait = patience + 1 + m.Draw("back-off", patience) }

func (m *Member) tick() {
	if m.leads() {
		m.proposer.tick()
	} else if m.wait--; m.wait <= 0 {
		m.backOff()
		m.campaign()
	}
}

func (m *Member) leads() bool   { return m.proposer != nil && m.proposer.leads }
func (m *Member) majority() int { return len(m.members)/2 + 1 }

// broadcast sends a message to all members. Its own acceptor gets it at once.
func (m *Member) broadcast(message any) {
	for _, name := range m.members {
		m.send(name, message)
	}
}

func (m *Member) send(to string, message any) {
	if to == m.ID {
		m.Receive(to, message)
	} else {
		m.Send(to, message)
	}
}

// Receive passes a message to the acceptor or to the proposer.
func (m *Member) Receive(from string, message any) {
	if !slices.Contains(m.members, from) {
		return
	}
	switch message := message.(type) {
	case prepare:
		m.prepare(from, message)
	case accept:
		m.accept(from, message)
	case heartbeat:
		m.heartbeat(from, message)
	case chosen:
		if m.proposer == nil {
			m.learn(message.ballot, message.count)
		}
	case reject:
		m.outbid(message.ballot)
	case answer:
		if m.proposer != nil && message.to() == m.proposer.ballot {
			m.proposer.answered(from, message)
		}
	}
}

// Handle passes a request to the proposer. Only a stale read needs none.
func (m *Member) Handle(request any, answer workload.Reply) {
	read, reads := request.(workload.Read)
	switch {
	case reads && read.Stale:
		answer(m.value(read.Key), nil)
	case !m.leads() && m.leader != "":
		answer(nil, workload.Elsewhere{IP: m.AddressOf(m.leader)})
	case !m.leads():
		answer(nil, workload.ErrNotPrimary)
	case reads && m.Bug == bugLocalRead:
		answer(m.value(read.Key), nil)
	case !m.proposer.backed():
		answer(nil, workload.ErrNotPrimary)
	case reads:
		m.proposer.read(read.Key, answer)
	default:
		write := request.(workload.Write)
		m.proposer.write(command{write.Key, write.Value}, answer)
	}
}

// Status returns its state.
func (m *Member) Status() workload.MemberState {
	state := workload.MemberState{Role: "Follower", Leader: m.leader, Term: uint64(m.promised), Voters: m.members, Needs: m.majority(),
		LastIndex: uint64(len(m.slots)), Commit: uint64(m.chosen), Applied: uint64(m.chosen), Digest: m.digest}
	switch {
	case m.leads():
		if state.Role, state.Leads = "Leader", true; !m.proposer.backed() {
			state.Trouble = noMajority
		}
	case m.proposer != nil:
		state.Role, state.Seeks, state.Trouble = "Candidate", true, noLeader
	case m.leader == "":
		state.Trouble = noLeader
	}
	return state
}

// History returns the values that it knows to be chosen.
func (m *Member) History() map[string][]string { return history(m.slots[:m.chosen]) }

// ListLogs implements workload.Lister. A slot that is not chosen yet can be overwritten, so those are copied.
func (m *Member) ListLogs(inv *workload.Inventory) {
	workload.List(inv, m.slots[:m.chosen], (*slot).effect)
	workload.List(inv, slices.Clone(m.slots[m.chosen:]), (*slot).effect)
}

func (s *slot) effect() workload.Entry {
	if s.command == noOp {
		return workload.Entry{}
	}
	return workload.Entry{Key: s.Key, Value: s.Value}
}

// Survivors returns what phase 1 would find on all disks. No single member need have all of it, not even a new leader.
func (m *Member) Survivors(members []workload.Member, _ workload.Member) map[string][]string {
	var all slots
	for _, other := range workload.Latest(members) {
		if other, is := other.(*Member); is {
			for _, r := range other.log.Entries {
				all.put(r.Slot, r.slot)
			}
		}
	}
	return history(all)
}

func history(all slots) map[string][]string {
	values := map[string][]string{}
	for _, s := range all {
		if s.command != noOp {
			values[s.Key] = append(values[s.Key], s.Value)
		}
	}
	return values
}
