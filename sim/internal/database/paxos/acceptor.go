package paxos

import (
	"slices"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

// slot is what an acceptor has last accepted for a place in the log.
type slot struct {
	Ballot ballot
	command
}

// slots is a log. Unlike one of Raft or ZAB it can have holes.
type slots []slot

// put fills a slot, unless it has a value of a higher ballot.
func (all *slots) put(at int, s slot) {
	for len(*all) <= at {
		*all = append(*all, slot{})
	}
	if (*all)[at].Ballot <= s.Ballot {
		(*all)[at] = s
	}
}

// record is an acceptance on the disk.
type record struct {
	Slot int
	slot
	Chosen int // how many slots the member knew to be chosen then, so that it need not learn them again
}

// acceptor is what a member has promised, accepted and learnt.
type acceptor struct {
	promised ballot
	log      *member.Log[record]
	slots    slots

	chosen    int // how many slots it has applied
	registers map[string]string
	digest    uint64
}

const promiseFile = "promised"

// Open reads its promise and its log.
func (m *Member) Open() {
	m.members, m.registers = m.Listed(), map[string]string{}
	m.Read(promiseFile, &m.promised)
	m.log = member.OpenLog[record](m.Node, "accepted")
	for _, r := range m.log.Entries {
		for m.slots.put(r.Slot, r.slot); m.chosen < r.Chosen; {
			m.apply()
		}
	}
}

// agrees promises a ballot, or rejects it because it has promised a higher one.
func (m *Member) agrees(from string, b ballot) bool {
	if b < m.promised {
		m.send(from, reject{m.promised})
		return false
	}
	m.outbid(b)
	return true
}

// outbid promises a ballot if it is higher than all before, and gives that one's proposer time.
func (m *Member) outbid(b ballot) {
	if b <= m.promised {
		return
	}
	m.promised, m.leader = b, ""
	m.Save(promiseFile, b)
	if m.backOff(); m.proposer != nil && m.proposer.ballot < b {
		m.proposer.resign()
	}
}

func (m *Member) prepare(from string, p prepare) {
	if m.agrees(from, p.ballot) {
		answer := promise{p.ballot, slices.Clone(m.slots[min(p.first, len(m.slots)):])}
		m.log.Sync(func() { m.send(from, answer) })
	}
}

func (m *Member) accept(from string, a accept) {
	if !m.agrees(from, a.ballot) {
		return
	}
	m.follow(from)
	var records []record
	for i, c := range a.commands {
		if at, s := a.first+i, (slot{a.ballot, c}); at >= len(m.slots) || m.slots[at] != s {
			m.slots.put(at, s)
			records = append(records, record{at, s, m.chosen})
		}
	}
	m.log.Append(records...)
	m.log.Sync(func() { m.send(from, accepted{a.ballot, a.first, len(a.commands)}) })
}

func (m *Member) heartbeat(from string, h heartbeat) {
	if m.agrees(from, h.ballot) {
		m.follow(from)
		m.learn(h.ballot, h.count)
		m.send(from, alive{h.ballot, h.round, m.chosen, h.due})
	}
}

// follow notes a sign of life of the leader.
func (m *Member) follow(leader string) {
	m.leader = leader
	m.backOff()
}

// learn applies the slots that a leader says are chosen, as far as it has that leader's values. A value of an earlier ballot may have lost.
func (m *Member) learn(b ballot, count int) {
	for m.chosen < min(count, len(m.slots)) {
		if has := m.slots[m.chosen].Ballot; has != b && (m.Bug != bugLearnsAny || has == 0) {
			return
		}
		m.apply()
	}
}

func (a *acceptor) apply() {
	s := a.slots[a.chosen]
	if s.command != noOp {
		a.registers[s.Key] = s.Value
	}
	a.digest = member.Digest(a.digest, s.Key, s.Value)
	a.chosen++
}

func (a *acceptor) value(key string) workload.Value {
	value, found := a.registers[key]
	return workload.Value{Value: value, Found: found}
}
