package main

import (
	"bytes"
	"context"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
	"statefulsim/sim/check/against"
	"statefulsim/sim/check/survey"
	"statefulsim/sim/ui/inputs"
)

// directory is a repository's directory as "kubectl apply -f" reads it. Scripts rely on the results for these
// manifests, and keep getting them when the repository has further workloads.
type directory struct {
	files *objects.Given
	rules scenarios.Alerts // the files of alerting rules beside the manifests
}

// directoryAt returns nil unless the directory's own manifests can be used, and have a stateful workload.
func (c *checking) directoryAt(path string) *directory {
	files, err := c.render.Root.Manifests([]string{path}, c.render.Recursive, os.Stdin)
	if err != nil {
		return nil // the scan of the repository reports unreadable files
	}
	d := &directory{rules: check.TakeRules(files)}
	d.files = inputs.InNamespace(files, c.render.Namespace)
	if reading, err := check.Read(d.files, c.options); err != nil || len(reading.Groups()) == 0 {
		return nil
	}
	return d
}

// is reports whether a workload has exactly the directory's manifests, so that its drills need not run twice.
func (d *directory) is(w survey.Workload) bool {
	return d.rules.Rules == nil && slices.EqualFunc(d.files.Files, w.Files.Files, func(a, b objects.GivenFile) bool {
		return a.Name == b.Name && a.Namespace == b.Namespace && bytes.Equal(a.Data, b.Data)
	})
}

// addDirectory gives a report the result for the directory's own manifests.
func (c *checking) addDirectory(ctx context.Context, cmd *cobra.Command, report *survey.Report, path string,
	all []survey.Workload) (err error) {
	d := c.directoryAt(path)
	if d == nil {
		return nil
	}
	c.source, c.among = nil, harmless(path)+": "
	// Several workloads share their files if these have several databases. Each then has only a part of the objects.
	same := slices.DeleteFunc(slices.Clone(all), func(w survey.Workload) bool { return !d.is(w) })
	switch {
	case c.against != nil:
		report.Directory, err = c.compareDirectory(ctx, cmd, d, path)
	case len(same) == 1:
		report.Directory = report.ResultOf(same[0])
		return nil
	default:
		if !c.alerts.must { // or else overview has added them
			c.alerts.given = c.alerts.given.With(d.rules)
		}
		report.Directory, err = c.fullCard(ctx, d.files)
	}
	if err == nil {
		report.Bugs.AddFrom("directory "+path, report.Directory.Brief().Bugs)
	}
	return err
}

func (c *checking) compareDirectory(ctx context.Context, cmd *cobra.Command, d *directory, path string) (survey.Result, error) {
	before, _, err := against.Before(ctx, c.against, []string{path}, c.render.Recursive, os.Stdin)
	if err != nil {
		return nil, err
	}
	comparison, err := c.comparisonOf(cmd, inputs.InNamespace(before, c.render.Namespace), d.files, true)
	if err != nil {
		return nil, err
	}
	report, err := comparison.Run(ctx, c.pool)
	if err != nil {
		return nil, err
	}
	return report, nil
}

// againstFiles reports whether --against names manifests, and not one revision or directory.
func (c *checking) againstFiles() bool {
	if len(c.against) != 1 {
		return len(c.against) > 1
	}
	info, err := os.Stat(c.against[0])
	return c.against[0] == objects.Stdin || err == nil && !info.IsDir()
}

// onlyDirectory checks the directory's own manifests, for the flags that cannot take a whole repository.
func (c *checking) onlyDirectory(cmd *cobra.Command, path string) error {
	cmd.PrintErrf("warning: only the plain manifests in %s are checked; sim check without these flags lists all workloads\n",
		harmless(path))
	return c.files(cmd, []string{path})
}
