package world

import (
	"errors"
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/world/validation"
	"statefulsim/volume"
)

// WithDisks validates a scenario, and calls run with the directory for its volumes.
func WithDisks(s *scenarios.Scenario, dir string, run func(*volume.Disks) error) (err error) {
	if problems := validation.Errors(s); len(problems) > 0 {
		return problems
	}
	disks, err := volume.Open(dir, dir != "")
	if err != nil {
		return err
	}
	defer func() {
		if closed := disks.Close(); err == nil {
			err = closed
		}
	}()
	return run(disks)
}

// Failure returns the error of a run that has stopped with err.
func Failure(s *scenarios.Scenario, seed uint64, disks *volume.Disks, err error) error {
	if fault := hostsFault(disks, err); fault != nil {
		return fault
	}
	return fmt.Errorf("scenario %s, seed %d: %w", s.Name, seed, err)
}

// hostsFault returns the host's error if that stopped the run, otherwise nil.
func hostsFault(disks *volume.Disks, stopped error) error {
	var panicked *engine.Panic
	if !errors.As(stopped, &panicked) {
		return nil
	}
	cause, _ := panicked.Value.(error)
	return disks.Refused(cause)
}
