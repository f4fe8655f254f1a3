// Package quorum is a small Raft that a member embeds: once for its metadata, or once for each part. It follows Ongaro's thesis
// ("Consensus: Bridging Theory and Practice"), with pre-vote and check-quorum always on. It has no snapshots, and no clock of its own.
//
// # Running a group
//
// In Open, the member calls [OpenFile] once and [New] for each group, which applies the entries that it knows to be committed. It calls
// [Group.Bootstrap] if it is one of the first members; the others wait until a leader adds them. From then on it calls [Group.Tick] once in
// each heartbeat interval, and [Group.Receive] for each message. It wraps the messages in types of its own, and may batch them. The type
// for those of which [Message.Heartbeat] is true should be a member.Routine.
//
// The leader takes [Group.Propose], [Group.Read], [Group.Change] and [Group.Transfer]. Nothing is forwarded. Each callback may run before
// the call that caused it returns, and may call the group, but Send must not.
//
// # Idle groups
//
// With [Config.Alive] set, a group falls silent once every living member has everything. It needs no ticks while [Group.Quiet] is true, and
// calls [Config.Woke] when that ends. The member watches its peers by itself. It calls [Group.Suspect] when one dies or restarts, and
// [Group.Wake] on the groups that it leads when one comes back.
//
// # Catching up
//
// A follower that misses entries calls [Config.Behind]. There, or at any other time, the member may call [Group.Hold], and
// [Group.Resume] when the copy would be done. In between the follower answers and votes, but takes no entries.
package quorum

import (
	"slices"
)

// Bug is a deliberate mistake.
type Bug int

const (
	VotesForAnyLog       Bug = iota + 1 // a member votes for a candidate that has less than itself
	CommitsWithMinority                 // the leader commits with one copy too few
	AnswersBeforeSync                   // a member counts entries that are only in the page cache
	ReadsWithoutMajority                // the leader answers a read without asking whether it still leads
)

// Config is what a group needs of its member. The fields from Changed on are optional.
type Config[T any] struct {
	ID      string
	Storage Storage[T]
	Send    func(to string, m Message[T])
	// Apply gets each committed value once, in order. Indexes begin at 1, and skip the group's own entries.
	Apply func(index int, value T)
	// A follower campaigns after ElectionTicks without a leader, and a random number below Jitter more. Jitter 0 means ElectionTicks.
	// A leader steps down if no majority has answered for ElectionTicks.
	ElectionTicks, Jitter int
	Draw                  func(purpose string, limit int) int

	Changed func()                              // the leader, the term or the members have changed, or Leads has
	Matched func(follower string)               // on the leader: Match or Held of a follower has changed
	Behind  func(leader string, has, needs int) // on a follower: its log ends before the entries that the leader has sent
	Rewound func()                              // a leader has replaced committed entries, after a loss of data; Apply begins again at 1
	Alive   func(name string) bool
	Woke    func()
	// Cluster is the id that this member gives the cluster if it becomes its first leader. A member that has committed one id drops
	// the messages of another cluster, and calls Foreign.
	Cluster    string
	Foreign    func(from, cluster string)
	LateCommit bool // followers learn of a commit with the next entry or heartbeat, which saves a message
	Hushed     bool // followers get no ticks and apply nothing, so an idle group falls silent without a last message
	Bug        Bug
}

// Members is the configuration of a group. Learners get the log, but have no vote. The slices must not change.
type Members struct {
	Voters   []string
	Learners []string `json:",omitempty"`
}

// All returns the voters and then the learners.
func (m Members) All() []string { return slices.Concat(m.Voters, m.Learners) }

// Votes reports whether a member is a voter.
func (m Members) Votes(name string) bool { return slices.Contains(m.Voters, name) }

// Majority reports whether something holds for more than half of the voters.
func (m Members) Majority(holds func(name string) bool) bool {
	count := 0
	for _, name := range m.Voters {
		if holds(name) {
			count++
		}
	}
	return count > len(m.Voters)/2
}

// Entry is an entry of the log. Those of the group itself have no Value.
type Entry[T any] struct {
	Term    uint64
	Value   *T       `json:",omitempty"`
	Members *Members `json:",omitempty"`
	Cluster string   `json:",omitempty"`
}

type role int

const (
	follower role = iota
	preCandidate
	candidate
	leader
)

// Group is one member's share of a Raft group.
type Group[T any] struct {
	c       Config[T]
	hard    Hard
	entries []Entry[T]
	applied int

	initial, members Members
	peers            []string // the members but itself
	membersAt        int      // the index of their entry

	role             role
	leader           string
	elapsed, timeout int
	votes            map[string]bool
	leading          *leadership

	quiet, held, resumed bool
	saves, synced        int // how many writes it has given to the storage, and how many of them are safe
	settling             bool
	waiting              []waiter
	told                 view
}

// view is what Changed is about.
type view struct {
	leader            string
	term              uint64
	membersAt, voters int
	leads             bool
}

// New loads a group from its storage. It calls Apply, but no other callback.
func New[T any](c Config[T]) *Group[T] {
	g := &Group[T]{c: c}
	g.hard, g.entries = c.Storage.Load()
	g.findMembers()
	g.apply()
	g.told = g.view()
	return g
}

// Bootstrap names the first members. All that call it must name the same. It has no effect once the log has members.
func (g *Group[T]) Bootstrap(m Members) {
	g.initial = m
	g.findMembers()
	g.Wake()
}

// Leader returns the leader as far as this member knows, or "".
func (g *Group[T]) Leader() string { return g.leader }

// Leads reports whether this member is the leader, and has applied all that earlier leaders have committed.
func (g *Group[T]) Leads() bool { return g.role == leader && g.applied >= g.leading.first }

// Members returns the latest configuration in the log, which counts before it is committed.
func (g *Group[T]) Members() Members { return g.members }

// Entries returns the log, which must not be changed. The entry with index i is at i-1.
func (g *Group[T]) Entries() []Entry[T] { return g.entries }

func (g *Group[T]) Term() uint64     { return g.hard.Term }
func (g *Group[T]) Commit() int      { return g.hard.Commit }
func (g *Group[T]) Last() int        { return len(g.entries) }
func (g *Group[T]) LastTerm() uint64 { return g.termAt(len(g.entries)) }
func (g *Group[T]) Quiet() bool      { return g.quiet }

// Cluster returns the id of the cluster, or "" until that is committed.
func (g *Group[T]) Cluster() string {
	if g.hard.Commit == 0 {
		return ""
	}
	return g.entries[0].Cluster
}

func (g *Group[T]) termAt(index int) uint64 {
	if index == 0 {
		return 0
	}
	return g.entries[index-1].Term
}

func (g *Group[T]) alive(name string) bool {
	return g.c.Alive == nil || name == g.c.ID || g.c.Alive(name)
}

func (g *Group[T]) view() view {
	return view{g.leader, g.hard.Term, g.membersAt, len(g.members.Voters), g.Leads()}
}

func (g *Group[T]) apply() {
	for g.applied < g.hard.Commit {
		g.applied++
		if v := g.entries[g.applied-1].Value; v != nil {
			g.c.Apply(g.applied, *v)
		}
	}
}

// settle ends each event. It makes the callbacks when the group is in a consistent state, and one after the other.
func (g *Group[T]) settle() {
	if g.settling {
		return
	}
	g.settling = true
	for more := true; more; more = g.applied < g.hard.Commit || g.view() != g.told || g.answerOne() {
		g.apply()
		if now := g.view(); now != g.told {
			if g.told = now; g.c.Changed != nil {
				g.c.Changed()
			}
		}
	}
	g.settling = false
}
