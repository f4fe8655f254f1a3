package paxos

import (
	"fmt"
	"slices"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// mostCommands is how many a member that is behind gets in a tick.
const mostCommands = 1000

// proposer is the state of a member that leads, or tries to.
type proposer struct {
	m      *Member
	ballot ballot
	first  int // the first slot of phase 1
	found  slots
	peers  map[string]*peer // those that have answered this ballot

	leads bool
	open  []*proposal // for the slots after the chosen ones
	reads []read
	round int // of its last heartbeat
	ticks int
	due   int
}

// peer is what a proposer knows about an acceptor.
type peer struct {
	round    int // the last that it has answered
	heard    int // the tick of its last answer
	repaired int // the tick at which it was last sent what it lacked
}

// proposal is a slot that is not chosen yet.
type proposal struct {
	by     []string       // who has accepted it
	answer workload.Reply // nil if no client waits
}

// read waits until a majority has answered a heartbeat that was sent after it began, and until all earlier slots are chosen.
type read struct {
	round, slots int
	key          string
	answer       workload.Reply
}

// campaign begins phase 1 with a ballot above all that it knows. If nobody has outbid its last one, it asks again with that.
func (m *Member) campaign() {
	if m.proposer == nil {
		n := ballot(len(m.members))
		b := (m.promised+n-1)/n*n + 1 + ballot(slices.Index(m.members, m.ID))
		m.proposer = &proposer{m: m, ballot: b, first: m.chosen, peers: map[string]*peer{}}
		m.outbid(b)
	}
	p := m.proposer
	m.Synced(func() { // it must never use this ballot again, even after a power failure
		if m.proposer == p && !p.leads {
			m.broadcast(prepare{p.ballot, p.first})
		}
	})
}

// resign gives up because of a higher ballot. The next leader may still finish what it has proposed.
func (p *proposer) resign() {
	for _, o := range p.open {
		if o.answer != nil {
			o.answer(nil, workload.ErrMaybe)
		}
	}
	for _, r := range p.reads {
		r.answer(nil, workload.ErrNotPrimary)
	}
	p.m.proposer = nil
}

func (p *proposer) answered(from string, a answer) {
	if p.peers[from] == nil {
		p.peers[from] = &peer{}
	}
	p.peers[from].heard = p.ticks
	switch a := a.(type) {
	case promise:
		p.promised(from, a)
	case accepted:
		p.accepted(from, a)
	case alive:
		p.alive(from, a)
	}
}

// promised keeps the value of the highest ballot for each slot: only that one can have been chosen.
func (p *proposer) promised(from string, a promise) {
	if p.leads {
		return
	}
	for i, s := range a.slots {
		if p.m.Bug != bugOwnValues || from == p.m.ID {
			p.found.put(i, s)
		}
	}
	if len(p.peers) >= p.m.majority() {
		p.lead()
	}
}

// lead proposes again what phase 1 has found, with a no-op for each hole.
func (p *proposer) lead() {
	m, holes := p.m, 0
	commands := make([]command, len(p.found))
	for i, s := range p.found {
		if commands[i] = s.command; s.Ballot == 0 {
			holes++
		}
		p.open = append(p.open, &proposal{})
	}
	m.Tell(trace.Normal, trace.VerbCatchUp, "", fmt.Sprintf("phase 1 found %v to finish, and %d missing between them", trace.Entries(len(commands)-holes), holes))
	p.leads, p.found = true, nil
	m.broadcast(accept{p.ballot, p.first, commands})
}

// next returns the first slot for which it has proposed nothing.
func (p *proposer) next() int { return p.m.chosen + len(p.open) }

// write is phase 2. Its own disk works at the same time as the others, and any majority will do.
func (p *proposer) write(c command, answer workload.Reply) {
	at := p.next()
	p.open = append(p.open, &proposal{answer: answer})
	p.m.broadcast(accept{p.ballot, at, []command{c}})
}

func (p *proposer) accepted(from string, a accepted) {
	m, before := p.m, p.m.chosen
	for at := max(a.first, m.chosen); at < min(a.first+a.count, p.next()); at++ {
		if o := p.open[at-m.chosen]; !slices.Contains(o.by, from) {
			o.by = append(o.by, from)
		}
	}
	for len(p.open) > 0 && len(p.open[0].by) >= m.majority() {
		if m.apply(); p.open[0].answer != nil {
			p.open[0].answer(workload.Value{}, nil)
		}
		p.open = p.open[1:]
	}
	if m.chosen > before {
		m.SendAll(m.members, chosen{p.ballot, m.chosen})
		p.answerReads()
	}
}

func (p *proposer) tick() {
	p.ticks++
	p.beat()
	p.due = p.next()
}

func (p *proposer) beat() {
	p.round++
	p.m.broadcast(heartbeat{chosen{p.ballot, p.m.chosen}, p.round, p.due})
}

// alive sends an acceptor again what it has not learnt in time. That repairs lost messages, and brings back a member that was away.
func (p *proposer) alive(from string, a alive) {
	m, peer := p.m, p.peers[from]
	peer.round = max(peer.round, a.round)
	if due := min(a.due, p.next()); a.chosen < due && peer.repaired < p.ticks {
		peer.repaired = p.ticks
		var commands []command
		for _, s := range m.slots[a.chosen:min(due, a.chosen+mostCommands)] {
			commands = append(commands, s.command)
		}
		m.send(from, accept{p.ballot, a.chosen, commands})
	}
	p.answerReads()
}

func (p *proposer) read(key string, answer workload.Reply) {
	p.reads = append(p.reads, read{p.round + 1, p.next(), key, answer})
	p.beat()
}

func (p *proposer) answerReads() {
	for len(p.reads) > 0 {
		r := p.reads[0]
		if p.m.chosen < r.slots || !p.majority(func(a *peer) bool { return a.round >= r.round }) {
			return
		}
		p.reads = p.reads[1:]
		r.answer(p.m.value(r.key), nil)
	}
}

// backed reports whether a majority has answered lately. A leader without one does not step down: only a higher ballot ends its own.
func (p *proposer) backed() bool {
	return p.majority(func(a *peer) bool { return p.ticks-a.heard <= patience })
}

func (p *proposer) majority(holds func(*peer) bool) bool {
	count := 0
	for _, a := range p.peers {
		if holds(a) {
			count++
		}
	}
	return count >= p.m.majority()
}
