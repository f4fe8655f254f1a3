package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/check/origin"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/check/runner"
	"statefulsim/sim/check/survey"
)

// repository checks a chart, an overlay, or all workloads below a directory.
func (c *checking) repository(cmd *cobra.Command, r *repo.Repository, shape repo.Shape, path string) error {
	defer r.Close()
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	survive := cmd.Flags().Changed("survive")
	selected, err := c.runner.Select(ctx, runner.Target{
		Repository: r, Shape: shape, Path: path, Workload: c.render.Workload,
		NeedsOne: c.wanted() || survive || c.save.Dir != "",
	})
	c.source = selected.Source
	defer c.warnAfterVerdict(cmd, selected.Warnings)
	switch {
	case err != nil:
		return tellIfInterrupted(err)
	case selected.Scope == runner.PlainManifests:
		stop() // a signal that is caught would not interrupt a read from stdin
		cmd.PrintErrf("warning: only the plain manifests in %s are checked; "+
			"sim check without these flags lists all workloads\n", harmless(path))
		return c.files(cmd, []string{path})
	case selected.Scope == runner.AllWorkloads:
		return c.overview(ctx, cmd, path, selected)
	case selected.Scope == runner.OneChange:
		comparison, err := c.parseChange(cmd, selected.Change)
		if err != nil {
			return err
		}
		return c.compare(ctx, cmd, comparison)
	case survive:
		return c.region(ctx, cmd, c.source.Files)
	}
	if err := c.readRules(scenarios.Alerts{}); err != nil {
		return err
	}
	return c.card(ctx, cmd, c.source.Files)
}

// overview writes a line for each workload.
func (c *checking) overview(ctx context.Context, cmd *cobra.Command, path string, selected runner.Selection) error {
	if c.against == nil {
		if err := c.readRules(scenarios.Alerts{}); err != nil {
			return err
		}
	}
	report, err := c.runner.Survey(ctx, selected, runner.SurveyOptions{
		Edits:     c.format != "text",
		Directory: c.format == "json" || c.format == "junit",
		Command:   func(w survey.Workload) string { return c.commandFor(cmd, path, w) },
	})
	if err != nil {
		return err
	}
	switch err := c.print(report, cmd.OutOrStdout()); {
	case err != nil:
		return err
	case len(report.Bugs) > 0:
		return outcome(false, report.Bugs)
	case report.Interrupted:
		return interrupted("after %d of %s", len(report.Workloads), words.Count(len(selected.Workloads), "workload"))
	case len(report.Workloads) == 0 && !report.Change:
		return fmt.Errorf("%s has no StatefulSet or database resource that could be checked", words.Quoted(path))
	case !report.Passed:
		return exit(wentBad)
	}
	return nil
}

// commandFor returns the command that shows all of a workload, with the flags that decide its result.
func (c *checking) commandFor(cmd *cobra.Command, path string, w survey.Workload) string {
	args := w.Arguments()
	if args == nil || c.against != nil {
		args = []string{path, "--workload", w.ID}
	}
	if strings.HasPrefix(args[0], "-") {
		args[0] = "./" + args[0]
	}
	cmd.Flags().Visit(func(f *pflag.Flag) {
		values := []string{f.Value.String()}
		if list, is := f.Value.(pflag.SliceValue); is {
			values = list.GetSlice()
		}
		if f.Value.Type() == "stringSlice" {
			values = []string{strings.Join(values, ",")}
		}
		for _, value := range values {
			key, _, _ := strings.Cut(value, "=")
			set, _, dotted := strings.Cut(key, ".")
			switch {
			case slices.Contains([]string{"format", "workers", "verbose", "recursive", "workload"}, f.Name):
			case f.Name == "runs" && !w.MayHave(key), f.Name == "answer" && dotted && !w.MayHave(set):
			case f.Value.Type() == "bool" && value == "true":
				args = append(args, "--"+f.Name)
			default:
				args = append(args, "--"+f.Name+"="+value)
			}
		}
	})
	return quoted(append([]string{"sim", "check"}, args...))
}

// around returns the repository in which a code host shows findings.
func (c *checking) around() origin.Repository {
	if c.source == nil {
		return origin.Around(".")
	}
	return origin.Around(".").RenderedFrom(c.source.File())
}
