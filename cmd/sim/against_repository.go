package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"statefulsim/scenarios/objects"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/check/survey"
	"statefulsim/sim/ui/inputs"
)

// compareRepository renders the old version too, and compares the workloads that differ. It is given one workload, or else all.
func (c *checking) compareRepository(ctx context.Context, cmd *cobra.Command, r *repo.Repository, path string, w *repo.Workload,
	found *repo.Found) error {
	if w != nil {
		before, err := c.former(ctx, cmd, r)
		if err != nil {
			return err
		}
		c.source = w
		return c.compareWorkload(ctx, cmd, before, w.Files)
	}
	old, err := r.At(ctx, c.against[0])
	if err == nil && len(c.against) > 1 {
		err = errors.New("a repository is compared with one revision or directory")
	}
	if err != nil {
		return fmt.Errorf("--against %s: %w", harmless(c.against[0]), err)
	}
	before, _ := old.Scan(ctx)
	if clearLine(); ctx.Err() != nil {
		return interrupted("while the old manifests were rendered")
	}
	pairs, same, skipped := repo.Changed(before, found)
	all := survey.Named(pairs)
	if c.render.Workload != "" {
		if c.source, err = survey.Choose(all, c.render.Workload); err != nil {
			return fmt.Errorf("among what has changed: %w", err)
		}
		before, after := pairs[slices.IndexFunc(all, func(w survey.Workload) bool { return w.Workload == c.source })].Files()
		return c.compareWorkload(ctx, cmd, before, after)
	}
	return c.each(ctx, cmd, &survey.Report{Change: true, Unchanged: same, Skipped: skipped}, path, all, func(i int) (survey.Result, error) {
		before, after := pairs[i].Files()
		comparison, err := c.comparisonOf(cmd, before, after, true)
		if err != nil {
			return nil, err
		}
		comparison.Progress = func(text string) { progressLine(c.among + text) }
		report, err := comparison.Run(ctx, c.pool)
		if report != nil {
			report.Detailed, err = c.verbose, nil
		}
		return report, err
	})
}

// former returns the old manifests of a chart or overlay: rendered from a revision or directory, or given as they are.
func (c *checking) former(ctx context.Context, cmd *cobra.Command, r *repo.Repository) (*objects.Given, error) {
	name := c.against[0]
	if c.againstFiles() {
		files, err := confined.Manifests(c.against, c.render.Recursive, os.Stdin)
		if err != nil {
			return nil, err
		}
		return inputs.InNamespace(files, c.render.Namespace), nil
	}
	old, err := r.At(ctx, name)
	if err != nil {
		return nil, fmt.Errorf("--against %s: %w", harmless(name), err)
	}
	files, err := old.Manifests(ctx)
	if clearLine(); ctx.Err() != nil {
		return nil, interrupted("while the old manifests were rendered")
	}
	if err != nil { // nobody can mend a revision
		cmd.PrintErrf("warning: the manifests of %s cannot be used, so everything counts as new:\n%v\n", harmless(name), err)
	}
	return cmp.Or(files, &objects.Given{}), nil
}

func (c *checking) compareWorkload(ctx context.Context, cmd *cobra.Command, before, after *objects.Given) error {
	comparison, err := c.comparisonOf(cmd, before, after, true)
	if err != nil {
		return blamed(err, os.Args[1:])
	}
	return c.compared(ctx, cmd, comparison)
}
