package main

import (
	"io"

	"github.com/spf13/cobra"

	"statefulsim/sim/ui/workshop"
)

// printNew prints a lesson to begin with.
func (l *learning) printNew(cmd *cobra.Command) error {
	_, err := io.WriteString(cmd.OutOrStdout(), workshop.NewLesson)
	return err
}
