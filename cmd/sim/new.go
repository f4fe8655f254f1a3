package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/ui/inputs"
)

func newCommand() *cobra.Command {
	var file string
	var force bool
	var reader inputs.Reader
	cmd := &cobra.Command{
		Use:   "new MANIFEST…",
		Short: "Generate a first scenario from your manifests",
		Long: `Generate a first scenario from a StatefulSet and its related manifests. The
scenario has a cluster that fits the pods, the databases that "sim check"
recognises, a reader if there is a Service and a writer if that Service leads to
a database. It deletes one pod and expects that the pod comes back and that no
acknowledged write is lost. Comments tell you what to change, and where a
general process only stands in for your software.

The manifests must be in the scenario's directory or below it. Without -o, that
is the current directory and the scenario goes to stdout.`,
		Example: `  sim new statefulset.yaml service.yaml > my-scenario.yaml
  sim new k8s/mysql.yaml -o my-scenario.yaml`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return fmt.Errorf("which manifests? Give the files\n\nRun '%s --help' for usage", cmd.CommandPath())
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, manifests []string) error {
			if file == output.Stdout {
				file = ""
			}
			given, err := scenarios.GiveManifests(manifests, reader.Recursive, os.Stdin)
			if err != nil {
				return err
			}
			given, notes, err := reader.Place(given)
			if err != nil {
				return err
			}
			manifests = given.Names()
			page, known, err := inputs.StarterIn(filepath.Dir(file), given)
			if err != nil {
				return err
			}
			for _, warning := range known.Warnings {
				cmd.PrintErrf("warning: %v\n", warning)
			}
			for _, note := range slices.Concat(notes, known.Notes()) {
				cmd.PrintErrf("note: %s\n", words.Printable(note))
			}
			if file == "" {
				_, err := cmd.OutOrStdout().Write(page)
				return err
			}
			return output.WriteNew(file, page, force, manifests)
		},
	}
	manifestFlags(cmd.Flags(), &reader.Recursive)
	namespaceFlag(cmd.Flags(), &reader)
	cmd.Flags().StringVarP(&file, "output", "o", "", "write to this `file`, which must not exist")
	cmd.Flags().BoolVar(&force, "force", false, "overwrite the file if it exists")
	return cmd
}
