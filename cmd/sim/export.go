package main

import (
	"bytes"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/chaosmesh"
)

func exportCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "export",
		Short: "Export a scenario's faults for a real cluster",
		Args:  noArguments,
		RunE:  func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(chaosMeshCommand())
	return cmd
}

// chaosMeshFlags holds the flags of sim export chaos-mesh.
type chaosMeshFlags struct {
	output string
	force  bool
	strict bool
	choice scenarios.Choice
}

func chaosMeshCommand() *cobra.Command {
	var f chaosMeshFlags
	cmd := &cobra.Command{
		Use:   "chaos-mesh SCENARIO",
		Short: "Export a scenario's faults as Chaos Mesh experiments",
		Long: `Export a scenario's faults as Chaos Mesh experiments. One Workflow holds the
steps that run at fixed times. Each step that waits for a condition gets its own
Workflow, which you apply when the condition holds. Manifests, clients and
expectations are not exported.

If Chaos Mesh cannot reproduce something exactly, a comment in the file and a
message on stderr say why and what to do instead. The exit code is still 0,
or 1 with --strict.`,
		Example: `  sim export chaos-mesh primary-crash
  sim export chaos-mesh my-scenario.yaml -o experiments.yaml
  sim export chaos-mesh my-scenario.yaml --variant bug --strict | kubectl apply -f -`,
		Args:              oneScenario,
		ValidArgsFunction: completeScenarios,
		RunE:              func(cmd *cobra.Command, names []string) error { return f.run(cmd, names[0]) },
	}
	set := cmd.Flags()
	set.StringVarP(&f.output, "output", "o", "", "write to this `file`, which must not exist")
	set.BoolVar(&f.force, "force", false, "overwrite the file if it exists")
	set.BoolVar(&f.strict, "strict", false, "exit with code 1 if Chaos Mesh cannot reproduce something exactly")
	choiceFlags(set, &f.choice)
	return cmd
}

func (f *chaosMeshFlags) run(cmd *cobra.Command, name string) error {
	s, err := loadOne(cmd, name, f.choice)
	if err != nil {
		return err
	}
	var page bytes.Buffer
	gaps, err := chaosmesh.Write(&page, s)
	if err != nil {
		return err
	}
	if f.output == "" {
		_, err = cmd.OutOrStdout().Write(page.Bytes())
	} else {
		err = output.WriteNew(f.output, page.Bytes(), f.force, s.Sources)
	}
	if err != nil {
		return err
	}
	for _, g := range gaps {
		cmd.PrintErrln(harmless(g.String()))
	}
	if f.strict && len(gaps) > 0 {
		return exit(wentBad)
	}
	return nil
}
