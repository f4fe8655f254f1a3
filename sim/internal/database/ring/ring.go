// Package ring is a database without a leader, as Cassandra is (apache/cassandra: doc/modules/cassandra/pages/architecture/dynamo.adoc). The
// hash of a key gives its place on a ring of tokens, and the next members own it. Any member coordinates a request: it asks the owners, and
// answers when as many have replied as the client's consistency level needs. The newest timestamp wins.
//
// ScyllaDB, BookKeeper, MinIO and ClickHouse differ from it as their entries in relatives say.
package ring

import (
	"slices"
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// The deliberate bugs.
const (
	bugFirstAnswer = "ring-first-answer-wins"
	bugHalf        = "ring-half-is-quorum"
	bugNoReplay    = "ring-replays-oldest"
)

// Kind is the kind ring.
var Kind = workload.Kind{Name: "ring", New: New, Bugs: []workload.Bug{
	{Name: bugFirstAnswer, Doc: "The coordinator of a read returns the first answer instead of the one with the newest timestamp.", CaughtBy: "no-old-read"},
	{Name: bugHalf, Doc: "A coordinator takes half of the copies, rounded down, for a quorum.", CaughtBy: "no-old-read"},
	{Name: bugNoReplay, Doc: "A member that replays its commit log keeps the first value of each row instead of the last.", CaughtBy: "no-old-read"},
}}

// Ring is a member.
type Ring struct {
	*member.Node
	settings
	saved
	view

	rows  map[string]cell // the newest of each key
	known map[write]bool  // all that the log has
	log   *member.Log[cell]
	hints *member.Log[hint]
	dirty bool // a periodic sync is due

	unmarked []cell // the end of the commit log, which a replay would not find yet

	peers   map[string]*peer // by host ID
	ticks   int
	waiting map[ticket]func(cells []cell, ok bool)
	tickets int

	resolved   []string // the seeds whose names have resolved
	alsoAsking []string // the members that were in their shadow rounds during its own
	via        string   // the last member that has answered it there
	diskFailed bool

	phase     phase
	attempt   int      // counts the attempts to join; the timers of earlier ones do nothing
	streams   string   // what it streams, in words
	owedTo    []string // the members for which it has hints
	owed      string   // the hints that it has, in words
	strictest int      // the most answers that a client has needed of it
}

// saved is what a member keeps in its system tables.
type saved struct {
	HostID  string
	Table   []entry // sorted by host ID; it is replaced, never changed
	Replace string  // the pod whose dead member it is told to replace
}

const systemFile = "system"

// phase is how far a process is.
type phase int

const (
	asking   phase = iota // it asks the others about the ring
	joining               // it has announced its tokens, and fetches their data
	settling              // it is a member, and waits for gossip before it takes clients
	dialing               // a server of MinIO waits for its connections
	serving               // it takes clients
	drained               // it has told the others that it is gone
)

// New returns a member that has not booted.
func New(host workload.Host) workload.Program {
	r := &Ring{rows: map[string]cell{}, known: map[write]bool{}, peers: map[string]*peer{}, waiting: map[ticket]func([]cell, bool){}}
	r.Node = member.New(host, r)
	return r
}

// Open reads the system tables, and replays the commit log.
func (r *Ring) Open() {
	r.settings = r.configured()
	if r.haltsWhenFull {
		r.DiskFull = r.stopTransports
	}
	r.Read(systemFile, &r.saved)
	r.log, r.hints = member.OpenLog[cell](r.Node, "commitlog"), member.OpenLog[hint](r.Node, "hints")
	r.replay()
	r.remember(r.Table)
	r.survey()
	r.countHints()
}

// Start takes the member's place in the ring, or begins to look for one.
func (r *Ring) Start() {
	r.Ticks(time.Second, time.Duration(r.silence+hintsEvery)*time.Second, r.tick)
	switch {
	case r.listed:
		r.enlist()
	case r.self().Status == left:
		r.Quit(r.decommissioned())
	default:
		r.findRing()
	}
}

// Receive handles a message of another member.
func (r *Ring) Receive(from string, message any) {
	switch m := message.(type) {
	case gossip:
		r.hear(m)
	case shutdown:
		r.hearShutdown(m)
	case shadowRound:
		r.answerRound(from)
	case shadowReply:
		r.hearReply(from, m)
	case mutation:
		if m.To == r.HostID {
			r.apply(m.Cells, m.Streamed, func() { r.Send(from, response{ticket: m.ticket}) })
		}
	case read:
		if m.To == r.HostID {
			r.Send(from, response{m.ticket, r.cellsOf(m.Key)})
		}
	case response:
		r.resolve(m.ticket, m.Cells, true)
	}
}

// Leave does what the preStop hook and the shutdown hook of the JVM do. Both drain (apache/cassandra: service/StorageService.java, initServer).
func (r *Ring) Leave(ended func()) {
	stop := func(error) { r.drain(func() { r.Node.Leave(ended) }) }
	if hook := r.Host.Settings().PreStop(r.Spec()); !r.listed && hook.Runs("nodetool decommission", "*decommission*") {
		r.decommission(hook.Of("nodetool decommission", "*decommission*").HasOption("--force", "-f"), stop)
		return
	}
	stop(nil)
}

// Busy reports whether it has hints for a member that is up.
func (r *Ring) Busy() bool {
	return r.owed != "" && slices.ContainsFunc(r.Table, func(e entry) bool { return r.up(e.HostID) && r.peer(e.HostID).hints > 0 })
}

// Survivors returns all that any member has.
func (r *Ring) Survivors(members []workload.Member, _ workload.Member) map[string][]string {
	return workload.Union(members)
}

func (r *Ring) note(line string) { r.Tell(trace.Normal, trace.VerbLog, "", line) }
