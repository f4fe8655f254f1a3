// Package group models MySQL's group replication with a single primary.
//
// The members of a view decide one step after the other with Paxos (xcom.go). A step is a batch of writes or the next view (view.go). What
// Paxos knows is only in memory, so a process that restarts is a stranger and has to join again (join.go), and somebody has to begin a group
// when none is left (begin.go).
//
// Sources are files below plugin/group_replication of github.com/mysql/mysql-server, and chapters of the MySQL manual.
package group

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/mysqld"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// The deliberate bugs.
const (
	bugDecidesAlone = "group-replication-decides-alone"
	bugRebootsFirst = "group-replication-reboots-from-first"
	bugNeverExpels  = "group-replication-trusts-a-new-process"
)

// Kind is the program of the kind group-replication.
var Kind = workload.Kind{Name: "group-replication", New: New, Bugs: []workload.Bug{
	{Name: bugDecidesAlone, Doc: "The primary of a MySQL group commits a write before a majority has accepted it.", CaughtBy: "recovers"},
	{Name: bugRebootsFirst, Doc: "The operator reboots a MySQL group from a member that is not the most advanced one.", CaughtBy: "recovers"},
	{Name: bugNeverExpels, Doc: "A MySQL group takes a restarted server for its old process, and so never expels that.", CaughtBy: "recovers"},
}}

// stamp is an instant. It stands for the UUID of what was made then, and also tells which of two is newer.
type stamp = time.Duration

// The values of MEMBER_STATE.
const (
	offline    = "OFFLINE"
	recovering = "RECOVERING"
	online     = "ONLINE"
	failed     = "ERROR"
)

// lastView is what the binary log says about the last view in which the server was ONLINE.
type lastView struct {
	Group  stamp // 0: it has never been in one
	Number uint64
}

const viewFile = "view"

var (
	errReadOnly = errors.New("the MySQL server is running with the --super-read-only option")
	errRollback = workload.Doubt("error on observer while running replication hook 'before_commit'")
)

// Server is a MySQL server with the plugin.
type Server struct {
	*member.Node
	settings
	table *mysqld.Table
	last  lastView
	state string

	membership // zero while it is in no group
	joining
	writable bool           // it is outside the group, and super_read_only is OFF
	trouble  *trace.Trouble // of a server outside the group, or in a minority
	ended    func()         // it has got SIGTERM
	unwell   int            // ticks for which an operator has seen it without a majority
}

// New returns a server that has not booted.
func New(host workload.Host) workload.Program {
	s := &Server{state: offline}
	s.Node = member.New(host, s)
	return s
}

// Open reads the files.
func (s *Server) Open() {
	s.settings, s.table = readSettings(s.Node), mysqld.OpenTable(s.Node)
	s.Read(viewFile, &s.last)
	s.Ticks(time.Second, (suspectTicks+2)*time.Second, s.tick)
}

func (s *Server) tick() {
	if s.inGroup() {
		s.watchPeers()
	}
	if s.inGroup() {
		s.recover()
		s.retry()
	} else {
		s.tryToJoin()
	}
	s.advise()
	s.operate()
}

// Receive handles a message of another server.
func (s *Server) Receive(from string, message any) {
	switch m := message.(type) {
	case join:
		s.onJoin(from, m)
	case busy:
		s.found = true
	case welcome:
		s.onWelcome(m)
	case errant:
		s.onErrant(m)
	case rejoin:
		s.startReplication()
	case inside:
		if m.Group == s.view.Group && s.inGroup() {
			s.receiveInside(from, m)
		}
	}
}

// Busy reports whether a step or a suspicion is open.
func (s *Server) Busy() bool { return s.proposal != nil || len(s.missing) > 0 }

// Handle answers a client. A secondary names the primary, as MySQL Router would find it.
func (s *Server) Handle(request any, answer workload.Reply) {
	read, reads := request.(workload.Read)
	switch {
	case s.ended != nil: // a server that shuts down keeps its clients waiting
	case reads && (s.leads() || s.writable || read.Stale && s.state != recovering):
		answer(s.table.Get(read.Key), nil)
	case s.leads():
		s.waiting = append(s.waiting, client{request.(workload.Write), answer})
		s.propose()
	case s.writable:
		s.commit([]workload.Write{request.(workload.Write)})
		s.table.Sync(func() { answer(nil, nil) })
	case s.inGroup() && s.view.Primary != s.ID && !slices.Contains(s.missing, s.view.Primary) && s.AddressOf(s.view.Primary) != "":
		answer(nil, workload.Elsewhere{IP: s.AddressOf(s.view.Primary)})
	default:
		answer(nil, errReadOnly)
	}
}

func (s *Server) inGroup() bool { return s.view.Group != 0 }
func (s *Server) leads() bool   { return s.state == online && s.view.Primary == s.ID }

// Leave takes the member out of the view first, so that the others need not expel it.
func (s *Server) Leave(ended func()) {
	s.ended = func() { s.table.Sync(func() { s.Node.Leave(ended) }) }
	if !s.inGroup() {
		s.stopReplication()
		s.ended()
		return
	}
	s.After(viewTimeout, func() { s.exit(offline) })
	s.propose()
}

// Status returns its state, in the words of performance_schema.replication_group_members.
func (s *Server) Status() workload.MemberState {
	applied := uint64(s.table.Len())
	is := workload.MemberState{Role: s.state, Term: s.last.Number, LastIndex: applied, Commit: applied, Applied: applied, Digest: s.table.End().Digest,
		Voters: s.voters, Missing: s.missing, Trouble: s.trouble}
	if !s.inGroup() {
		is.Trouble = cmp.Or(s.trouble, outside)
		return is
	}
	is.Term, is.Needs, is.Leads = s.view.Elected, len(s.voters)/2+1, s.leads()
	if is.Seeks = slices.Contains(s.missing, s.view.Primary); !is.Seeks {
		is.Leader = s.view.Primary
	}
	switch {
	case s.state == recovering:
		is.Trouble, is.Owes = catchingUp, strconv.Itoa(s.end.Count-s.table.Len())+" writes to apply"
	case is.Leads:
		is.Role = "PRIMARY"
	default:
		is.Role = "SECONDARY"
	}
	return is
}

// History returns the values of each register.
func (s *Server) History() map[string][]string { return s.table.History() }

// ListLogs implements workload.Lister.
func (s *Server) ListLogs(inv *workload.Inventory) { s.table.ListLogs(inv) }

// Survivors returns what the primary has or, without one, the most advanced server.
func (s *Server) Survivors(members []workload.Member, primary workload.Member) map[string][]string {
	return workload.Furthest(workload.Latest(members), primary, func(a, b workload.Member) bool {
		x, isX := a.(*Server)
		y, isY := b.(*Server)
		return isX && isY && x.compare(y) > 0
	})
}

// compare orders servers by how advanced their files are.
func (s *Server) compare(other *Server) int {
	return cmp.Or(cmp.Compare(s.last.Group, other.last.Group), s.table.Len()-other.table.Len())
}
