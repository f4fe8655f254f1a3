package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"statefulsim/sim/view/jsonout"
	"statefulsim/sim/view/reproduce"
)

func versionCommand() *cobra.Command {
	var format string
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Print the version, the commit and the Go version",
		Args:  noArguments,
		RunE: func(cmd *cobra.Command, _ []string) error {
			out := cmd.OutOrStdout()
			switch format {
			case "text":
				_, err := fmt.Fprintln(out, version())
				return err
			case "json":
				return jsonout.Line(out, reproduce.BuiltFrom())
			}
			return fmt.Errorf("--format is text or json, not %q", format)
		},
	}
	cmd.Flags().StringVar(&format, "format", "text", "text or json")
	return cmd
}

// version describes the build in one line.
func version() string { return reproduce.BuiltFrom().String() }
