package voting

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/internal/database/partitions/quorum"
	"statefulsim/sim/internal/workload"
)

// storage is what a member keeps on its disk.
type storage struct {
	store    time.Duration // when its directory was first used, which tells it from earlier ones of the same pod
	metaFile *quorum.File[value]
	file     *quorum.File[value] // the logs of all parts
	syncDue  bool
}

func (s *Server) openFiles() {
	if !s.Read("store", &s.store) {
		s.store = s.Host.Now() + 1
		s.Save("store", s.store)
	}
	s.metaFile, s.file = quorum.OpenFile[value](s.Node, "meta"), quorum.OpenFile[value](s.Node, "parts")
	s.file.Lazy = s.syncEvery > 0
	s.meta = s.open(groupID{}, s.metaFile)
	var applied int
	s.Read("applied", &applied)
	s.apply(min(max(applied, s.meta.Commit()), s.meta.Last()))
}

// learn applies the map up to a committed entry, and remembers that: after a restart it needs the map before it has met anybody.
func (s *Server) learn(index int) {
	if index > s.applied {
		s.apply(index)
		s.metaFile.Flush(func() { s.Save("applied", index) })
		s.changed()
	}
}

// syncLater schedules the periodic sync of software that answers before it syncs.
func (s *Server) syncLater() {
	if s.file.Lazy && s.file.Dirty() && !s.syncDue {
		s.syncDue = true
		s.After(s.syncEvery-(s.Host.Now()-s.Began)%s.syncEvery, func() {
			s.syncDue = false
			s.file.Flush(nil)
		})
	}
}

// History returns the writes in its copies.
func (s *Server) History() map[string][]string { return bestOf([]*Server{s}) }

// ListLogs implements workload.Lister.
func (s *Server) ListLogs(inv *workload.Inventory) {
	if s.file == nil {
		return
	}
	logOf := s.file.Log
	if s.Host.Ended() {
		onDisk := s.file.Logs()
		logOf = func(group int) []quorum.Entry[value] { return onDisk[group] }
	}
	for _, g := range s.parts {
		workload.List(inv, logOf(g.id.number()), effect)
	}
}

func effect(e *quorum.Entry[value]) workload.Entry {
	if e.Value == nil {
		return workload.Entry{}
	}
	return workload.Entry{Key: e.Value.Key, Value: e.Value.Value}
}

// Survivors returns for each part the writes of the copy that would win an election.
func (s *Server) Survivors(members []workload.Member, _ workload.Member) map[string][]string {
	var servers []*Server
	for _, m := range workload.Latest(members) {
		if server, is := m.(*Server); is {
			servers = append(servers, server)
		}
	}
	return bestOf(servers)
}

func bestOf(servers []*Server) map[string][]string {
	all := map[string][]string{}
	if servers = slices.DeleteFunc(servers, func(s *Server) bool { return s.file == nil }); len(servers) == 0 {
		return all
	}
	parts := slices.MaxFunc(servers, func(a, b *Server) int { return cmp.Compare(a.applied, b.applied) }).parts
	best := make([][]quorum.Entry[value], len(parts))
	for _, s := range servers {
		logs := s.file.Logs()
		for i, g := range parts {
			if log := logs[g.id.number()]; cmp.Or(cmp.Compare(lastTerm(log), lastTerm(best[i])), cmp.Compare(len(log), len(best[i]))) > 0 {
				best[i] = log
			}
		}
	}
	for _, e := range slices.Concat(best...) {
		if e.Value != nil {
			all[e.Value.Key] = append(all[e.Value.Key], e.Value.Value)
		}
	}
	return all
}

func lastTerm(log []quorum.Entry[value]) uint64 {
	if len(log) == 0 {
		return 0
	}
	return log[len(log)-1].Term
}
