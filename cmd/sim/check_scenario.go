package main

import (
	"errors"

	"github.com/spf13/cobra"

	"statefulsim/sim/ui/inputs"
)

// unwrap takes the manifests and the databases of a scenario, if the arguments name one.
func (c *checking) unwrap(cmd *cobra.Command, names []string) (err error) {
	if c.scenario, err = inputs.Unwrap(names, c.variant); c.scenario == nil {
		return err
	}
	if c.against != nil {
		return flagError(cmd, errors.New("--against compares manifests; to compare scenarios, use sim diff"))
	}
	c.options.Runs = append(c.scenario.Runs, c.options.Runs...) // the last entry for a StatefulSet counts
	return withoutManifests(cmd, &c.render)
}
