package world

import (
	"errors"

	"statefulsim/sim/engine"
	"statefulsim/volume"
)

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

// heed stops the run on an error of the host computer, since the result of the simulation would be wrong.
func (c *watched) heed(what string, err error) {
	if c.Disks.Refused(err) != nil {
		c.Fail(what, err)
	}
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
