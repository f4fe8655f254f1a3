package sentinel

import (
	"fmt"
	"slices"
	"time"

	"statefulsim/sim/internal/database/single"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// The defaults of redis.conf.
const (
	ackPeriod   = time.Second
	replTimeout = time.Minute
	syncDelay   = 5 * time.Second       // repl-diskless-sync-delay
	backlogSize = (1 << 20) / entrySize // repl-backlog-size, in entries
)

// history says of which stream of changes a server's data are a beginning.
type history struct {
	id          string // the replication ID
	formerID    string // the one before it was promoted or restarted
	formerUntil int    // … which is valid up to this offset
	backlog     int    // the offset from which it has kept the stream
	count       int    // of its IDs and its connections
}

// continues reports whether a replica needs only what comes after its offset (masterTryPartialResynchronization).
func (h *history) continues(m psync, end int) bool {
	known := m.id == h.id || m.id != "" && m.id == h.formerID && m.offset <= h.formerUntil
	return known && max(h.backlog, end-backlogSize) <= m.offset && m.offset <= end
}

// upstream is the link of a replica to its primary.
type upstream struct {
	address
	connection
	peer     string // the pod that has answered; "" if none has
	online   bool
	silent   time.Duration
	lost     bool          // it has been online
	unlinked time.Duration // for how long it has not been since
}

// replica is a replica as its primary sees it.
type replica struct {
	address
	connection
	waits  bool // for a full copy
	offset int  // that it has acknowledged; -1 until it has
	silent time.Duration
}

// follow makes it the replica of an address, or with zero a primary.
func (s *server) follow(primary address) {
	if s.upstream != nil && s.upstream.peer != "" {
		s.reply(s.upstream.peer, disconnect{s.upstream.connection})
	}
	rewrite(s.Process, redisConf, s.redisFile, primary)
	s.count++
	if primary == (address{}) {
		s.upstream, s.priority = nil, usualPriority
		s.rename(fmt.Sprint(s.ID, "/", s.Birth, "/", s.count))
		return
	}
	s.dropReplicas()
	s.upstream = &upstream{address: primary, connection: connection{s.Birth, s.count}}
	s.checkIn()
}

// rename continues the history under another ID. Its replicas connect again to learn that (shiftReplicationId).
func (s *server) rename(id string) {
	if id != s.id {
		s.formerID, s.formerUntil, s.id, s.data.Label = s.id, len(s.data.Entries), id, id
		s.dropReplicas()
	}
}

func (s *server) dropReplicas() {
	for _, r := range s.replicas {
		s.send(r.address, disconnect{r.connection})
	}
	s.replicas = nil
}

// checkIn tells the primary how far the replica is.
func (s *server) checkIn() {
	switch u, offset := s.upstream, len(s.data.Entries); {
	case u.online:
		s.reply(u.peer, ack{connection: u.connection, offset: offset})
	case !u.lost || s.Bug != givesUp:
		s.send(u.address, psync{connection: u.connection, id: s.id, offset: offset})
	}
}

// unlink ends the connection to the primary. The next tick opens another.
func (s *server) unlink() {
	s.count++
	u := s.upstream
	u.connection, u.peer, u.lost, u.online, u.silent = connection{s.Birth, s.count}, "", u.lost || u.online, false, 0
}

func (s *server) closed(peer string) {
	s.replicas = slices.DeleteFunc(s.replicas, func(r *replica) bool { return r.Pod == peer })
	if s.upstream != nil && s.upstream.peer == peer {
		s.unlink()
	}
}

func (s *server) tickReplication() {
	for _, r := range s.replicas {
		r.silent += ackPeriod
	}
	s.replicas = slices.DeleteFunc(s.replicas, func(r *replica) bool { return r.silent > replTimeout })
	u := s.upstream
	if u == nil {
		return
	}
	if u.silent += ackPeriod; u.silent > replTimeout {
		s.unlink()
	}
	if u.lost && !u.online {
		u.unlinked += ackPeriod
	}
	s.checkIn()
}

func (s *server) replicate(from string, message any) {
	u := s.upstream
	switch m := message.(type) {
	case psync:
		s.accept(from, m)
	case ack:
		s.acknowledged(from, m)
	case resync:
		if u != nil && u.connection == m.connection && !u.online {
			s.resync(from, m)
		}
	case stream:
		if u != nil && u.connection == m.connection {
			s.streamed(from, m)
		}
	case disconnect:
		s.replicas = slices.DeleteFunc(s.replicas, func(r *replica) bool { return r.connection == m.connection })
		if u != nil && u.connection == m.connection {
			s.unlink()
		}
	}
}

func (s *server) replicaWith(c connection) *replica {
	if at := slices.IndexFunc(s.replicas, func(r *replica) bool { return r.connection == c }); at >= 0 {
		return s.replicas[at]
	}
	return nil
}

// accept answers a replica that connects. A replica can have replicas too, while its own link is up.
func (s *server) accept(from string, m psync) {
	if s.upstream != nil && !s.upstream.online {
		return
	}
	r, partial := s.replicaWith(m.connection), s.continues(m, len(s.data.Entries))
	if r == nil {
		r = &replica{address: address{from, s.AddressOf(from)}, connection: m.connection, offset: -1}
		s.replicas = append(slices.DeleteFunc(s.replicas, func(old *replica) bool { return old.Pod == from }), r)
		if s.reclaim(); !partial {
			s.copyTo(r)
		}
	}
	switch r.silent = 0; {
	case r.waits:
		s.send(r.address, stream{connection: r.connection})
	case partial:
		s.send(r.address, resync{connection: r.connection, id: s.id, entries: s.data.Entries[m.offset:]})
	default: // the copy was lost
		s.send(r.address, resync{r.connection, s.id, true, s.data.Entries})
	}
}

// reclaim reports again that it is the primary: the new replica may have passed for that.
func (s *server) reclaim() {
	if state := s.State(); s.upstream == nil && state.Leads && !state.Unchosen && state.Trouble == nil {
		s.Host.Serves(workload.Whole, s.Host.Causing())
	}
}

// copyTo sends all data to a replica, however few they are.
func (s *server) copyTo(r *replica) {
	r.waits = true
	s.After(syncDelay, func() {
		s.Host.Disk().Transfer(s.Options.DataSize(), s.Later(func() {
			if r.waits = false; slices.Contains(s.replicas, r) {
				s.send(r.address, resync{r.connection, s.id, true, s.data.Entries})
			}
		}))
	})
}

// acknowledged notes how far a replica is, and sends it what it lacks.
func (s *server) acknowledged(from string, m ack) {
	r := s.replicaWith(m.connection)
	if r == nil || r.waits || m.offset > len(s.data.Entries) {
		s.reply(from, disconnect{m.connection})
		return
	}
	r.offset, r.silent = max(r.offset, m.offset), 0
	s.send(r.address, stream{connection: r.connection, from: r.offset, entries: s.data.Entries[r.offset:]})
}

// resync brings a replica's link up.
func (s *server) resync(from string, m resync) {
	*s.upstream = upstream{address: s.upstream.address, connection: m.connection, peer: from, online: true}
	if m.full {
		s.tellCopy(from, m.entries)
		s.data.Replace(m.entries, m.id)
		s.history = history{id: m.id, backlog: len(m.entries), count: s.count}
		s.dropReplicas()
	} else {
		s.Tell(trace.Normal, trace.VerbCatchUp, "", "partial resync from "+from+": "+trace.Entries(len(m.entries)).String())
		s.rename(m.id)
		s.add(m.entries, func() {})
	}
	s.checkIn()
}

// tellCopy records a full resync, and what it destroys.
func (s *server) tellCopy(from string, entries []single.Entry) {
	own, same := s.data.Entries, 0
	for same < min(len(own), len(entries)) && own[same] == entries[same] {
		same++
	}
	what := "full resync from " + from + ": " + trace.Entries(len(entries)).String()
	if same == len(own) {
		s.Tell(trace.Normal, trace.VerbCatchUp, "", what)
		return
	}
	s.TellFact(trace.Headline, trace.VerbRewind, trace.ReasonRewound,
		what+"; it discards "+trace.Entries(len(own)-same).String()+" that "+from+" lacks", trace.Discarded(len(own)-same))
}

func (s *server) streamed(from string, m stream) {
	u, have := s.upstream, len(s.data.Entries)-m.from
	if u.peer, u.silent = from, 0; u.online && 0 <= have && have < len(m.entries) {
		s.add(m.entries[have:], func() {})
	}
}

// add applies changes and passes them on.
func (s *server) add(entries []single.Entry, then func()) {
	from := len(s.data.Entries)
	s.data.Add(entries, then)
	for _, r := range s.replicas {
		if !r.waits {
			s.send(r.address, stream{connection: r.connection, from: from, entries: entries})
		}
	}
}

// lacksReplicas reports whether min-replicas-to-write keeps the primary from writing (refreshGoodSlavesCount).
func (s *server) lacksReplicas() bool {
	good := 0
	for _, r := range s.replicas {
		if r.offset >= 0 && r.silent <= s.maxLag {
			good++
		}
	}
	return good < s.minReplicas
}

func (s *server) replicasHaveAll() bool {
	return !slices.ContainsFunc(s.replicas, func(r *replica) bool { return r.offset < len(s.data.Entries) })
}
