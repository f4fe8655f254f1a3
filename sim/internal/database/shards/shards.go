// Package shards is the kind of service that people build themselves: servers own ranges of keys, a manager decides which, and a quorum store
// keeps the map and the servers' sessions. It stands for no product, so all its timers are assumptions. Replicas follow the scheme of
// PacificA: all copies in the map have each write, and only the store's map says who they are.
package shards

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

const (
	tick       = 500 * time.Millisecond
	renewTicks = 2
	mostVoters = 3                      // of a store that runs inside the servers
	sealLimit  = 5 * time.Second        // how long a source holds requests for a move before it serves them again
	longest    = 250 * time.Millisecond // the queue of a server at its capacity
	linger     = 2 * time.Second        // how long a drained server answers "moved" before it exits
)

const (
	bugLease  = "shards-lease-without-answer"
	bugTarget = "shards-promotes-the-target"
	bugEntry  = "shards-drops-dark-shard"
)

// Kind is the program of the kind.
var Kind = workload.Kind{Name: "shards", New: New, Bugs: []workload.Bug{
	{Name: bugLease, CaughtBy: "one-owner-per-key", Doc: "A server extends its lease when it asks the store, not when the store answers."},
	{Name: bugTarget, CaughtBy: "linearizable", Doc: "The manager gives a dead owner's shard to the target of a move, which is still copying it."},
	{Name: bugEntry, CaughtBy: "every-key-has-a-shard", Doc: "The manager deletes a shard from the map when none of its copies is alive."},
}}

// Member is a process with some of the three roles.
type Member struct {
	*member.Node
	options lang.Partitions // of the database
	data    int64
	servers []string // that the configuration lists
	voters  []string // of the store

	atlas *atlas // the newest map that it has seen
	tenancy
	store   *store   // nil without that role
	manager *manager // likewise
	server  *server  // likewise
	shown   shown
}

// New returns a member that has not booted.
func New(host workload.Host) workload.Program {
	m := &Member{atlas: &atlas{}}
	m.Node = member.New(host, m)
	return m
}

// Open takes the roles of its set. All other options are those of the set that the others join.
func (m *Member) Open() {
	main := m.main()
	m.options, m.data = lang.Settings[lang.Partitions](&main.Options), main.Options.DataSize()
	for _, name := range m.Listed() {
		set := m.SetOf(name)
		if m.plays(set, lang.ShardServer) {
			m.servers = append(m.servers, name)
		}
		if m.plays(set, lang.ShardStore) && (len(m.voters) < mostVoters || slices.Contains(roles(set), lang.ShardStore)) {
			m.voters = append(m.voters, name)
		}
	}
	m.options.Copies = min(m.options.Copies, max(1, len(m.servers)))
	m.openSession()
	if slices.Contains(m.voters, m.ID) {
		m.store = openStore(m)
	}
	if m.plays(&m.Database[0], lang.ShardManager) {
		m.manager = &manager{Member: m, reports: map[int]progress{}}
	}
	if m.plays(&m.Database[0], lang.ShardServer) {
		m.server = &server{Member: m, rows: openRows(m.Node), fetcher: layout.Fetcher{Node: m.Node}, fetched: map[[2]int]bool{}}
	}
}

// main returns the set that the others join.
func (m *Member) main() *workload.Roster {
	name := cmp.Or(m.Options.Joins, m.Database[0].Set)
	return &m.Database[max(0, slices.IndexFunc(m.Database, func(r workload.Roster) bool { return r.Set == name }))]
}

func roles(set *workload.Roster) []string {
	return layout.Roles(cmp.Or(lang.Settings[lang.Partitions](&set.Options).Roles, lang.ShardServer))
}

// plays reports whether a set has a role. The main set has those that no set names.
func (m *Member) plays(set *workload.Roster, role string) bool {
	names := func(r workload.Roster) bool { return slices.Contains(roles(&r), role) }
	return names(*set) || set.Set == m.main().Set && !slices.ContainsFunc(m.Database, names)
}

// Busy is always true: a lease runs out by the clock, so its renewals must not pause.
func (m *Member) Busy() bool { return true }

func (m *Member) Start() {
	m.Ticks(tick, m.options.Shards.Lease, m.tick)
	m.renew()
}

func (m *Member) tick() {
	if m.ticks++; m.ticks%renewTicks == 0 {
		m.renew()
	}
	if m.store != nil {
		m.store.tick()
	}
	if m.manager != nil {
		m.manager.act()
	}
	if m.server != nil {
		m.server.tick()
	}
}

// post sends a message to any member, including itself.
func (m *Member) post(to string, message any) {
	if to == m.ID {
		m.After(time.Microsecond, func() { m.Receive(to, message) })
	} else if to != "" {
		m.Send(to, message)
	}
}

func (m *Member) Receive(from string, message any) {
	switch message := message.(type) {
	case grant:
		m.granter = from
		m.granted(message)
	case news:
		m.adopt(message.atlas)
	case progress:
		if m.manager != nil {
			m.manager.hear(from, message)
		}
	case changes, received, seal:
		if m.server != nil {
			m.server.receive(from, message)
		}
	default:
		if m.store != nil {
			m.store.receive(from, message)
		}
	}
}

// Handle serves a key of its own, or names the owner.
func (m *Member) Handle(request any, answer workload.Reply) {
	if m.server != nil {
		m.server.handle(request, answer)
		return
	}
	answer(nil, m.redirect(keyOf(request)))
}

// Leave ends its session, so that nobody has to wait for the lease. With the option drainsFirst it first waits until it owns nothing.
func (m *Member) Leave(ended func()) {
	m.ended = ended
	if m.server != nil && m.options.Shards.DrainsFirst && m.joined() {
		m.Tell(trace.Normal, trace.VerbAwait, "", "for its shards to move to other servers")
		m.declare(leaving)
		m.leaveIfDrained()
		return
	}
	m.exit()
}

func (m *Member) leaveIfDrained() {
	if m.own.State == leaving && !m.lingers && !slices.ContainsFunc(m.atlas.Shards, func(s shard) bool { return m.is(s.Owner) }) {
		m.lingers = true
		m.After(linger, m.exit)
	}
}

func (m *Member) exit() {
	m.declare(down)
	if m.store != nil {
		m.After(tick/5, m.store.handOver) // after it has committed the end of its own session
	}
	m.Node.Leave(m.ended)
}
