// Package single is a database server without peers: one process and its files. Each pod of a set is a database of its own.
package single

import (
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

// The deliberate bugs.
const (
	answersFirst = "single-answers-before-writing"
	neverSyncs   = "single-never-syncs"
	skipsLast    = "single-recovery-skips-last-entry"
)

// Kind is the program of the kind single.
var Kind = workload.Kind{Name: "single", New: New, Bugs: []workload.Bug{
	{Name: answersFirst, Doc: "A single server acknowledges writes that are only in its memory.", CaughtBy: "no-acknowledged-write-lost"},
	{Name: neverSyncs, Doc: "A single server leaves the sync of its log to the kernel.", CaughtBy: "no-acknowledged-write-lost"},
	{Name: skipsLast, Doc: "A single server drops the last entry of its log when it starts.", CaughtBy: "no-acknowledged-write-lost"},
}}

// Server is the process.
type Server struct {
	*member.Node
	data *Data
}

// New returns a server that has not booted.
func New(host workload.Host) workload.Program {
	s := &Server{}
	s.Node = member.New(host, s)
	return s
}

func (s *Server) Open() {
	s.data = Open(s.Node, s.persistence())
	if n := len(s.data.Entries); s.Bug == skipsLast && n > 0 {
		s.data.Replace(s.data.Entries[:n-1], "")
	}
}

func (s *Server) persistence() Persistence {
	mode := lang.Settings[lang.SingleSettings](&s.Options).Persistence
	switch s.Bug {
	case answersFirst:
		mode = lang.SnapshotsOnly
	case neverSyncs:
		mode = lang.SyncLazily
	}
	if s.Options.Preset == lang.RedisPreset {
		return OfRedis(mode, s.Image(), s.Host.Settings())
	}
	return Persistence{Mode: mode, points: usualPoints}
}

func (s *Server) Handle(request any, answer workload.Reply) {
	switch r := request.(type) {
	case workload.Read:
		answer(s.data.Get(r.Key), nil)
	case workload.Write:
		s.change(Entry{Key: r.Key, Value: r.Value}, answer)
	}
}

func (s *Server) change(e Entry, answer workload.Reply) {
	if s.Host.Stopping() {
		answer(nil, workload.ErrRefused)
		return
	}
	s.data.Add([]Entry{e}, func() { answer(nil, nil) })
}

// Drop implements workload.Dropper. The next write creates the table again.
func (s *Server) Drop(table string, answer workload.Reply) {
	if !s.Running() {
		answer(nil, workload.ErrRefused)
		return
	}
	s.Later(func() { s.change(Entry{Key: table, Drops: true}, answer) })()
}

// Leave puts everything on the disk, if the server keeps anything there.
func (s *Server) Leave(ended func()) { s.data.Flush(func() { s.Node.Leave(ended) }) }

func (s *Server) Status() workload.MemberState {
	n := uint64(len(s.data.Entries))
	return workload.MemberState{Role: "standalone", LastIndex: n, Commit: n, Applied: n}
}

func (s *Server) History() map[string][]string { return s.data.History() }

// ListLogs implements workload.Lister.
func (s *Server) ListLogs(inv *workload.Inventory) { s.data.ListLogs(inv) }

// Survivors returns what any of the servers has.
func (s *Server) Survivors(members []workload.Member, _ workload.Member) map[string][]string {
	return workload.Union(members)
}
