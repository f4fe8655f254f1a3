package kafka

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

// message is a record of a partition.
type message struct {
	Epoch      int    `json:",omitempty"` // of the leader that took it
	Key, Value string `json:",omitempty"`
}

// line is an entry of the one file that has all partitions: it keeps the records before an offset, and adds one unless it only truncates.
type line struct {
	Partition, Offset, Watermark int
	message
}

// storage is what a broker has on its disk.
type storage struct {
	file     *member.Log[line]
	replicas []*replica // by partition, including those that it does not keep
	clean    cleanShutdown
	copies   copies
	dirty    bool // the kernel is going to write the file back
}

// cleanShutdown is the file .kafka_cleanshutdown, with the checkpoint of high watermarks.
type cleanShutdown struct {
	Epoch      int
	Watermarks []int
}

// replica is a broker's copy of a partition.
type replica struct {
	number    int
	log       []message
	lines     []int // where each record is in the file
	watermark int
	leading   *leadership // nil unless it leads
	silent    int         // ticks since its leader answered
	level     bool        // it has fetched what it missed while it was out of sync
}

const (
	logFile, cleanFile, copiesFile = "segments.log", ".kafka_cleanshutdown", "copies"
	// writeBack is how long Linux leaves a write in the page cache (docs.kernel.org/admin-guide/sysctl/vm.html, dirty_expire_centisecs).
	writeBack = 30 * time.Second
)

func (s *Server) openStorage() {
	s.file = member.OpenLog[line](s.Node, logFile)
	s.replicas = replay(s.file.Entries)
	s.Read(copiesFile, &s.copies)
	if s.Read(cleanFile, &s.clean) {
		s.Remove(cleanFile)
	}
	for i, watermark := range s.clean.Watermarks {
		s.replicas = grown(s.replicas, i+1)
		s.replicas[i].watermark = min(watermark, len(s.replicas[i].log))
	}
}

func (s *Server) closeStorage(then func()) {
	s.file.Sync(func() {
		clean := cleanShutdown{Epoch: cmp.Or(s.session.epoch, s.clean.Epoch)}
		for _, r := range s.replicas {
			clean.Watermarks = append(clean.Watermarks, r.watermark)
		}
		s.Save(cleanFile, clean)
		then()
	})
}

func grown(replicas []*replica, count int) []*replica {
	for len(replicas) < count {
		replicas = append(replicas, &replica{number: len(replicas)})
	}
	return replicas
}

func replay(lines []line) (replicas []*replica) {
	for at, l := range lines {
		replicas = grown(replicas, l.Partition+1)
		replicas[l.Partition].apply(l, at)
	}
	return replicas
}

// apply never overwrites a record, since answers to fetches share the log.
func (r *replica) apply(l line, at int) {
	if l.Offset < len(r.log) {
		r.log, r.lines = slices.Clip(r.log[:l.Offset]), r.lines[:l.Offset]
	}
	if l.Epoch > 0 {
		r.log, r.lines = append(r.log, l.message), append(r.lines, at)
	}
	r.watermark = min(l.Watermark, len(r.log))
}

// store keeps the records of a replica before an offset, and adds others.
func (s *Server) store(r *replica, offset int, records ...message) {
	lines := []line{{Partition: r.number, Offset: offset, Watermark: r.watermark}}
	for i, m := range records {
		lines = append(lines[:i], line{r.number, offset + i, r.watermark, m})
	}
	for i, l := range lines {
		r.apply(l, s.file.Len()+i)
	}
	if s.file.Append(lines...); !s.dirty && !s.flushes {
		s.dirty = true
		s.After(writeBack, func() {
			s.dirty = false
			s.file.Sync(nil)
		})
	}
}

// flushed calls then when what it has stored counts: at once, unless it syncs each record.
func (s *Server) flushed(then func()) {
	if s.flushes {
		s.file.Sync(then)
	} else {
		then()
	}
}

// counted returns how many records of a replica count.
func (s *Server) counted(r *replica) int {
	if !s.flushes {
		return len(r.log)
	}
	end, _ := slices.BinarySearch(r.lines, s.file.Durable())
	return end
}

func (r *replica) lastEpoch() int {
	if len(r.log) == 0 {
		return 0
	}
	return r.log[len(r.log)-1].Epoch
}

// endOf returns the last epoch in the log that is not after this one, and where it ends (LeaderEpochFileCache.java, endOffsetFor).
func (r *replica) endOf(epoch int) epochEnd {
	end, _ := slices.BinarySearchFunc(r.log, epoch+1, func(m message, epoch int) int { return cmp.Compare(m.Epoch, epoch) })
	if end == 0 {
		return epochEnd{}
	}
	return epochEnd{r.log[end-1].Epoch, end}
}

// kept returns the replicas as the file has them.
func (s *Server) kept() []*replica {
	if s.file == nil || s.Running() {
		return s.replicas
	}
	return replay(s.file.Entries)
}

func history(replicas []*replica) map[string][]string {
	all := map[string][]string{}
	for _, r := range replicas {
		for _, m := range r.log {
			all[m.Key] = append(all[m.Key], m.Value)
		}
	}
	return all
}

// History returns the records of all its replicas.
func (s *Server) History() map[string][]string { return history(s.kept()) }

// ListLogs implements workload.Lister.
func (s *Server) ListLogs(inv *workload.Inventory) {
	for _, r := range s.kept() {
		workload.List(inv, r.log, (*message).effect)
	}
}

func (m *message) effect() workload.Entry { return workload.Entry{Key: m.Key, Value: m.Value} }

// Survivors returns for each partition the log of its leader. If that does not run, it is the best of the replicas that the controller could
// elect or, if their disks are gone, of the others.
func (s *Server) Survivors(members []workload.Member, _ workload.Member) map[string][]string {
	var servers []*Server
	newest := &metadata{}
	for _, m := range workload.Latest(members) {
		if other, is := m.(*Server); is {
			servers = append(servers, other)
			if cmp.Or(cmp.Compare(other.metadata.Born, newest.Born), cmp.Compare(other.metadata.Version, newest.Version)) > 0 {
				newest = other.metadata
			}
		}
	}
	var best []*replica
	ranks := map[int][]int{}
	for _, other := range servers {
		for i, r := range other.kept() {
			if rank := []int{other.claim(newest, r), r.lastEpoch(), len(r.log)}; slices.Compare(rank, ranks[i]) > 0 {
				best = grown(best, i+1)
				best[i], ranks[i] = r, rank
			}
		}
	}
	return history(best)
}

// claim returns 2 for the leader of a partition, 1 for a replica that could follow it, and otherwise 0.
func (s *Server) claim(m *metadata, r *replica) int {
	if r.number >= len(m.Partitions) {
		return 0
	}
	switch p := &m.Partitions[r.number]; {
	case p.Leader == s.ID && r.leading != nil:
		return 2
	case slices.Contains(p.heirs(), s.ID) && len(r.log) > 0:
		return 1
	}
	return 0
}
