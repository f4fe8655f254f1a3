package software

import (
	"cmp"
	"slices"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/profile"
)

// Guessed is the kind of database that promises the least: it runs in sets of which only the Services tell that there is a primary.
const Guessed = profile.Asynchronous

// Kind is how the members of a program stand to each other. Its Runs is its model if that keeps all data on each member.
type Kind struct {
	profile.Shape
	Name   string // if the program is known by another name then
	But    string // what is otherwise than in the simulation, as a clause
	Preset string // its model, if that cuts the data into parts

	limits *profile.Mode // if its model is not true after some troubles
}

// The kinds that rules compare with.
var (
	Alone      = shaped("separate")
	Primaries  = shaped("operated")
	Leased     = shaped("leased")
	Watched    = shaped("watched")
	Standbys   = shaped("standbys")
	Unrelieved = shaped("no-failover")
)

func shaped(name string) Kind { return Kind{Shape: profile.ShapeNamed(name)} }

// KindOf returns the kind of a mode. Without one, the pods are separate.
func KindOf(m *profile.Mode) Kind {
	if m == nil {
		return Alone
	}
	k := shaped(m.Shape)
	if k == Alone || k == Unrelieved { // all such are alike
		return k
	}
	k.Name, k.But, k.What = m.Called, m.But, cmp.Or(m.What, k.What)
	k.FirstBegins, k.Scripts, k.Registers = k.FirstBegins || m.FirstBegins, k.Scripts || m.Scripts, k.Registers || m.Registers
	switch model, _, _ := strings.Cut(m.Model, ","); {
	case model == "":
	case lang.DefaultProcess(model).Is().Divides:
		k.Preset = model
	default:
		k.Runs, k.Approximate = m.Model, false
	}
	if m.NotSimulated != nil {
		k.limits = m
	}
	return k
}

func (k Kind) is(shapes ...string) bool { return slices.Contains(shapes, k.Shape.Name) }

// Keeps reports whether the simulated process keeps and loses writes as the members do.
func (k Kind) Keeps() bool { return !k.Approximate }

// BeginsAnew reports whether a member that is alone and has no data begins a new database, with nobody who would keep it from that.
func (k Kind) BeginsAnew() bool { return k.is("separate", "no-failover", "operated") && !k.Registers }

// Clause says how the members stand to each other, to follow the name of the program: "whose members follow one primary".
func (k Kind) Clause() string {
	if k.Each {
		return "where " + k.What
	}
	return "whose members " + k.What
}

// Operated reports whether a program that is not simulated sees to a new primary.
func (k Kind) Operated() bool { return k.Shape.Operated }

// Cached reports whether the members only keep copies of what others have.
func (k Kind) Cached() bool { return k.is("cache") }

// Collects reports whether each member collects the same data separately.
func (k Kind) Collects() bool { return k.is("collectors") }

// Elsewhere reports whether the members keep their data in another place.
func (k Kind) Elsewhere() bool { return k.is("gateway", "active-standby") }

// Queued reports whether the members share queues of which each may have a single copy.
func (k Kind) Queued() bool { return k.is("queues") }

// Slotted reports whether each key belongs to one of several primaries, which have their own replicas.
func (k Kind) Slotted() bool { return k.is("slots") }

// Leaderless reports whether no member leads all others, although one of the simulated ones does.
func (k Kind) Leaderless() bool {
	return k.Runs == scenarios.Raft && k.is("partitions", "slots", "queues", "ring")
}

// Asynchronous reports whether a vote chooses the primary, and the others copy it later.
func (k Kind) Asynchronous() bool { return k.is("elected", "watched") }

// Buffers reports whether the members hold what is not stored elsewhere yet.
func (k Kind) Buffers() bool { return k.is("buffers") }

// IsModel reports whether the words of --runs name the model of a particular piece of software.
func IsModel(runs string) bool {
	name, _, _ := strings.Cut(runs, ",")
	return name != "" && name != scenarios.Plain && name != scenarios.Raft && name != scenarios.Replicated
}

// Model returns the process that models so many members of the program, in the words of --runs; "" if there is none.
func (p *Program) Model(k Kind, members int) string {
	switch {
	case members == 1 && p.SingleModel != "" && (k == Alone || k == Watched):
		return p.SingleModel
	case IsModel(k.Runs):
		return k.Runs
	}
	return ""
}
