package patroni

import (
	"slices"
	"time"

	"statefulsim/sim/trace"
)

// walTimeout is how long either end of a silent stream waits: PostgreSQL's wal_sender_timeout and wal_receiver_timeout.
const walTimeout = time.Minute

// position is a place in a WAL. Two WALs are the same up to there if the sums are.
type position struct {
	Length int
	Sum    uint64
}

// The messages of streaming replication.
type (
	// poll asks for the WAL after what the standby has. It repeats that each second, which also makes up for lost messages.
	poll struct{ Has, Flushed position }
	// keepalive answers a poll that needs no WAL.
	keepalive position
	wal       struct {
		After   position
		Records []record
	}
	// flushed says how much is on the standby's disk.
	flushed    position
	disconnect struct{}
)

func (poll) Routine()       {}
func (keepalive) Routine()  {}
func (disconnect) Routine() {}

func (w wal) Size() int      { return walBytes * len(w.Records) }
func (w wal) String() string { return trace.Entries(len(w.Records)).String() }

// sender is the primary's end of a stream.
type sender struct {
	name          string
	sent, flushed int
	silence       int // in ticks
}

func (g *postgres) at(length int) position {
	if length == 0 {
		return position{}
	}
	return position{length, g.wal.Entries[length-1].Sum}
}

// has reports whether a position is in its own WAL.
func (g *postgres) has(at position) bool { return at.Length <= g.wal.Len() && g.at(at.Length) == at }

func (g *postgres) sender(name string) *sender {
	if at := slices.IndexFunc(g.senders, func(s *sender) bool { return s.name == name }); at >= 0 {
		return g.senders[at]
	}
	return nil
}

// connect sets primary_conninfo; "" is none.
func (p *Patroni) connect(upstream string) {
	if upstream == p.upstream {
		return
	}
	if p.upstream != "" {
		p.Send(p.upstream, disconnect{})
	}
	p.upstream, p.streaming, p.diverged = upstream, false, ""
	p.poll()
}

func (p *Patroni) poll() {
	if p.upstream != "" {
		p.Send(p.upstream, poll{p.at(p.wal.Len()), p.at(p.wal.Durable())})
	}
}

func (p *Patroni) tick() {
	const limit = int(walTimeout / time.Second)
	p.senders = slices.DeleteFunc(p.senders, func(s *sender) bool {
		s.silence++
		return s.silence > limit
	})
	if p.silence++; p.silence > limit {
		p.streaming = false
	}
	p.poll()
}

// Busy reports whether a stream is silent, or behind.
func (p *Patroni) Busy() bool {
	return p.streaming && p.silence > 2 || slices.ContainsFunc(p.senders, func(s *sender) bool { return s.silence > 2 || s.flushed < s.sent })
}

// polled streams to a standby whose WAL is a part of the primary's.
func (p *Patroni) polled(from string, m poll) {
	if p.state != asPrimary || !p.has(m.Has) {
		if p.task != stopping {
			p.Send(from, disconnect{})
		}
		return
	}
	s := p.sender(from)
	if s == nil {
		s = &sender{name: from}
		p.senders = append(p.senders, s)
	}
	if s.sent, s.silence = m.Has.Length, 0; !p.ship(s) {
		p.Send(from, keepalive(m.Has))
	}
	p.confirmed(from, m.Flushed)
}

// ship sends a standby what it lacks, and reports whether there was any.
func (p *Patroni) ship(s *sender) bool {
	end := p.wal.Durable()
	if s.sent >= end {
		return false
	}
	p.Send(s.name, wal{p.at(s.sent), p.wal.Entries[s.sent:end]})
	if s.sent = end; p.Bug == bugSentIsFlushed {
		s.flushed = end
	}
	return true
}

func (p *Patroni) confirmed(from string, at position) {
	if s := p.sender(from); s != nil && p.has(at) {
		s.flushed = max(s.flushed, at.Length)
		p.acknowledge()
	}
}

// receive appends what continues the standby's WAL.
func (p *Patroni) receive(from string, m wal) {
	if from != p.upstream || !p.has(m.After) {
		return
	}
	known := min(p.wal.Len()-m.After.Length, len(m.Records))
	if known > 0 && m.Records[known-1] != p.wal.Entries[m.After.Length+known-1] {
		return
	}
	if p.streaming, p.silence, p.diverged = true, 0, ""; known == len(m.Records) {
		return
	}
	p.wal.Append(m.Records[known:]...)
	p.wal.Sync(func() {
		if p.upstream == from {
			p.replay(p.wal.Durable())
			p.Send(from, flushed(p.at(p.wal.Durable())))
		}
	})
}

func (p *Patroni) disconnected(peer string) {
	p.senders = slices.DeleteFunc(p.senders, func(s *sender) bool { return s.name == peer })
	if peer == p.upstream {
		p.streaming = false
	}
}
