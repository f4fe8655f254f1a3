// Package mongo is a model of a MongoDB replica set: a primary that a majority elects, and secondaries that pull its oplog. Names of sections in
// comments are those of src/mongo/db/repl/README.md in mongodb/mongo, unless they say "manual".
package mongo

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Kind is a MongoDB replica set.
var Kind = workload.Kind{Name: "mongo", New: New, Bugs: []workload.Bug{
	{Name: bugCommit, Doc: "A MongoDB primary acknowledges a majority write when one member too few has it.", CaughtBy: "no-acknowledged-write-lost"},
	{Name: bugStepDown, Doc: "A MongoDB primary that steps down acknowledges the writes that still wait for a majority.", CaughtBy: "no-acknowledged-write-lost"},
	{Name: bugElect, Doc: "A MongoDB secondary wins an election with one vote too few.", CaughtBy: "no-acknowledged-write-lost"},
}}

const (
	bugCommit   = "mongo-commits-without-majority"
	bugStepDown = "mongo-acks-on-step-down"
	bugElect    = "mongo-wins-without-majority"
)

// The states of a member (manual, "Replica Set Member States").
const (
	startup   = "STARTUP"
	startup2  = "STARTUP2"
	secondary = "SECONDARY"
	primary   = "PRIMARY"
	arbiter   = "ARBITER"
	removed   = "REMOVED"
)

const (
	tick          = 200 * time.Millisecond
	ticksPerBeat  = 10 // heartbeatIntervalMillis is 2 s
	localDatabase = "local"
)

// local is what a member keeps besides its oplog.
type local struct {
	Config      *config // nil until the set is initiated, or it hears of that
	Term, Voted uint64  // Voted is the last term in which it voted
	Cloned      bool    // its initial sync is complete
}

// Server is a mongod.
type Server struct {
	*member.Node
	settings
	local

	oplog   *member.Log[op]
	latest  map[string]int // the index of each register's last write
	commit  int
	copying bool
	source  string  // from which it fetches
	cursors []fetch // that wait for new entries

	peers   map[string]*peer
	voters  []string
	missing []string
	ticks   int

	leader   string
	trouble  *trace.Trouble // why it has no primary
	quiet    int            // ticks since it heard from the primary
	patience int            // at how many it stands for election
	outranks int            // ticks for which it has followed a primary of lower priority
	frozen   time.Duration  // until when it does not stand
	election *election
	backers  []string // who voted for it in its latest election

	writable bool // a primary that has caught up
	waiting  []waiter
	yielding *yielding
}

// New returns a member that has not booted.
func New(host workload.Host) workload.Program {
	s := &Server{peers: map[string]*peer{}, trouble: noPrimary}
	s.Node = member.New(host, s)
	return s
}

// Open reads the member's settings and files.
func (s *Server) Open() {
	s.settings = settingsOf(s.Node)
	s.Read(localDatabase, &s.local)
	s.oplog = member.OpenLog[op](s.Node, "oplog")
	s.index()
}

// Start begins to send heartbeats.
func (s *Server) Start() {
	if s.Config != nil {
		s.voters = s.Config.voters()
	}
	s.rearm()
	s.Ticks(tick, 2*time.Duration(s.electionTicks+ticksPerBeat)*tick, s.tick)
	if s.Config == nil && s.blindly && s.first() == s.ID { // bitnami/containers: libmongodb.sh, mongodb_initialize
		s.found([]string{s.ID})
		s.TellFact(trace.Normal, trace.VerbLog, "", foundsBlindly, s.secondSet())
	}
	s.beatAll()
}

func (s *Server) save() { s.Save(localDatabase, s.local) }

func (s *Server) role() string {
	own, listed := s.Config.find(s.ID)
	switch {
	case s.Config == nil:
		return startup
	case !listed:
		return removed
	case own.Arbiter:
		return arbiter
	case !s.Cloned:
		return startup2
	case s.leader == s.ID:
		return primary
	}
	return secondary
}

// Status returns the member's state.
func (s *Server) Status() workload.MemberState {
	state := workload.MemberState{
		Role: s.role(), Leads: s.leader == s.ID, Seeks: s.election != nil && s.leader == "", Leader: s.leader, Term: s.Term,
		LastIndex: uint64(s.oplog.Len()), Commit: uint64(s.commit), Applied: uint64(s.oplog.Len()), Voters: s.voters, Missing: s.missing, Needs: s.majority(),
	}
	state.Trouble = s.troubleAs(state.Role)
	return state
}

// Busy reports whether a timer runs that no heartbeat resets, or a change of the configuration is under way.
func (s *Server) Busy() bool {
	return s.outranks > 0 || s.leader == s.ID && len(s.voters) < len(s.Config.Members)
}

// History returns the writes in its oplog.
func (s *Server) History() map[string][]string { return workload.History(s.entries(), (*op).effect) }

// ListLogs implements workload.Lister.
func (s *Server) ListLogs(inv *workload.Inventory) { workload.List(inv, s.entries(), (*op).effect) }

func (o *op) effect() workload.Entry { return workload.Entry{Key: o.Key, Value: o.Value} }

func (s *Server) entries() []op {
	if s.oplog == nil {
		return nil
	}
	return slices.Clip(s.oplog.Entries)
}

// Survivors returns what the primary has or, without one, the member that would win an election.
func (s *Server) Survivors(members []workload.Member, primary workload.Member) map[string][]string {
	members = slices.DeleteFunc(workload.Latest(members), func(m workload.Member) bool { _, is := m.(*Server); return !is })
	for _, m := range members { // a second replica set does not replace the first one while that has a primary
		if own := m.(*Server); primary != nil && own.Running() && own.State().Leads && own.Config.ID < primary.(*Server).Config.ID {
			primary = m
		}
	}
	return workload.Furthest(members, primary, func(a, b workload.Member) bool { return a.(*Server).last().after(b.(*Server).last()) })
}

// opTime is a place in an oplog.
type opTime struct {
	Term  uint64
	Index int
}

func (t opTime) after(o opTime) bool {
	return cmp.Or(cmp.Compare(t.Term, o.Term), cmp.Compare(t.Index, o.Index)) > 0
}

func end(oplog []op) opTime {
	if len(oplog) == 0 {
		return opTime{}
	}
	return opTime{oplog[len(oplog)-1].Term, len(oplog)}
}

func contains(oplog []op, t opTime) bool { return t.Index <= len(oplog) && end(oplog[:t.Index]) == t }

func (s *Server) last() opTime { return end(s.entries()) }
