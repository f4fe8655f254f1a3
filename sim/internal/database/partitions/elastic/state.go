package elastic

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"time"
)

// clientIndex has the documents of clients. Other indices have only bytes.
const clientIndex = "docs"

// state is the cluster state. Once it is published it never changes.
type state struct {
	Cluster       string
	Founded       time.Duration
	Term, Version uint64

	// Voters is the voting configuration, by node IDs. Until it is committed, a quorum also needs a majority of Settled, the one before it.
	Voters, Settled []string
	Retired         []string // the voting exclusions, by name

	Nodes    []node
	Indices  []index
	Filled   bool // the index of the clients was created
	Settings map[string]string
	Policy   *policy
}

// node is a process.
type node struct {
	Name, Disk, IP string
	Host           string        // node.attr.k8s_node_name
	Zone           string        `json:",omitempty"` // "": it has none, or the manifest does not show which
	Life           time.Duration // when it started
	roles
	Release  release
	Capacity int64 // of its volume; 0: it does not matter
}

type roles struct{ Master, Hot, Warm bool }

func (r roles) data() bool { return r.Hot || r.Warm }

type index struct {
	Name, ID string
	Copies   int
	Delay    time.Duration // index.unassigned.node_left.delayed_timeout
	Shards   []shard

	Base, Rate    int64         // the bytes of each shard at an instant, and more per second
	Since         time.Duration // that instant, if it is not its birth
	Born, Stopped time.Duration // Stopped is when the ingest went on to another index; 0 before that
	Flooded       bool

	Managed bool   // by the lifecycle policy
	Warm    bool   // it belongs on the warm tier
	Step    string // in which its lifecycle waits
}

type shard struct {
	Term    uint64 // the primary term: the version of the state in which the primary last changed
	Primary string // a node ID
	Copies  []placed
	Fresh   bool   // it never had a started primary
	Source  string // the file in a repository from which a fresh shard is restored
}

// placed is a copy of a shard on a disk.
type placed struct {
	Node, Disk string
	ID         uint64 // the version of the state that assigned it
	Stage      stage
	InSync     bool
	Left       time.Duration // when its node left
	Bytes      int64         // how much its recovery has to fetch
	Replaces   string        // the disk from which the shard relocates
}

type stage int

const (
	away stage = iota
	initializing
	started
)

type colour int

const (
	green colour = iota
	yellow
	red
)

var colours = []string{"green", "yellow", "red"}

func (st *state) clone() *state {
	c := *st
	c.Nodes, c.Indices, c.Settings = slices.Clone(st.Nodes), slices.Clone(st.Indices), maps.Clone(st.Settings)
	for i := range c.Indices {
		shards := slices.Clone(c.Indices[i].Shards)
		for j := range shards {
			shards[j].Copies = slices.Clone(shards[j].Copies)
		}
		c.Indices[i].Shards = shards
	}
	return &c
}

// stamp orders states.
type stamp struct{ Term, Version uint64 }

func (a stamp) after(b stamp) bool {
	return cmp.Or(cmp.Compare(a.Term, b.Term), cmp.Compare(a.Version, b.Version)) > 0
}

func (st *state) stamp() stamp {
	if st == nil {
		return stamp{}
	}
	return stamp{st.Term, st.Version}
}

func find[T any](all []T, is func(*T) bool) *T {
	for i := range all {
		if is(&all[i]) {
			return &all[i]
		}
	}
	return nil
}

func (st *state) named(name string) *node {
	return find(st.Nodes, func(n *node) bool { return n.Name == name })
}

func (st *state) onDisk(disk string) *node {
	return find(st.Nodes, func(n *node) bool { return n.Disk == disk })
}

func (st *state) has(n node) bool { return slices.Contains(st.Nodes, n) }

func (st *state) index(name string) *index {
	return find(st.Indices, func(ix *index) bool { return ix.Name == name })
}

// ref identifies a shard. An index that is created again under its name has other shards.
type ref struct {
	Index  string
	Number int
}

func (st *state) shard(r ref) (*index, *shard) {
	if ix := find(st.Indices, func(ix *index) bool { return ix.ID == r.Index }); ix != nil {
		return ix, &ix.Shards[r.Number]
	}
	return nil, nil
}

func (st *state) eachShard(f func(r ref, ix *index, sh *shard)) {
	for i := range st.Indices {
		ix := &st.Indices[i]
		for n := range ix.Shards {
			f(ref{ix.ID, n}, ix, &ix.Shards[n])
		}
	}
}

func majority(voters []string, counts func(disk string) bool) bool {
	n := 0
	for _, disk := range voters {
		if counts(disk) {
			n++
		}
	}
	return 2*n > len(voters)
}

func (st *state) votingPods() (names []string) {
	for _, disk := range st.Voters {
		names = append(names, nameOf(disk))
	}
	return names
}

// quorum is isPublishQuorum and isElectionQuorum of CoordinationState.java.
func (st *state) quorum(counts func(disk string) bool) bool {
	return st != nil && majority(st.Voters, counts) && majority(st.Settled, counts)
}

func (st *state) colour() (worst colour) {
	for i := range st.Indices {
		worst = max(worst, st.Indices[i].colour())
	}
	return worst
}

// colour counts a new primary as yellow (ClusterShardHealth.java, getInactivePrimaryHealth).
func (ix *index) colour() (worst colour) {
	for i := range ix.Shards {
		switch sh := &ix.Shards[i]; {
		case sh.leader() == nil && (!sh.Fresh || sh.Primary == ""):
			return red
		case sh.count(started) < ix.Copies:
			worst = yellow
		}
	}
	return worst
}

func (ix *index) part(number int) string { return ix.Name + "[" + strconv.Itoa(number) + "]" }

// grown returns how many bytes each shard has gained between two instants.
func (ix *index) grown(from, to time.Duration) int64 {
	if ix.Flooded {
		return 0
	}
	return int64(float64(ix.Rate) * max(0, min(to, cmp.Or(ix.Stopped, to))-max(from, ix.Born, ix.Since)).Seconds())
}

func (ix *index) size(now time.Duration) int64 { return ix.Base + ix.grown(0, now) }

func (sh *shard) on(disk string) *placed {
	return find(sh.Copies, func(c *placed) bool { return c.Disk == disk })
}

// leader returns the primary if it has started.
func (sh *shard) leader() *placed {
	if c := sh.on(sh.Primary); c != nil && c.Stage == started {
		return c
	}
	return nil
}

func (sh *shard) count(of stage) (n int) {
	for i := range sh.Copies {
		if sh.Copies[i].Stage == of {
			n++
		}
	}
	return n
}

func (sh *shard) drop(gone func(placed) bool) { sh.Copies = slices.DeleteFunc(sh.Copies, gone) }
