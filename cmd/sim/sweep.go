package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"runtime"
	"time"

	"github.com/spf13/cobra"

	"statefulsim/scenarios"
	"statefulsim/sim/engine/fleet"
	"statefulsim/sim/explore"
)

// sweeping holds the options of sim sweep.
type sweeping struct {
	name          string
	choice        scenarios.Choice
	seed          uint64
	fault, target string
	events        string
	format        string
	workers       int
	worker        bool
}

func sweepCommand() *cobra.Command {
	var s sweeping
	cmd := &cobra.Command{
		Use:   "sweep SCENARIO",
		Short: "Kill the primary after every event of a run, one run each",
		Long: `Kill the primary after every event of a run, one run each. The answer lists the
kills that lose data, prevent recovery or break an invariant. The scenario's own
steps happen too; its expectations for the end are ignored.

The exit code is 0 if the database survives every kill, and 1 otherwise.`,
		Example: `  sim sweep primary-crash
  sim sweep my-scenario.yaml --fault crash --target "the node of mysql-0"
  sim sweep primary-crash --events whole`,
		Args:              oneScenario,
		ValidArgsFunction: completeScenarios,
		RunE: func(cmd *cobra.Command, names []string) error {
			s.name = names[0]
			makeRepeatable(cmd)
			return s.run(cmd)
		},
	}
	set := cmd.Flags()
	set.Uint64Var(&s.seed, "seed", 1, "the seed for random choices: the same seed gives the same runs")
	set.StringVar(&s.fault, "fault", "kill", "what happens: a `fault`, by the key of a step")
	set.StringVar(&s.target, "target", "", "what it happens to: a `target` as in steps (default the primary of the first set that has one)")
	set.StringVar(&s.events, "events", "writes", "after `which` events: short, writes (also API writes and kubelets), or whole")
	set.StringVar(&s.format, "format", "text", "`form` of the answer: text, or json (one line per event)")
	set.IntVar(&s.workers, "workers", runtime.NumCPU(), "the `number` of processes that run at once")
	workerFlag(set, &s.worker)
	choiceFlags(cmd.Flags(), &s.choice)
	return cmd
}

func (s *sweeping) run(cmd *cobra.Command) error {
	level, known := timelines[s.events]
	switch {
	case !known:
		return flagError(cmd, fmt.Errorf("--events is short, writes or whole, not %q", s.events))
	case s.format != "text" && s.format != "json":
		return flagError(cmd, fmt.Errorf("--format is text or json, not %q", s.format))
	}
	base, err := loadOne(cmd, s.name, s.choice)
	if err != nil {
		return err
	}
	if s.target == "" {
		if s.target, err = explore.FirstPrimary(base); err != nil {
			return err
		}
	}
	ctx, stop := contextOf(s.worker, cmd.Context())
	defer stop()
	sweep, err := explore.NewSweep(ctx, base, s.seed, s.fault, s.target, level)
	switch {
	case ctx.Err() != nil && s.worker:
		return exit(wentBad) // the parent process reports it
	case ctx.Err() != nil:
		return interrupted("before the first fault")
	case err != nil:
		return blamed(err, os.Args[1:])
	}
	if s.worker {
		return serveTasks(ctx, fleet.Indexed(sweep.Point))
	}
	return s.all(ctx, cmd.OutOrStdout(), sweep)
}

// all runs every point.
func (s *sweeping) all(ctx context.Context, out io.Writer, sweep *explore.Sweep) error {
	began := time.Now()
	points, err := sweep.Run(ctx, workers(s.workers), countTo(sweep.Len(), "events"))
	clearLine()
	if err != nil && ctx.Err() == nil {
		return blamed(err, os.Args[1:])
	}
	if ctx.Err() != nil && len(points) == 0 {
		return interrupted("before the first fault")
	}
	if s.format == "json" {
		err = writeLines(out, points)
	} else {
		report := explore.SweepReport{
			Scenario: s.name, Fault: s.fault, Target: s.target, Points: points, Took: time.Since(began),
		}
		_, err = io.WriteString(out, report.Text())
	}
	switch {
	case err != nil:
		return err
	case ctx.Err() != nil:
		return interrupted("after %d of %d events", len(points), sweep.Len())
	}
	return outcome(points.Passed(), nil)
}
