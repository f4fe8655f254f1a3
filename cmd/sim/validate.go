package main

import (
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/validate"
)

// validation holds the flags of sim validate.
type validation struct{ quiet, play bool }

func validateCommand() *cobra.Command {
	var v validation
	cmd := &cobra.Command{
		Use:   "validate FILE…",
		Short: "Check scenarios, lessons and their manifests without running them",
		Long: `Check scenarios, lessons and their manifests without running them. sim checks
every variant and every point of the matrix. It shows each mistake with its
file, line, column and a fix. The exit code is then 2.

With --play, sim also plays each lesson with 20 seeds. Exactly one answer must
come true, the run must reach every caption and the solution must work, but
nothing else may. Otherwise the exit code is 1.`,
		Example: `  sim validate my-scenario.yaml
  sim validate scenarios/*.yaml
  sim validate --play my-lesson.yaml`,
		Args:              someScenario,
		ValidArgsFunction: completeScenarios,
		RunE:              func(cmd *cobra.Command, files []string) error { return v.run(cmd, files) },
	}
	cmd.Flags().BoolVarP(&v.quiet, "quiet", "q", false, "print nothing for valid files")
	cmd.Flags().BoolVar(&v.play, "play", false, "also play lessons to check that they work")
	return cmd
}

// run checks files. It goes on after a mistake.
func (v *validation) run(cmd *cobra.Command, files []string) error {
	if v.play {
		makeRepeatable(cmd)
	}
	var wrong []error
	stumbles := false
	for _, file := range files {
		runs, err := v.load(cmd, file)
		if err != nil {
			wrong = append(wrong, err)
			continue
		}
		played := ""
		if v.play && runs[0].Lesson != nil {
			well, err := playLesson(cmd, runs[0])
			if err != nil {
				return err
			}
			if !well {
				stumbles = true
				continue
			}
			played = fmt.Sprintf(", and the lesson works with %d seeds", rehearsals)
		}
		if v.quiet {
			continue
		}
		if _, err := fmt.Fprintf(cmd.OutOrStdout(), "%s: ok, %s%s\n", harmless(file), counted(len(runs), "run"), played); err != nil {
			return err
		}
	}
	if len(wrong) == 0 && stumbles {
		return exit(wentBad)
	}
	return errors.Join(wrong...)
}

// load reads a file, or a lesson by its name. It prints what would make a lesson better.
func (v *validation) load(cmd *cobra.Command, file string) ([]*scenarios.Scenario, error) {
	if slices.Contains(lessons.Names(), file) && !output.Exists(file) {
		s, err := lessons.Load(file)
		return []*scenarios.Scenario{s}, err
	}
	runs, err := load(cmd, file, scenarios.Choice{})
	if err != nil || runs[0].Lesson == nil {
		return runs, err
	}
	if err := warnOf(cmd, validate.Lesson(runs[0].Lesson)); err != nil {
		return nil, err
	}
	return runs, nil
}

// counted formats a number with its noun, whose plural ends in s.
func counted(n int, of string) string {
	if n != 1 {
		of += "s"
	}
	return fmt.Sprintf("%d %s", n, of)
}

// load reads the chosen runs of a file. It prints the warnings, and returns all errors together.
func load(cmd *cobra.Command, file string, c scenarios.Choice) ([]*scenarios.Scenario, error) {
	return new(alerting).load(cmd, file, c)
}

// vet prints the warnings about runs, and returns all their errors together.
func vet(cmd *cobra.Command, runs []*scenarios.Scenario) error {
	return warnOf(cmd, validate.Runs(runs))
}

// warnOf prints the warnings, and returns all errors together.
func warnOf(cmd *cobra.Command, found validate.Findings) error {
	for _, warning := range found.Warnings {
		cmd.PrintErrf("warning: %v\n", warning)
	}
	return found.Err()
}

// someScenario requires at least one argument, and no empty ones.
func someScenario(cmd *cobra.Command, args []string) error {
	if len(args) == 0 || slices.Contains(args, "") {
		return fmt.Errorf("which scenario? Give a file, or a name that 'sim list' shows\n\nRun '%s --help' for usage", cmd.CommandPath())
	}
	return nil
}

// completeScenarios completes the names of embedded scenarios in a shell, in addition to files.
func completeScenarios(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	var known []string
	for _, s := range scenarios.All() {
		known = append(known, cobra.CompletionWithDesc(s.Name, s.Title))
	}
	return known, cobra.ShellCompDirectiveDefault
}
