package sim

import (
	"context"
	"io"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/world"
	"statefulsim/sim/internal/world/bugs"
	"statefulsim/sim/internal/world/cloud"
	"statefulsim/sim/internal/world/runner"
)

// Options are the options of a run.
type Options struct {
	Seed    uint64
	DataDir string // the directory for the volumes, which is kept; "" means a temporary one that is removed at the end

	// StopWhenDecided ends a run as soon as something fails. If the scenario has recovers, the run also ends once
	// everything is healthy and there are no more steps.
	StopWhenDecided bool

	// StopAtStandstill lets StopWhenDecided also end a run that cannot recover before a person acts, as with a sealed
	// Vault. The violation of recovers then has the time of its deadline, which is after the end of the recording.
	StopAtStandstill bool

	// Enough is called after each step of the loop with the time and the latest frame. If it returns true, the run ends
	// as if its time were over. It may be nil.
	Enough func(now time.Duration, newest *Frame) bool

	// EnoughIn makes Enough get the latest state of this cluster, as a frame with the time and the number of the run's
	// latest one.
	EnoughIn string

	// Sought are writes about which the recording's Holders tell. Without any they tell about those that are missing at
	// the end.
	Sought []LostWrite

	// Logs records which writes each member has at each time, for pictures. The trace is the same, and the run takes
	// longer.
	Logs bool

	Sequel *Sequel // nil: the run ends with its scenario

	// SlowClientsFrom makes a long run cheaper: from this time on, no client sends more than about one request in two
	// seconds. 0 means never.
	SlowClientsFrom time.Duration

	// Asleep are Ready nodes of a real cluster that do nothing until one of their objects changes, which saves most of
	// the time in a large one. Until then nothing can reach their pods, and no fault may hit them.
	Asleep []string

	Bug string // the deliberate bug to add to the simulator; "" means none

	// Trace receives the whole trace during the run, one JSON object per line. It may be nil. After a write error it
	// gets nothing more, but the run continues.
	Trace io.Writer
}

// Run runs a scenario in virtual time and returns its recording. If ctx is cancelled, the run stops after the present
// step of the loop, and the recording has everything up to then.
//
// The error is scenarios.Problems if the scenario is invalid, *engine.Panic for a bug in the simulator,
// engine.ErrAbandoned if the run did not stop although ctx was cancelled, and *HostError if the directory for volumes
// cannot be used.
func Run(ctx context.Context, s *scenarios.Scenario, o Options) (*Recording, error) {
	return world.Run(ctx, s, world.Options(o))
}

// Sequel makes a run go on after its end, to see what follows from it.
//
// To see its fields: go doc statefulsim/sim/internal/world.Sequel
type Sequel = world.Sequel

// SequelPace is how often a client asks in a sequel, at most. That shows when an outage ends, and costs little.
const SequelPace = world.SequelPace

// KubeletUpgrade is how long it takes to install and restart the kubelet of a drained node. This is an assumption.
const KubeletUpgrade = cloud.KubeletUpgrade

// Runner runs a scenario that keeps growing.
//
// To see its fields and methods: go doc statefulsim/sim/internal/world/runner.Runner
type Runner = runner.Runner

// Bug is a deliberate bug in the simulator.
//
// To see its fields: go doc statefulsim/sim/internal/world/bugs.Bug
type Bug = bugs.Bug

// Bugs lists the deliberate bugs, sorted by name.
func Bugs() []Bug {
	return bugs.All()
}

// BugNamed returns the deliberate bug of this name. The error suggests similar names.
func BugNamed(name string) (Bug, error) {
	return bugs.Named(name)
}
