package zab

import (
	"time"

	"statefulsim/sim/trace"
)

// A learner that is refused tries again, since its leader may still be closing the election (Learner.connectToLeader).
const (
	connectTries = 5
	connectDelay = 100 * time.Millisecond
)

// follower is the state of a server that follows or observes.
type follower struct {
	connection
	s      *Server
	phase  phase
	age    time.Duration // in beats
	tries  int           // how many it has left, with this one
	logged zxid          // the last transaction that it may acknowledge

	refused bool // it waits for its next try
	loading bool // a snapshot is on its way
	acks    bool // it has acknowledged the leader
}

// follow connects to the server that it has elected.
func (s *Server) follow(tries int) {
	id := connectionID{learner: s.ID, dialed: s.Host.Now()}
	s.follower = &follower{s: s, tries: tries, connection: connection{node: s.Node, peer: s.vote.leader, header: header{id: id}, early: map[int]packet{}}}
	s.follower.send(&followerInfo{accepted: s.epochs.Accepted})
}

// still returns a function that does nothing once the server has left this leader.
func (f *follower) still(do func()) func() {
	return func() {
		if f.s.follower == f {
			do()
		}
	}
}

func (f *follower) tick() {
	s := f.s
	f.age++
	f.silent++
	switch {
	case f.phase == broadcast:
		if heard := f.heard; f.silent == beats(s.syncLimit) { // the socket's timeout ends within the next beat
			s.After(max(0, heard+f.silent*s.beat-s.Host.Now()), f.still(func() {
				if f.heard == heard {
					s.look("following " + f.peer + ", which has been silent for syncLimit")
				}
			}))
		}
	case f.age > beats(s.initLimit):
		if f.loading && f.silent <= 2 {
			s.stuck = s.tooSlow()
		}
		s.look("waiting for " + f.peer + " after initLimit")
	case f.id.accepted == 0 && !f.refused:
		f.resend()
	}
}

// closed handles the end of the connection.
func (f *follower) closed() {
	s := f.s
	if f.id.accepted != 0 || f.tries == 1 {
		s.look("following " + f.peer + ", which has closed the connection")
		return
	}
	f.refused = true
	s.After(connectDelay, f.still(func() { s.follow(f.tries - 1) }))
}

// take handles a packet, and reports whether it belongs to its connection.
func (f *follower) take(from string, p packet) bool {
	id := p.head().id
	if f.id.accepted == 0 && from == f.peer && id.dialed == f.id.dialed {
		f.id = id
	}
	if id != f.id || f.refused {
		return false
	}
	if _, ends := p.(*hangUp); ends {
		f.closed()
		return true
	}
	f.receive(p)
	if _, pings := p.(*ping); pings {
		f.ping()
	}
	for p := f.next(); p != nil && f.s.follower == f; p = f.next() {
		f.handle(p)
	}
	return true
}

func (f *follower) handle(p packet) {
	s := f.s
	switch p := p.(type) {
	case *leaderInfo:
		f.acceptEpoch(p.epoch)
	case *snap:
		f.loading = true
	case *newLeader:
		f.loading = false
		f.synchronise(p)
	case *upToDate:
		s.commit(p.committed, f.id)
		f.phase, s.stuck = broadcast, nil
	case *proposal:
		s.record(p.txn, f.still(func() { f.acknowledge(p.Zxid) }))
	case *commit:
		s.commit(p.zxid, f.id)
	case *inform:
		s.record(p.txn, func() {})
		s.commit(p.Zxid, f.id)
	}
}

// acceptEpoch promises to follow no earlier leader (Learner.registerWithLeader).
func (f *follower) acceptEpoch(epoch uint64) {
	s := f.s
	if f.phase = discovery; epoch < s.epochs.Accepted {
		// The real server tries again at once, for ever. The pause only saves work.
		s.stuck = s.aheadOfLeader(epoch)
		s.After(2*s.beat, f.still(func() { s.look("") }))
		return
	}
	answer := &ackEpoch{current: s.epochs.Current, last: s.last(), again: epoch == s.epochs.Accepted}
	s.promise(epochs{epoch, s.epochs.Current}, f.still(func() {
		f.phase = synchronisation
		f.send(answer)
	}))
}

// synchronise takes the leader's history. That must be on the disk before the epoch is: the epoch wins elections (ZOOKEEPER-4643).
func (f *follower) synchronise(p *newLeader) {
	s := f.s
	keep := countUpTo(s.log.Entries, p.after)
	if s.Bug == bugNoTrunc && p.how == "TRUNC" {
		keep = s.log.Len()
	}
	s.Tell(trace.Normal, trace.VerbCatchUp, "", p.String())
	s.replace(keep, p.txns)
	last := lastOf(s.log.Entries)
	s.log.Sync(f.still(func() {
		s.empty = false
		s.promise(epochs{s.epochs.Accepted, s.epochs.Accepted}, f.still(func() {
			f.acks, f.logged = true, max(f.logged, last)
			f.send(&ackNewLeader{last: f.logged})
		}))
	}))
}

func (f *follower) acknowledge(z zxid) {
	if z > f.logged {
		if f.logged = z; f.acks {
			f.send(&ack{zxid: z})
		}
	}
}
