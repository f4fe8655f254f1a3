// Package galera models a cluster of MariaDB or Percona XtraDB Cluster. Every member takes writes, and a write commits when all members of
// the view have received it.
//
// Members that hear each other (peers.go) agree on a view (view.go). Only a view that is the Primary component (quorum.go) orders writes
// (replicate.go). A member that is behind catches up from a donor (transfer.go). Somebody has to begin the first view (begin.go).
//
// Sources are files of github.com/codership/galera. Galera orders messages by the sequence numbers of all senders; here the member that
// proposed the view orders them, which has the same result.
package galera

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/mysqld"
	"statefulsim/sim/internal/workload"
)

// The deliberate bugs.
const (
	bugAnswersEarly = "galera-answers-early"
	bugNoQuorum     = "galera-ignores-quorum"
	bugShortIST     = "galera-ist-one-short"
)

// Kind is the program of the kind galera.
var Kind = workload.Kind{Name: "galera", New: New, Bugs: []workload.Bug{
	{Name: bugAnswersEarly, Doc: "A Galera member acknowledges a write when it sends it, before the other members have received it.", CaughtBy: "no-acknowledged-write-lost"},
	{Name: bugNoQuorum, Doc: "A Galera member stays Primary although it has lost the majority of its view.", CaughtBy: "no-acknowledged-write-lost"},
	{Name: bugShortIST, Doc: "A Galera donor leaves the last write out of an incremental state transfer.", CaughtBy: "recovers"},
}}

// stamp is an instant. It stands for the UUID of what was made then, and also tells which of two is newer.
type stamp = time.Duration

// The files of a member besides its rows.
const (
	stateFile = "grastate.dat"
	viewFile  = "gvwstate.dat"
)

// grastate says to which cluster the rows belong.
type grastate struct {
	Cluster stamp // 0: to none
	Origin  stamp // the bootstrap from which its last Primary view descends
	Safe    bool  // safe_to_bootstrap
}

// gvwstate lets a member that has crashed return as itself. An orderly stop deletes it.
type gvwstate struct {
	UUID  stamp
	Views []view // the last Primary view that is known to have worked, then those that were installed since
}

// Server is a member of a cluster.
type Server struct {
	*member.Node
	settings
	table *mysqld.Table
	state grastate
	saved gvwstate

	membership
	replication
	catchUp
	beginning
}

// New returns a member that has not booted.
func New(host workload.Host) workload.Program {
	s := &Server{}
	s.Node = member.New(host, s)
	return s
}

// Open reads the files. A member without gvwstate.dat takes a new UUID, so its old views do not count it (gcomm/src/pc.cpp).
func (s *Server) Open() {
	s.settings, s.table = readSettings(s.Node), mysqld.OpenTable(s.Node)
	s.state = grastate{Safe: true}
	s.Read(stateFile, &s.state)
	if !s.recovery {
		s.Remove(viewFile)
	}
	if !s.Read(viewFile, &s.saved) {
		s.saved.UUID = s.Host.Now()
	}
	s.born, s.follows = s.Host.Now(), s.ID
}

// Receive handles a message of another member.
func (s *Server) Receive(from string, message any) {
	if _, asks := message.(ping); !asks && !s.connected {
		if _, serves := message.(pong); serves {
			s.startAs(false)
		}
		return
	}
	switch m := message.(type) {
	case ping:
		if s.serves() {
			s.Send(from, pong{})
		}
	case *keepalive:
		s.onKeepalive(from, m)
	case leave:
		s.onLeave(from, m)
	case gather:
		s.onGather(from, m)
	case *exchange:
		s.onExchange(m)
	case *install:
		s.onInstall(m)
	case writeSet:
		s.onWriteSet(m)
	case ordered:
		s.onOrdered(m)
	case received:
		s.onReceived(from, m)
	case stateRequest:
		s.onStateRequest(from, m)
	case transfer:
		s.onTransfer(m)
	}
}

func (s *Server) tick() {
	if !s.connected {
		return
	}
	s.watchPeers()
	s.considerView()
	s.repeat()
	s.requestState()
	s.awaitPrimary()
}

// Busy reports whether a change of the view or a transfer is under way.
func (s *Server) Busy() bool { return s.halted || s.round != nil || len(s.joiners) > 0 || s.flushing }

// Handle answers a client. The port is closed until the member has joined for the first time.
func (s *Server) Handle(request any, answer workload.Reply) {
	write, writes := request.(workload.Write)
	switch {
	case !s.listening:
		answer(nil, workload.ErrRefused)
	case !s.serves():
		answer(nil, errNotReady)
	case writes:
		s.write(write, answer)
	default:
		answer(s.table.Get(request.(workload.Read).Key), nil)
	}
}

func (s *Server) serves() bool { return s.primary && !s.behind && s.listening }

// Leave says goodbye, so that nobody waits for it. A server that is still starting handles no signal (assumed), and so keeps gvwstate.dat.
func (s *Server) Leave(ended func()) {
	if s.listening {
		s.Remove(viewFile)
		s.SendAll(s.heard(), leave{s.born})
		s.disconnect()
	}
	s.table.Sync(func() { s.Node.Leave(ended) })
}

// Status returns its state, with the role as wsrep_local_state_comment or wsrep_cluster_status has it.
func (s *Server) Status() workload.MemberState {
	applied := uint64(s.table.Len())
	is := workload.MemberState{Role: "Synced", Term: s.view.Number, LastIndex: applied, Commit: applied, Applied: applied, Digest: s.table.End().Digest,
		Voters: s.voters, Missing: s.missing}
	if len(s.voters) > 0 {
		is.Needs = len(s.voters)/2 + 1
	}
	switch {
	case !s.connected:
		is.Role, is.Trouble = "Disconnected", disconnected
	case !s.primary:
		is.Role, is.Trouble = "non-Primary", cmp.Or(s.trouble, outside)
	case !s.serves():
		is.Role, is.Trouble, is.Owes = "Joiner", joining, strconv.Itoa(max(0, s.queue.After.Count-s.table.Len()))+" writes to fetch"
	case len(s.joiners) > 0:
		if is.Role = "Donor/Desynced"; s.donorBlocks {
			is.Trouble = donating
		}
	}
	return is
}

// History returns the values of each register.
func (s *Server) History() map[string][]string { return s.table.History() }

// ListLogs implements workload.Lister.
func (s *Server) ListLogs(inv *workload.Inventory) { s.table.ListLogs(inv) }

// Survivors returns what the most advanced member has. If members descend from different bootstraps, the largest running component counts.
func (s *Server) Survivors(members []workload.Member, _ workload.Member) map[string][]string {
	var all []*Server
	size := map[stamp]int{}
	for _, m := range workload.Latest(members) {
		if other, is := m.(*Server); is {
			if all = append(all, other); other.Running() && other.serves() {
				size[other.state.Origin]++
			}
		}
	}
	return slices.MaxFunc(all, func(a, b *Server) int {
		return cmp.Or(size[a.state.Origin]-size[b.state.Origin], a.compare(b))
	}).History()
}

// compare orders members by how advanced their files are.
func (s *Server) compare(other *Server) int {
	return cmp.Or(cmp.Compare(s.state.Origin, other.state.Origin), s.table.Len()-other.table.Len())
}
