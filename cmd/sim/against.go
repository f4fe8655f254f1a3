package main

import (
	"cmp"
	"context"
	"errors"
	"os"

	"github.com/spf13/cobra"

	"statefulsim/scenarios/objects"
	"statefulsim/sim/check/against"
	"statefulsim/sim/check/runner"
)

// checkAgainst returns an error if the other flags do not go with --against.
func (c *checking) checkAgainst() error {
	switch {
	case c.wanted():
		return errors.New("--against reports what your change does, and --fix, --write and --patch make another one; run them without --against")
	case c.alerts.must:
		return errors.New("--against judges no alerts, so --alerts-must could never fail; run sim check twice, once with each of the two flags")
	}
	return nil
}

// compareFiles runs sim check --against for manifests that are given as they are.
func (c *checking) compareFiles(cmd *cobra.Command, paths []string, after *objects.Given) error {
	// Signals are caught only after reading and parsing, which a cancelled context would not stop.
	change, err := c.runner.ChangeOf(cmd.Context(), paths, after)
	if err != nil {
		return blamed(err, os.Args[1:])
	}
	comparison, err := c.parseChange(cmd, change)
	if err != nil {
		return err
	}
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	return c.compare(ctx, cmd, comparison)
}

// parseChange parses both versions, and tells the user if the error is in the old one.
func (c *checking) parseChange(cmd *cobra.Command, change runner.Change) (*against.Comparison, error) {
	comparison, err := c.runner.Comparison(change)
	if errors.As(err, &against.BeforeError{}) {
		cmd.PrintErrln("sim: the old manifests cannot be used:")
	}
	if err != nil {
		return nil, blamed(err, os.Args[1:])
	}
	return comparison, nil
}

// compare writes the report on a change.
func (c *checking) compare(ctx context.Context, cmd *cobra.Command, comparison *against.Comparison) error {
	defer c.warnAfterVerdict(cmd, comparison.Warnings())
	report, err := c.runner.Compare(ctx, comparison)
	err = tellIfInterrupted(err)
	if report == nil {
		return err
	}
	return cmp.Or(c.print(report, cmd.OutOrStdout()), outcome(report.Passed, report.Bugs), err)
}
