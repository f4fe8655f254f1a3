package lang

import (
	"cmp"
	"slices"

	"statefulsim/scenarios/source"
)

// ProcessKinds lists all kinds. Each is implemented in its own package below sim/internal/workload.
var ProcessKinds = []ProcessKind{
	{Name: Plain},
	{Name: Raft, Family: Quorum, Software: "hashicorp/raft", Stores: true, Leads: true, Turn: "term", Promises: Consensus, Options: raftOptions,
		Presets: raftPresets},
	{Name: Replicated, Family: Primary, Stores: true, Leads: true, Turn: "timeline", Promises: replicatedPromises, Options: replicatedOptions,
		Defaults: func(p *Process) { p.Replication = usualReplication }, Presets: replicatedPresets},
	etcdKind,
	zabKind,
	paxosKind,
	mongoKind,
	galeraKind,
	groupKind,
	patroniKind,
	sentinelKind,
	ringKind,
	singleKind,
	gossipKind,
	partitionsKind,
	shardsKind,
}

// The names of kinds that other packages tell apart.
const (
	Plain      = "plain"      // serves after its start-up time; has no peers
	Raft       = "raft"       // a peer of hashicorp/raft with a replicated register map on the pod's volume
	Replicated = "replicated" // an instance of a database with one primary, whose log the others stream
)

// The families of kinds. Each name also stands for its first kind.
const (
	Quorum  = "quorum"  // one group that votes
	Primary = "primary" // one primary with replicas, and somebody else who chooses it
)

// ProcessKind is a kind of process that a set's pods can run.
type ProcessKind struct {
	Name     string
	Family   string // "" if it is the only one of its shape
	Software string // what people know it as: "ZooKeeper"; "" if it stands for no particular one
	Source   string // where it says how many members it needs; "" if there is no such place

	Stores  bool   // its members keep registers, so the histories of clients are judged
	Leads   bool   // each part of the data has one member that takes writes
	Divides bool   // it cuts its data into parts with leaders of their own, so that a set has no primary
	Turn    string // its word for the period of one leader, or of one membership: "term", "epoch"; "" if it counts none

	Levels   []string                                       // the consistency levels from which its clients can choose
	Promises func(p *Process, writes, reads string) Promise // to clients with these levels, where "" is the default; nil: nothing

	Options  []Option[Process] // its keys in a file
	Defaults func(*Process)    // sets the defaults that are not zero; nil if there are none
	Presets  []Preset
	// Check refuses options that do not go together, and completes defaults that depend on others. It returns warnings, and may be nil.
	Check func(d *source.Decoder, n *source.Node, p *Process) []source.Problem
}

// OptionNames returns the keys of its options.
func (k *ProcessKind) OptionNames() (names []string) {
	for i := range k.Options {
		names = append(names, k.Options[i].Name)
	}
	return names
}

// Preset is a kind with the settings of one piece of software.
type Preset struct {
	Name, Software string
	Set            func(*Process) // nil if the defaults of the kind are its own
	Client         func(*Client)  // sets the defaults of its usual client library; may be nil
}

// Promise is what a database guarantees under every fault that leaves its disks honest. A run fails if it is broken.
type Promise struct {
	Durable      bool // no acknowledged write is lost
	Fresh        bool // a read sees every write that was acknowledged before it began
	Linearizable bool // all reads and writes have one order that agrees with time
	OneLog       bool // a term has one leader, and all members apply the same entries in the same order
}

// Consensus is the promise of a group in which a majority has every write on disk, and confirms every read.
func Consensus(*Process, string, string) Promise {
	return Promise{Durable: true, Linearizable: true, OneLog: true}
}

func replicatedPromises(p *Process, _, _ string) Promise {
	return Promise{Durable: p.Replication.Mode == Sync}
}

// ProcessNames returns all that the key process can say: kinds, their families and their presets.
func ProcessNames() (names []string) {
	for _, k := range ProcessKinds {
		names = append(names, k.Name)
	}
	for _, k := range ProcessKinds {
		if k.Family != "" && !slices.Contains(names, k.Family) {
			names = append(names, k.Family)
		}
		for _, preset := range k.Presets {
			names = append(names, preset.Name)
		}
	}
	return names
}

// PresetsOf returns what the key preset can say for a family or a kind.
func PresetsOf(name string) (names []string) {
	for _, k := range ProcessKinds {
		if k.Family == name {
			names = append(names, k.Name)
		}
		for _, preset := range k.Presets {
			if k.Family == name || k.Name == name {
				names = append(names, preset.Name)
			}
		}
	}
	return names
}

// DefaultProcess returns the process of a kind, a family or a preset, with its defaults. For any other name it has only that name.
func DefaultProcess(name string) Process {
	for i := range ProcessKinds {
		k := &ProcessKinds[i]
		at := slices.IndexFunc(k.Presets, func(p Preset) bool { return p.Name == name })
		if k.Name != name && at < 0 && (k.Family != name || name == "") {
			continue
		}
		p := Process{Kind: k.Name}
		if k.Defaults != nil {
			k.Defaults(&p)
		}
		if at >= 0 {
			if p.Preset = name; k.Presets[at].Set != nil {
				k.Presets[at].Set(&p)
			}
		}
		return p
	}
	return Process{Kind: name}
}

// Is returns the kind of the process, or an empty one if there is none of that name.
func (p Process) Is() *ProcessKind {
	for i := range ProcessKinds {
		if ProcessKinds[i].Name == p.Kind {
			return &ProcessKinds[i]
		}
	}
	return &ProcessKind{}
}

// Name returns what the key process says for it: its preset, or else its kind.
func (p Process) Name() string { return cmp.Or(p.Preset, p.Kind) }

// Software returns what people know it as, or else its name.
func (p Process) Software() string {
	kind := p.Is()
	for _, preset := range kind.Presets {
		if preset.Name == p.Preset {
			return cmp.Or(preset.Software, p.Preset)
		}
	}
	return cmp.Or(kind.Software, p.Kind)
}

// Stores reports whether it is a member of a database.
func (p Process) Stores() bool { return p.Is().Stores }

// Leads reports whether each part of its data has one member that takes writes.
func (p Process) Leads() bool { return p.Is().Leads }

// Promises returns what it guarantees to clients that write and read with these consistency levels; "" is the default.
func (p Process) Promises(writes, reads string) Promise {
	if promises := p.Is().Promises; promises != nil {
		return promises(&p, writes, reads)
	}
	return Promise{}
}

// MayLose reports whether it may lose writes that it has acknowledged at the default consistency level, as its settings say.
func (p Process) MayLose() bool { return p.Stores() && !p.Promises("", "").Durable }

// Settings returns the settings that only the kind of a process has. T is the type of that kind.
func Settings[T any](p *Process) T {
	settings, _ := p.Own.(T)
	return settings
}

// change returns a function that changes such settings, for defaults and presets.
func change[T any](do func(*T)) func(*Process) {
	return func(p *Process) {
		settings := Settings[T](p)
		do(&settings)
		p.Own = settings
	}
}

// own turns options of such settings into options of a process.
func own[T any](options ...Option[T]) (all []Option[Process]) {
	for _, o := range options {
		all = append(all, Option[Process]{
			Entry: o.Entry,
			read: func(d *source.Decoder, n *source.Node, into *Process) {
				change(func(settings *T) { o.read(d, n, settings) })(into)
			},
			written: func(is, usual *Process) string {
				a, b := Settings[T](is), Settings[T](usual)
				return o.written(&a, &b)
			},
		})
	}
	return all
}
