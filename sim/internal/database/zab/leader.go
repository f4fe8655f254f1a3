package zab

import (
	"slices"
	"time"

	"statefulsim/sim/trace"
)

// leader is the state of a server that has been elected.
type leader struct {
	s        *Server
	id       connectionID // marks the writes of its own clients
	phase    phase
	saving   bool          // the next phase begins when its disk has answered
	age      time.Duration // in beats, of its phase
	epoch    uint64
	proposed zxid
	logged   zxid // the last transaction on its own disk
	learners []*learner
	missing  []string
}

// learner is what a leader knows about a follower or an observer (LearnerHandler.java).
type learner struct {
	connection
	phase    phase
	age      time.Duration // in beats
	accepted uint64
	has      *ackEpoch // nil until it has accepted the epoch
	forwards bool      // it has been sent the history, and gets all that follows
	synced   bool      // it has that history on its disk
	logged   zxid

	awaited zxid          // a proposal whose acknowledgement is timed
	waited  time.Duration // in beats
}

func (s *Server) lead() {
	s.leader = &leader{s: s, id: connectionID{learner: s.ID, accepted: s.Host.Now()}}
	s.leader.advance()
}

func (l *leader) still(do func()) func() {
	return func() {
		if l.s.leader == l {
			do()
		}
	}
}

func (l *leader) learner(name string) *learner {
	if at := slices.IndexFunc(l.learners, func(f *learner) bool { return f.peer == name }); at >= 0 {
		return l.learners[at]
	}
	return nil
}

// backed reports whether it has a quorum with the learners of which something holds.
func (l *leader) backed(itself bool, holds func(*learner) bool) bool {
	return l.s.quorum(func(name string) bool {
		f := l.learner(name)
		return name == l.s.ID && itself || f != nil && holds(f)
	})
}

// forget removes a learner.
func (l *leader) forget(name string) {
	l.learners = slices.DeleteFunc(l.learners, func(f *learner) bool { return f.peer == name })
	l.miss()
}

func (l *leader) drop(f *learner, why string) {
	l.s.Tell(trace.Normal, trace.VerbRefuse, "", f.peer+": "+why)
	f.close()
	l.forget(f.peer)
}

// miss notes the voters that do not follow.
func (l *leader) miss() {
	l.missing = slices.DeleteFunc(slices.Clone(l.s.voters), func(name string) bool {
		f := l.learner(name)
		return name == l.s.ID || f != nil && f.synced
	})
}

// tick pings the learners. Once in a tick it checks that they are a quorum (Leader.lead).
func (l *leader) tick() {
	for _, f := range slices.Clone(l.learners) {
		if why := l.overdue(f); why != "" {
			l.drop(f, why)
		} else {
			f.ping()
		}
	}
	switch l.age++; {
	case l.phase != broadcast && l.age > beats(l.s.initLimit):
		l.s.look("waiting for a quorum of followers after initLimit")
	case l.phase == broadcast && l.age%2 == 0 && !l.backed(true, func(f *learner) bool { return f.synced }):
		l.s.look("leading: not sufficient followers synced")
	}
}

// overdue counts a beat, and returns which limit a learner has passed, if any.
func (l *leader) overdue(f *learner) string {
	s := l.s
	f.age++
	f.silent++
	if f.waited++; f.logged >= f.awaited || f.phase != broadcast || !s.isVoter(f.peer) {
		f.awaited, f.waited = s.last(), 0
	}
	switch {
	case f.phase != broadcast && f.age > beats(s.initLimit)+1: // one beat after the learner's own limit
		return "it has not caught up within initLimit"
	case f.phase == broadcast && f.silent > beats(s.syncLimit):
		return "it has been silent for syncLimit"
	case f.waited >= beats(s.syncLimit):
		return "it has not acknowledged a proposal within syncLimit"
	}
	return ""
}

// take handles a packet, and reports whether it belongs to one of its connections.
func (l *leader) take(from string, p packet) bool {
	f, id := l.learner(from), p.head().id
	if info, dials := p.(*followerInfo); dials {
		if f == nil || f.id.dialed < id.dialed {
			l.accept(from, info)
		}
		return true
	}
	_, ends := p.(*hangUp)
	switch {
	case f == nil || f.id != id:
		return false
	case ends:
		l.forget(from)
		return true
	}
	f.receive(p)
	for p := f.next(); p != nil && l.learner(from) == f; p = f.next() {
		l.handle(f, p)
	}
	return true
}

func (l *leader) accept(from string, info *followerInfo) {
	l.forget(from)
	id := info.id
	id.accepted = l.s.Host.Now()
	l.learners = append(l.learners, &learner{accepted: info.accepted,
		connection: connection{node: l.s.Node, peer: from, header: header{id: id, got: 1}, early: map[int]packet{}}})
	l.advance()
}

func (l *leader) handle(f *learner, p packet) {
	s := l.s
	switch p := p.(type) {
	case *ackEpoch:
		ahead := p.current > s.epochs.Current || p.current == s.epochs.Current && p.last > s.last()
		if f.has = p; ahead && !p.again && l.phase == discovery && !l.saving && s.Bug != bugHighestID {
			l.drop(f, "the follower is ahead of the leader")
		}
		l.advance()
	case *ackNewLeader:
		f.synced, f.logged = true, p.last
		l.miss()
		l.advance()
		l.commit()
	case *request:
		l.propose(txn{Key: p.key, Value: p.value, Creates: p.creates, via: f.id})
	case *ack:
		f.logged = p.zxid
		l.commit()
	}
}

// propose logs a write and sends it to the followers at the same time.
func (l *leader) propose(t txn) {
	l.proposed++
	t.Zxid = l.proposed
	for _, f := range l.learners {
		if f.forwards && l.s.isVoter(f.peer) {
			f.send(&proposal{txn: t})
		}
	}
	l.s.record(t, l.still(func() {
		l.logged = max(l.logged, t.Zxid)
		l.commit()
	}))
}

// commit commits what a quorum has logged. The leader need not be part of that quorum (Leader.tryToCommit).
func (l *leader) commit() {
	s := l.s
	for l.phase == broadcast && s.applied < s.log.Len() {
		t := s.log.Entries[s.applied]
		if !l.backed(l.logged >= t.Zxid, func(f *learner) bool { return f.logged >= t.Zxid }) {
			return
		}
		for _, f := range l.learners {
			if f.forwards && s.isVoter(f.peer) {
				f.send(&commit{zxid: t.Zxid})
			} else if f.forwards {
				f.send(&inform{txn: t})
			}
		}
		s.commit(t.Zxid, l.id)
	}
}
