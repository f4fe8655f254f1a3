package main

import (
	"github.com/spf13/cobra"

	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/check/runner"
)

// loadProfiles reads the directories of --software, and prints their warnings. A worker leaves those to its parent.
func loadProfiles(cmd *cobra.Command, dirs []string, isWorker bool) (*profile.Catalogue, error) {
	catalogue, err := runner.Software(dirs)
	if catalogue != nil && !isWorker {
		for _, warning := range catalogue.Warnings() {
			cmd.PrintErrln("warning: " + harmless(warning.String()))
		}
	}
	return catalogue, err
}
