package main

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"

	"github.com/spf13/cobra"

	"statefulsim/scenarios"
	"statefulsim/sim/check/against"
	"statefulsim/sim/check/origin"
	"statefulsim/sim/explore"
)

// comparisons has the functions that write what a change does, by format.
var comparisons = map[string]func(*against.Report, io.Writer) error{
	"text":     func(r *against.Report, out io.Writer) error { return r.Text(out, pageWidth(os.Stdout)) },
	"json":     (*against.Report).JSON,
	"junit":    (*against.Report).JUnit,
	"markdown": (*against.Report).Markdown,
	"sarif":    func(r *against.Report, out io.Writer) error { return r.SARIF(version(), origin.Around(".")).Write(out) },
}

// compare runs sim check --against.
func (c *checking) compare(cmd *cobra.Command, manifests []string) error {
	if c.wanted() {
		return flagError(cmd, errors.New("--against reports what your change does, and --fix, --write and --patch make another one; run them without --against"))
	}
	if c.alerts.must {
		return flagError(cmd, errors.New("--against judges no alerts, so --alerts-must could never fail; run sim check twice, once with each of the two flags"))
	}
	if c.worker {
		return compareAsWorker(cmd.Context())
	}
	if c.alerts.named() {
		defer cmd.PrintErrln("warning: --against compares the drills and judges no alerts; run sim check without it to see who would be told")
	}
	comparison, err := c.comparison(cmd, manifests) // before signals are caught: nothing could interrupt a read
	if err != nil {
		return blamed(err, os.Args[1:])
	}
	defer warnAfterVerdict(cmd, comparison.Warnings())
	ctx, stop := interruptible(cmd.Context())
	defer stop()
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
	case !report.Passed:
		err = exit(wentBad)
	}
	report.Detailed = c.verbose
	return cmp.Or(comparisons[c.format](report, cmd.OutOrStdout()), err)
}

// comparison reads both versions. Nobody can mend a revision, so one that cannot be used must not stop the change that mends it.
func (c *checking) comparison(cmd *cobra.Command, manifests []string) (*against.Comparison, error) {
	after, err := given(manifests, c.recursive, false)
	if err != nil {
		return nil, err
	}
	before, revision, err := against.Before(cmd.Context(), c.against, manifests, c.recursive, os.Stdin)
	if err != nil {
		return nil, err
	}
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
	fleet := explore.Fleet{Command: workerCommand, Workers: max(c.workers, 1), First: framed(order)}
	return fleet.Rounds(ctx, next, take)
}

func compareAsWorker(parent context.Context) error {
	order, err := fromParent()
	if err != nil {
		return err
	}
	worker, err := against.NewWorker(order)
	if err != nil {
		return err
	}
	ctx, stop := workerContext(parent)
	defer stop()
	return serveTasks(ctx, worker.Do)
}
