package mongo

import (
	"cmp"
	"fmt"
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// op is an entry of the oplog: a write, or the no-op with which a primary begins.
type op struct {
	Term       uint64
	Key, Value string `json:",omitempty"`
}

// fetch asks a sync source for what follows an entry. The answer waits until there is something.
type fetch struct {
	By    string
	After opTime
}

func (fetch) Routine() {}

// batch has the source's whole oplog, so that the receiver can look for the common point. Only the new entries count for its size.
type batch struct {
	After opTime
	Oplog []op
	Term  uint64
}

func (b batch) Size() int      { return 100 + 100*max(1, len(b.Oplog)-b.After.Index) }
func (b batch) String() string { return fmt.Sprintf("up to entry %d", len(b.Oplog)) }

// waiter is a write that waits for a majority.
type waiter struct {
	index  int
	answer workload.Reply
}

const errSteppedDown = workload.Doubt("primary stepped down while waiting for replication")

// Handle answers a client. Other members name the primary, as hello does.
func (s *Server) Handle(request any, answer workload.Reply) {
	read, reads := request.(workload.Read)
	switch {
	case reads && (s.writable || read.Stale && s.role() == secondary && !s.Host.Stopping()):
		answer(s.find(read), nil)
	case s.writable && s.yielding == nil:
		s.write(request.(workload.Write), answer)
	case s.leader != "" && s.leader != s.ID:
		answer(nil, workload.Elsewhere{IP: s.AddressOf(s.leader)})
	default:
		answer(nil, workload.ErrNotPrimary)
	}
}

// find returns the last value of a register, or with the read concern majority the last that cannot be rolled back.
func (s *Server) find(r workload.Read) workload.Value {
	at := s.latest[r.Key]
	for r.Level == lang.MongoMajority && at > 0 && (at > s.commit || s.oplog.Entries[at-1].Key != r.Key) {
		at--
	}
	if at == 0 {
		return workload.Value{}
	}
	return workload.Value{Value: s.oplog.Entries[at-1].Value, Found: true}
}

func (s *Server) write(w workload.Write, answer workload.Reply) {
	s.append(op{s.Term, w.Key, w.Value})
	if cmp.Or(w.Level, s.writeConcern, s.Config.implicitConcern()) == lang.MongoOne {
		answer(nil, nil)
	} else {
		s.waiting = append(s.waiting, waiter{s.oplog.Len(), answer})
	}
}

// append adds entries, passes them on, and reports when they are in the journal.
func (s *Server) append(ops ...op) {
	for i, o := range ops {
		s.latest[o.Key] = s.oplog.Len() + i + 1
	}
	s.oplog.Append(ops...)
	cursors := s.cursors
	s.cursors = nil
	for _, f := range cursors {
		s.serveFetch(f)
	}
	s.oplog.Sync(func() {
		if s.leader == s.ID {
			s.lead()
		} else if s.leader != "" {
			s.Send(s.leader, heartbeat{s.report(), true})
		}
	})
}

func (s *Server) index() {
	s.latest = map[string]int{}
	for i, o := range s.oplog.Entries {
		s.latest[o.Key] = i + 1
	}
}

// advance moves the commit point to the last entry of this term that a majority has journaled ("Commit Point Propagation").
func (s *Server) advance() {
	var durable []int
	for _, name := range s.voters {
		at := end(s.oplog.Entries[:s.oplog.Durable()])
		if p := s.peer(name); name != s.ID {
			if at = p.Durable; p.Term != s.Term {
				continue
			}
		}
		if at.Term == s.Term {
			durable = append(durable, at.Index)
		}
	}
	needs := min(s.majority(), s.Config.bearers())
	if s.Bug == bugCommit {
		needs = max(1, needs-1)
	}
	if slices.Sort(durable); len(durable) >= needs {
		s.commit = min(s.oplog.Len(), max(s.commit, durable[len(durable)-needs]))
	}
	for ; len(s.waiting) > 0 && s.waiting[0].index <= s.commit; s.waiting = s.waiting[1:] {
		s.waiting[0].answer(nil, nil)
	}
}

// freshest returns the member that is furthest ahead of this one, or "".
func (s *Server) freshest() (best string) {
	last := s.last()
	for _, m := range s.Config.Members {
		if p := s.peer(m.Name); p.up && (p.Role == primary || p.Role == secondary) && p.Last.after(last) {
			best, last = m.Name, p.Last
		}
	}
	return best
}

// pull fetches from the primary or, without one, from whoever is ahead. It asks again only for a reason, or if the source is a new one.
func (s *Server) pull(again bool) {
	role, source := s.role(), s.leader
	if role != secondary && role != startup2 && role != primary || s.writable || s.copying {
		s.source = ""
		return
	}
	if source == "" || source == s.ID {
		source = s.freshest()
	}
	if source != "" && (again || source != s.source) {
		s.Send(source, fetch{s.ID, s.position()})
	}
	s.source = source
}

// position returns from where it needs the oplog. An initial sync that was interrupted begins again.
func (s *Server) position() opTime {
	if !s.Cloned {
		return opTime{}
	}
	return s.last()
}

func (s *Server) serveFetch(f fetch) {
	s.cursors = slices.DeleteFunc(s.cursors, func(old fetch) bool { return old.By == f.By })
	if s.position().after(f.After) {
		s.Send(f.By, batch{f.After, s.entries(), s.Term})
	} else {
		s.cursors = append(s.cursors, f)
	}
}

func (s *Server) fetched(from string, b batch) {
	if s.enter(b.Term); from != s.source || b.After != s.position() || s.writable || s.copying {
		return
	}
	if from == s.leader {
		s.quiet = 0
	}
	if !s.Cloned {
		s.clone(from, b.Oplog)
		return
	}
	s.rollBack(from, b.Oplog)
	s.append(b.Oplog[s.oplog.Len():]...)
	s.pull(true)
}

// rollBack drops the entries after the last one that the source has too ("Rollback").
func (s *Server) rollBack(from string, theirs []op) {
	common := s.oplog.Len()
	for !contains(theirs, end(s.oplog.Entries[:common])) {
		common--
	}
	if common < s.oplog.Len() {
		s.TellFact(trace.Headline, trace.VerbLog, "",
			fmt.Sprintf("ROLLBACK of %v that %s does not have", trace.Entries(s.oplog.Len()-common), from), trace.Discarded(s.oplog.Len()-common))
		s.cut(common)
	}
}

func (s *Server) cut(keep int) {
	s.oplog.Cut(keep)
	s.commit = min(s.commit, keep)
	s.index()
}

// clone is the initial sync. It takes as long as the disk needs for the data, of which a set has none before its first write.
func (s *Server) clone(from string, theirs []op) {
	var bytes int64
	if slices.ContainsFunc(theirs, func(o op) bool { return o.Key != "" }) {
		bytes = s.Options.DataSize()
	}
	s.copying = true
	s.Tell(trace.Normal, trace.VerbLog, "", "initial sync from "+from)
	s.Host.Disk().Transfer(bytes, s.Later(func() {
		s.cut(0)
		s.append(theirs...)
		s.oplog.Sync(func() {
			s.copying, s.Cloned = false, true
			s.save()
			s.beatAll()
			s.pull(true)
		})
	}))
}
