package main

import (
	"cmp"
	"context"
	"errors"
	"os"

	"github.com/spf13/cobra"

	"statefulsim/scenarios"
	"statefulsim/sim/check/against"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/ui/inputs"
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

// compare runs sim check --against for manifests that are given as they are.
func (c *checking) compare(cmd *cobra.Command, manifests []string) error {
	if c.worker {
		return c.compareAsWorker(cmd.Context())
	}
	comparison, err := c.comparison(cmd, manifests) // before signals are caught: nothing could interrupt a read
	if err != nil {
		return blamed(err, os.Args[1:])
	}
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	return c.compared(ctx, cmd, comparison)
}

// compared runs a comparison, and writes its report.
func (c *checking) compared(ctx context.Context, cmd *cobra.Command, comparison *against.Comparison) error {
	defer c.warnAfterVerdict(cmd, comparison.Warnings())
	comparison.Progress = progressLine
	report, err := comparison.Run(ctx, c.pool)
	clearLine()
	switch {
	case report == nil && ctx.Err() != nil:
		return interrupted("before the drills of both versions had ended: nothing is compared")
	case report == nil:
		return blamed(err, os.Args[1:])
	case report.Interrupted:
		err = interrupted("during the search for causes: the report has all findings")
	}
	report.Detailed = c.verbose
	return cmp.Or(c.print(report, cmd.OutOrStdout()), outcome(report.Passed, report.Bugs), err)
}

// comparison reads both versions.
func (c *checking) comparison(cmd *cobra.Command, manifests []string) (*against.Comparison, error) {
	after, err := c.manifests(cmd, manifests)
	if err != nil {
		return nil, err
	}
	before, revision, err := against.Before(cmd.Context(), c.against, manifests, c.render.Recursive, os.Stdin)
	if err != nil {
		return nil, err
	}
	return c.comparisonOf(cmd, inputs.InNamespace(before, c.render.Namespace), after, revision)
}

// comparisonOf compares two versions. Nobody can mend a revision, so one that cannot be used must not stop the change that mends it.
func (c *checking) comparisonOf(cmd *cobra.Command, before, after *scenarios.Given, revision bool) (*against.Comparison, error) {
	comparison, err := against.New(before, after, c.options)
	if !errors.As(err, &against.BeforeError{}) {
		return comparison, err
	}
	if !revision {
		cmd.PrintErrln("sim: the old manifests cannot be used:")
		return nil, err
	}
	cmd.PrintErrf("warning: the manifests of %s cannot be used, so everything counts as new:\n%v\n", harmless(c.against[0]), err)
	return against.New(&scenarios.Given{}, after, c.options)
}

// pool has the tasks of a comparison done by worker processes.
func (c *checking) pool(ctx context.Context, order []byte, next func() []uint64, take func(uint64, []byte) error) error {
	workers := isolatedFleet(c.workers, framed(order), func(task uint64, bug defect.Bug) error {
		return take(task, against.Failed(bug))
	})
	return workers.Rounds(ctx, next, take)
}

func (c *checking) compareAsWorker(parent context.Context) error {
	order, err := fromParent()
	if err != nil {
		return err
	}
	worker, err := against.NewWorker(order, c.options.Software)
	if err != nil {
		return err
	}
	ctx, stop := workerContext(parent)
	defer stop()
	return serveTasks(ctx, worker.Do)
}
