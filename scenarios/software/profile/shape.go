package profile

import (
	"slices"
	"time"
)

// Shape is how the members of a software stand to each other, whatever their protocol.
type Shape struct {
	Name string
	What string // the members do; with Each, a whole clause
	Runs string // the nearest process that can be simulated, in the words of --runs

	Each        bool // What is about each pod
	Copies      bool // a member that has lost its data gets it from the others
	Stateless   bool // they keep nothing that a pod could lose
	Votes       bool // each has one vote, so an even number survives no more than one less
	Registers   bool // each leaves its address in a store that all ask, so they need no names in DNS
	FirstBegins bool // the member that is there first begins, and the others join it
	Scripts     bool // a start script can do what otherwise takes a person
	Elects      bool // they notice one that falls silent
	Timed       bool // and the simulated ones can be given the same timeout
	Operated    bool // another program than the simulated one chooses a new primary
	Approximate bool // the nearest process does not keep and lose writes as they do
}

// The processes of a primary with asynchronous replicas, and of one that nothing replaces.
const (
	Asynchronous = "replicated,replication=async"
	NoFailover   = Asynchronous + ",failover=never"
)

// Shapes are those that a mode can have.
var Shapes = []Shape{
	{Name: "separate", What: "each pod has its own separate data", Runs: "plain", Each: true},
	{Name: "no-failover", What: "follow one primary, with no failover in the manifests", Runs: NoFailover},
	{Name: "standbys", What: "replicate from another set's primary and take no writes", Runs: "plain", Copies: true},
	{Name: "operated", What: "follow one primary", Runs: Asynchronous, Operated: true, Approximate: true},
	{Name: "leased", What: "follow one primary, which holds a lease", Runs: "patroni", Copies: true, Registers: true},
	{Name: "watched", What: "follow one primary, which Sentinels replace when it is lost", Runs: "sentinel", FirstBegins: true, Scripts: true},
	{Name: "elected", What: "follow one primary and elect a new one when it is lost", Runs: "raft", FirstBegins: true, Elects: true, Approximate: true},
	{Name: "quorum", What: "elect a leader and commit each write to a majority", Runs: "raft", Copies: true, Votes: true, Elects: true, Timed: true},
	{Name: "multi-primary", What: "all take writes and need a majority", Runs: "raft", Copies: true, Votes: true, FirstBegins: true, Scripts: true},
	{Name: "ranges", What: "shard the data, with one leader and three copies per shard", Runs: "raft", Copies: true, Elects: true, Timed: true},
	{Name: "partitions", What: "shard the data, with one leader per shard", Runs: "raft", Copies: true, Elects: true, Approximate: true},
	{Name: "slots", What: "shard the keys, with one primary per shard", Runs: "raft", Approximate: true},
	{Name: "queues", What: "share the queues", Runs: "raft", Approximate: true},
	{Name: "ring", What: "all take writes and keep several copies of each", Runs: "raft", Copies: true, Approximate: true},
	{Name: "independent", What: "each hold part of the data", Runs: "plain"},
	{Name: "unjoined", What: "are independent of each other", Runs: "plain"},
	{Name: "collectors", What: "each pod collects the same data separately", Runs: "plain", Each: true},
	{Name: "buffers", What: "share their work in a ring and hold data that is not yet stored elsewhere", Runs: "plain"},
	{Name: "active-standby", What: "keep their data elsewhere, with one of them active", Runs: "plain", Stateless: true},
	{Name: "gateway", What: "store nothing and forward requests", Runs: "plain", Stateless: true},
	{Name: "cache", What: "each pod keeps only its own cache", Runs: "plain", Each: true, Stateless: true},
	{Name: "stateless", What: "keep nothing on disk", Runs: "plain", Stateless: true},
}

// ShapeNamed returns one of the Shapes; its Name is "" if there is none.
func ShapeNamed(name string) Shape {
	if at := slices.IndexFunc(Shapes, func(s Shape) bool { return s.Name == name }); at >= 0 {
		return Shapes[at]
	}
	return Shape{}
}

// Troubles are the names of what drills do to members.
var Troubles = []string{"untouched", "killed", "stopped", "emptied", "gone", "cut", "full", "all-killed", "all-dark", "all-stopped", "restored", "hung"}

// Traits hold for a software in all its modes.
type Traits struct {
	Syncs         bool   `yaml:"syncs"`         // by default a write is on a disk before it is acknowledged
	Lag           Lag    `yaml:"lag"`           // or else how long that takes
	SingleModel   string `yaml:"singleModel"`   // the model of one server that stands alone
	JoinsInTurn   bool   `yaml:"joinsInTurn"`   // new members have to join one after the other
	NeedsOthers   bool   `yaml:"needsOthers"`   // a member is usually Ready only with others
	PeersFile     bool   `yaml:"peersFile"`     // a majority that is lost for good is replaced with a file peers.json
	Application   bool   `yaml:"application"`   // it is no database, queue or store of objects
	Front         bool   `yaml:"front"`         // it also stands in front of other servers, in the same pod
	MixedVersions string `yaml:"mixedVersions"` // why members of two versions do not serve beside each other, as a clause
	Forks         []Fork `yaml:"forks"`
	Source        string `yaml:"source"` // where upstream documents these traits
}

// Lag is how long it takes by default until an acknowledged write is safe.
type Lag struct {
	Within time.Duration `yaml:"within"` // the longest that it takes, such as 1s
	Says   string        `yaml:"says"`   // why, as a clause
}

// Fork is an image of a software that people know by another name.
type Fork struct {
	Image string `yaml:"image"` // the last part of its name
	Name  string `yaml:"name"`  // what the card calls it
}
