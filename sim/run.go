package sim

import (
	"context"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/world"
)

// Options: go doc statefulsim/sim/internal/world.Options
type Options = world.Options

// Sequel: go doc statefulsim/sim/internal/world.Sequel
type Sequel = world.Sequel

// Bug: go doc statefulsim/sim/internal/world.Bug
type Bug = world.Bug

// Runner: go doc statefulsim/sim/internal/world.Runner
type Runner = world.Runner

// HostError: go doc statefulsim/sim/internal/world.HostError
type HostError = world.HostError

// Run runs a scenario in virtual time and returns its recording. If ctx is cancelled, the run stops after the present step of the loop, and
// the recording has everything up to then.
//
// The error is scenarios.Problems if the scenario is invalid, *engine.Panic for a bug in the simulator, engine.ErrAbandoned if the run did
// not stop although ctx was cancelled, and *HostError if the directory for volumes cannot be used.
func Run(ctx context.Context, s *scenarios.Scenario, o Options) (*Recording, error) {
	return world.Run(ctx, s, o)
}

// Ready checks before a run whether its volumes can be created. If not, it returns a *HostError.
func Ready() error {
	return world.Ready()
}

// Validate checks the objects of a scenario against the API server's validation, which the parser does not do. It returns the errors with
// their positions in the files.
func Validate(s *scenarios.Scenario) scenarios.Problems {
	return world.Validate(s)
}

// Warnings returns the warnings about a scenario: those of the parser, and what the storage and the definitions of custom kinds will refuse.
func Warnings(s *scenarios.Scenario) scenarios.Problems {
	return world.Warnings(s)
}

// ResourceWarnings returns what kubectl apply refuses of the custom resources among some manifests, by the definitions among them.
func ResourceWarnings(manifests []scenarios.Manifest) scenarios.Problems {
	return world.ResourceWarnings(manifests)
}

// Bugs lists the deliberate bugs, sorted by name.
func Bugs() []Bug {
	return world.Bugs()
}

// BugNamed returns the deliberate bug of this name. The error suggests similar names.
func BugNamed(name string) (Bug, error) {
	return world.BugNamed(name)
}

const KubeletUpgrade = world.KubeletUpgrade
const SequelPace = world.SequelPace
