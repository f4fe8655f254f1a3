package exporter

import (
	"slices"
	"strconv"
	"time"

	"statefulsim/controller/identity"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Server is the server that an exporter asks, at the instant of a scrape. Pods are named as in a MemberState.
type Server struct {
	workload.MemberState // only Pod is set if its kind of process has no members
	Past

	Database     string // the name of its set, or of the set that this one joins
	Version      string // the tag of its image
	Answers      bool   // its process runs, does not hang, and takes connections
	Started, Now time.Time
	Members      []workload.MemberState // the running members of its database, itself included
	DiskFull     bool
}

// Past answers the questions that the present states of the members leave open.
type Past interface {
	// Connected reports whether the server's connection to a pod's server is open. Silence ends it only after a timeout.
	Connected(pod string, timeout time.Duration) bool
	// Behind returns the age of the oldest write that its leader has and the server has not applied.
	Behind() time.Duration
	// LeadersSeen returns how many leaders the server has learned of since it started.
	LeadersSeen() int
}

// Listens reports whether a member takes connections from clients. Galera opens its port only when it has the data, and Patroni can run
// without PostgreSQL.
func (e *Exporter) Listens(m *workload.MemberState) bool {
	return e.BuiltIn || !slices.Contains([]string{"Disconnected", "Joiner", "Uninitialized", "Stopped", "starting"}, m.Role)
}

// replicationTimeout is the default of MySQL's replica_net_timeout, PostgreSQL's wal_receiver_timeout and Redis' repl-timeout.
const replicationTimeout = time.Minute

func primary(m *workload.MemberState) bool { return m.Leads || m.Role == workload.PrimaryRole }

// streams reports whether the server is a replica that is connected to its primary.
func (s *Server) streams() bool {
	return !primary(&s.MemberState) && s.Leader != "" && s.Leader != s.Pod && s.Connected(s.Leader, replicationTimeout) && s.Trouble == nil
}

// replicas returns how many replicas are connected to the server.
func (s *Server) replicas() float64 {
	return count(s.Members, func(m *workload.MemberState) bool {
		return m.Pod != s.Pod && m.Leader == s.Pod && m.Role != sentinelRole && m.Trouble == nil && s.Connected(m.Pod, replicationTimeout)
	})
}

// member returns the running member in a pod, or nil.
func (s *Server) member(pod string) *workload.MemberState {
	if at := slices.IndexFunc(s.Members, func(m workload.MemberState) bool { return m.Pod == pod }); at >= 0 {
		return &s.Members[at]
	}
	return nil
}

// misses reports whether the server does not hear from a pod.
func (s *Server) misses(pod string) bool { return slices.Contains(s.Missing, pod) }

// heard returns how many of the voters the server hears from, itself included.
func (s *Server) heard() float64 {
	return count(s.Voters, func(pod *string) bool { return !s.misses(*pod) })
}

// host returns the name of a pod without its namespace.
func host(pod string) string {
	_, name := trace.SplitName(pod)
	return name
}

func ordinal(pod string) int {
	_, n := identity.OfName(pod)
	return max(n, 0)
}

// id is the number of a pod's member, counted from 1.
func id(pod string) string { return strconv.Itoa(ordinal(pod) + 1) }

func inSync(p *workload.PartState) int { return len(p.Copies) - len(p.Missing) }
