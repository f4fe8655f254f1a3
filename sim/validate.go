package sim

import (
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world/validation"
	"statefulsim/volume"
)

// Validate checks the objects of a scenario against the API server's validation, which the parser does not do. It
// returns the errors with their positions in the files.
func Validate(s *scenarios.Scenario) scenarios.Problems {
	return validation.Errors(s)
}

// Warnings returns the warnings about a scenario: those of the parser, and what the storage and the definitions of
// custom kinds will refuse.
func Warnings(s *scenarios.Scenario) scenarios.Problems {
	return validation.Warnings(s)
}

// ResourceWarnings returns what kubectl apply refuses of the custom resources among some manifests, by the definitions
// among them.
func ResourceWarnings(manifests []scenarios.Manifest) scenarios.Problems {
	return cluster.WarnOfResources(manifests)
}

// HostError is the error if the host computer has no space for the volumes of a run, or cannot open them.
//
// To see its fields: go doc statefulsim/volume.RootError
type HostError = volume.RootError

// Ready checks before a run whether its volumes can be created. If not, it returns a *HostError.
func Ready() error {
	disks, err := volume.Open("", false)
	if err != nil {
		return err
	}
	return disks.Close()
}
