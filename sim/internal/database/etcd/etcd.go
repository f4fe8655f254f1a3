// Package etcd is a model of etcd: Raft with pre-vote and check-quorum, and a list of members that somebody must change. Comments name files of
// etcd-io/raft (raft.go, node.go) and of the folder server of etcd-io/etcd (all others).
package etcd

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Kind is etcd.
var Kind = workload.Kind{Name: "etcd", New: New, Bugs: []workload.Bug{
	{Name: bugCommit, Doc: "An etcd leader commits an entry when half of the members, rounded down, have it.", CaughtBy: "leader-completeness"},
	{Name: bugRead, Doc: "An etcd follower answers a read before it has applied the entries up to the read index.", CaughtBy: "linearizable"},
	{Name: bugVote, Doc: "An etcd member votes for a candidate without comparing their logs.", CaughtBy: "leader-completeness"},
}}

const (
	bugCommit = "etcd-commits-without-majority"
	bugRead   = "etcd-reads-before-applying"
	bugVote   = "etcd-votes-for-any-log"
)

// The roles of a member.
const (
	starting     = "Starting"
	follower     = "Follower"
	preCandidate = "PreCandidate"
	candidate    = "Candidate"
	leader       = "Leader"
)

// Server is a member of an etcd cluster.
type Server struct {
	*member.Node
	settings
	storage

	role    string
	leader  seat           // zero if it knows none
	trouble *trace.Trouble // why it has no leader
	elapsed int            // ticks since it heard from the leader; for the leader, since it last counted its followers
	timeout int            // at how many it calls an election
	votes   map[uint64]bool
	backers []string // the pods of those votes

	members roster
	heard   map[string]bool          // since the last roll call
	missing []string                 // at the last roll call, and ever since
	back    map[string]time.Duration // when each stopped being missing
	leading *leadership              // nil unless it leads

	applied   int
	digest    uint64
	values    map[string]string
	requests  []*request
	lastRef   uint64            // its upper half stands for the process
	forwarded map[string]uint64 // the last proposal of each follower

	flags   flags
	listing *listing // an answer to its question for the members, while it starts
	leaving func()   // ends the process after SIGTERM
}

// New returns a member that has not booted.
func New(host workload.Host) workload.Program {
	s := &Server{role: starting, trouble: asking, heard: map[string]bool{}, back: map[string]time.Duration{}, values: map[string]string{}}
	s.forwarded = map[string]uint64{}
	s.Node = member.New(host, s)
	return s
}

func (s *Server) self() seat { return seat{Name: s.ID, ID: s.hard.ID} }

// Status returns the member's state.
func (s *Server) Status() workload.MemberState {
	state := workload.MemberState{
		Role: s.role, Leads: s.role == leader, Seeks: s.role == preCandidate || s.role == candidate, Leader: s.leader.Name,
		Term: s.hard.Term, LastIndex: uint64(len(s.entries)), Commit: uint64(s.applied), Applied: uint64(s.applied), Digest: s.digest,
		Voters: s.members.names, Missing: s.missing, Needs: s.members.quorum(), Relays: true,
	}
	switch {
	case s.leader.ID == 0:
		state.Trouble = s.trouble
	case !s.published():
		state.Trouble = publishing
	}
	return state
}

// History returns the writes in its log. Those that are not committed yet will be, if it becomes the leader.
func (s *Server) History() map[string][]string { return workload.History(s.kept(), (*entry).effect) }

// ListLogs implements workload.Lister.
func (s *Server) ListLogs(inv *workload.Inventory) { workload.List(inv, s.kept(), (*entry).effect) }

func (e *entry) effect() workload.Entry { return workload.Entry{Key: e.Key, Value: e.Value} }

// Survivors returns what the leader has or, without one, the member that would win an election.
func (s *Server) Survivors(members []workload.Member, primary workload.Member) map[string][]string {
	members = slices.DeleteFunc(workload.Latest(members), func(m workload.Member) bool { _, is := m.(*Server); return !is })
	return workload.Furthest(members, primary, func(a, b workload.Member) bool { return end(a.(*Server).kept()).compare(end(b.(*Server).kept())) > 0 })
}

// position is a place in a log.
type position struct {
	Term  uint64
	Index int
}

func end(log []entry) position {
	if len(log) == 0 {
		return position{}
	}
	return position{log[len(log)-1].Term, len(log)}
}

func (p position) compare(o position) int {
	return cmp.Or(cmp.Compare(p.Term, o.Term), cmp.Compare(p.Index, o.Index))
}
