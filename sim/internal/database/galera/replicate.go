package galera

import (
	"errors"
	"slices"
	"time"

	"statefulsim/sim/internal/database/mysqld"
	"statefulsim/sim/internal/workload"
)

var (
	errNotReady    = errors.New("WSREP has not yet prepared node for application use")
	errLostPrimary = workload.Doubt("not connected to Primary Component")
)

// writeID identifies a write: the member that has its client, that member's process, and a counter.
type writeID struct {
	Member string
	Born   stamp
	Number int
}

// write is a write that has its place in the order.
type write struct {
	mysqld.Row
	id writeID
}

// queue has the writes that a member has received and not committed. It is only in memory.
type queue struct {
	View   stamp
	After  mysqld.Position
	Writes []write
}

func (q queue) end() mysqld.Position {
	if n := len(q.Writes); n > 0 {
		return mysqld.Position{Count: q.After.Count + n, Digest: q.Writes[n-1].Digest}
	}
	return q.After
}

// passes reports whether one of its writes leads to a position.
func (q queue) passes(p mysqld.Position) bool {
	at := p.Count - q.After.Count - 1
	return 0 <= at && at < len(q.Writes) && q.Writes[at].Digest == p.Digest
}

// from returns the writes after so many.
func (q queue) from(count int) []write {
	return slices.Clip(q.Writes[min(len(q.Writes), max(0, count-q.After.Count)):])
}

// The messages that replicate a write.
type (
	// writeSet asks the leader for a place in the order.
	writeSet struct {
		View       stamp
		ID         writeID
		Key, Value string
	}
	// ordered has the writes after so many. All members have received Safe writes; -1 until all have installed the view.
	ordered struct {
		View   stamp
		After  int
		Writes []write
		Safe   int
	}
	// received says how many writes a member has, and how many it knows to be safe.
	received struct {
		View        stamp
		Count, Safe int
	}
)

func (m writeSet) String() string { return m.Key + "=" + m.Value }
func (ordered) Routine()          {}
func (received) Routine()         {}

// waiting is the write of a client of this member.
type waiting struct {
	writeSet
	answer workload.Reply
}

// replication is a member's part in committing writes.
type replication struct {
	queue    queue
	safe     int
	written  int
	clients  []waiting
	flushing bool

	installed   *install
	installedAt int                 // in ticks
	has         map[string]received // for the leader: the last answer of each member
	placed      map[writeID]bool    // for the leader: the writes of this view
}

func (s *Server) works(view stamp) bool { return s.primary && !s.halted && view == s.view.ID }

func (s *Server) write(w workload.Write, answer workload.Reply) {
	if s.written++; s.Bug == bugAnswersEarly {
		answer(nil, nil)
	}
	s.clients = append(s.clients, waiting{writeSet{ID: writeID{s.ID, s.born, s.written}, Key: w.Key, Value: w.Value}, answer})
	s.submit(s.clients[len(s.clients)-1].writeSet)
}

func (s *Server) submit(m writeSet) {
	switch m.View = s.view.ID; {
	case !s.works(m.View) || len(s.joiners) > 0 && s.donorBlocks:
	case s.view.Leader == s.ID:
		s.onWriteSet(m)
	default:
		s.Send(s.view.Leader, m)
	}
}

// submitAll repeats the writes of its clients that have no place yet.
func (s *Server) submitAll() {
	if len(s.clients) == 0 {
		return
	}
	queued := map[writeID]bool{}
	for _, w := range s.queue.Writes {
		queued[w.id] = true
	}
	for _, c := range slices.Clone(s.clients) {
		if !queued[c.ID] {
			s.submit(c.writeSet)
		}
	}
}

func (s *Server) failWrites() {
	for _, c := range s.clients {
		c.answer(nil, errLostPrimary)
	}
	s.clients = nil
}

func (s *Server) beginOrdering() {
	s.safe, s.has, s.placed = -1, map[string]received{}, map[writeID]bool{}
	s.acknowledge()
	s.submitAll()
}

func (s *Server) onWriteSet(m writeSet) {
	if !s.works(m.View) || s.placed[m.ID] {
		return
	}
	end := s.queue.end()
	row, _ := end.Next(m.Key, m.Value)
	s.placed[m.ID], s.queue.Writes = true, append(s.queue.Writes, write{row, m.ID})
	s.SendAll(s.voters, ordered{s.view.ID, end.Count, s.queue.from(end.Count), s.safe})
	s.acknowledge()
}

func (s *Server) onOrdered(m ordered) {
	if !s.works(m.View) {
		return
	}
	s.peer(s.view.Leader).silent = 0
	if have := s.queue.end().Count; m.After <= have {
		s.queue.Writes = append(s.queue.Writes, m.Writes[min(len(m.Writes), have-m.After):]...)
	}
	s.safe = max(s.safe, m.Safe)
	s.commit()
	s.acknowledge()
}

func (s *Server) acknowledge() {
	m := received{s.view.ID, s.queue.end().Count, s.safe}
	if s.view.Leader == s.ID {
		s.onReceived(s.ID, m)
	} else {
		s.Send(s.view.Leader, m)
	}
}

// onReceived commits what every member of the view has. So one dead member stops all writes until a view without it is installed.
func (s *Server) onReceived(from string, m received) {
	if !s.works(m.View) {
		return
	}
	if from != s.ID {
		s.peer(from).silent = 0
	}
	s.has[from] = received{m.View, max(m.Count, s.has[from].Count), m.Safe}
	if len(s.has) < len(s.voters) {
		return
	}
	safe := s.queue.end().Count
	for _, name := range s.voters {
		safe = min(safe, s.has[name].Count)
	}
	if safe > s.safe {
		s.safe = safe
		s.SendAll(s.voters, ordered{View: s.view.ID, Safe: safe})
		s.commit()
	}
}

// commit applies the safe writes. A client gets its answer when its own member has synced the write; the others may not have applied it yet.
func (s *Server) commit() {
	if s.behind || s.safe < 0 {
		return
	}
	s.listening = true
	var answers []workload.Reply
	for len(s.queue.Writes) > 0 && s.queue.After.Count < s.safe {
		w := s.queue.Writes[0]
		s.table.Add(w.Row)
		s.queue.After, s.queue.Writes = s.table.End(), s.queue.Writes[1:]
		if at := slices.IndexFunc(s.clients, func(c waiting) bool { return c.ID == w.id }); at >= 0 {
			answers, s.clients = append(answers, s.clients[at].answer), slices.Delete(s.clients, at, at+1)
		}
	}
	if s.table.Durable() < s.table.Len() || !s.view.Worked {
		s.flush(answers)
	}
}

// flush syncs the log, and answers. With innodb_flush_log_at_trx_commit at 0 or 2 it answers first, and syncs once a second.
func (s *Server) flush(answers []workload.Reply) {
	id := s.view.ID
	answer := func() {
		for _, reply := range answers {
			reply(nil, nil)
		}
	}
	if s.flushesCommits || !s.view.Worked {
		s.table.Sync(func() { s.viewWorked(id); answer() })
		return
	}
	if answer(); !s.flushing {
		s.flushing = true
		s.After(time.Second, func() { s.flushing = false; s.table.Sync(nil) })
	}
}

// repeat sends again what may have been lost.
func (s *Server) repeat() {
	if s.round != nil {
		s.askForExchanges()
	}
	if !s.works(s.view.ID) {
		return
	}
	s.submitAll()
	for _, name := range s.voters {
		switch has, installed := s.has[name]; {
		case name == s.ID || s.view.Leader != s.ID:
		case !installed:
			s.Send(name, s.installed)
			s.Send(name, ordered{View: s.view.ID, Safe: s.safe})
		case has.Count < s.queue.end().Count || has.Safe < s.safe:
			s.Send(name, ordered{s.view.ID, max(has.Count, s.queue.After.Count), s.queue.from(has.Count), s.safe})
		}
	}
}
