package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/engine"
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
			if err := engine.StartAgain(os.Environ()); err != nil {
				cmd.PrintErrf("warning: runs may not repeat exactly: %v\n", err)
			}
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
	set.BoolVar(&s.worker, "worker", false, "internal: run as a child process")
	if err := set.MarkHidden("worker"); err != nil {
		panic(err) // the flag exists: it was just defined
	}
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
		return serveTasks(ctx, func(ctx context.Context, i uint64) (any, error) { return sweep.Point(ctx, int(i)) })
	}
	return s.all(ctx, cmd.OutOrStdout(), sweep)
}

// all runs every point.
func (s *sweeping) all(ctx context.Context, out io.Writer, sweep *explore.Sweep) error {
	points := make([]explore.Point, 0, sweep.Len())
	began := time.Now()
	workers := fleet.Fleet{Command: workerCommand, Workers: max(s.workers, 1)}
	tasks := explore.Seeds{Count: uint64(sweep.Len())}
	err := workers.Run(ctx, tasks.All(), func(_ uint64, answer []byte) error {
		var p explore.Point
		if err := json.Unmarshal(answer, &p); err != nil {
			return err
		}
		points = append(points, p)
		progressLine(fmt.Sprintf("%d of %d events", len(points), sweep.Len()))
		return nil
	})
	clearLine()
	if err != nil && ctx.Err() == nil {
		return blamed(err, os.Args[1:])
	}
	if ctx.Err() != nil && len(points) == 0 {
		return interrupted("before the first fault")
	}
	slices.SortFunc(points, func(a, b explore.Point) int { return a.Seq - b.Seq })
	if s.format == "json" {
		if err := writeLines(out, points); err != nil {
			return err
		}
	} else {
		var page bytes.Buffer
		s.tell(&page, points, time.Since(began))
		if _, err := page.WriteTo(out); err != nil {
			return err
		}
	}
	if ctx.Err() != nil {
		return interrupted("after %d of %d events", len(points), sweep.Len())
	}
	if slices.ContainsFunc(points, func(p explore.Point) bool { return p.Bad() }) {
		return exit(wentBad)
	}
	return nil
}

// tell reports the results. Consecutive points with the same result are shown together.
func (s *sweeping) tell(out io.Writer, points []explore.Point, took time.Duration) {
	counts := map[string]int{}
	var slowest float64
	for _, p := range points {
		counts[p.Verdict]++
		slowest = max(slowest, p.Recovery)
	}
	fmt.Fprintf(out, "%s\n\n", sweepAnswer(counts[explore.Survived], len(points)-counts[explore.NoTarget], slowest))
	fmt.Fprintln(out, harmless(fmt.Sprintf("%s: %s, right after each of %s of %s, in %.1f s", s.fault, s.target, words.Count(len(points), "event"), s.name, took.Seconds())))
	for _, verdict := range []string{explore.Survived, explore.NoTarget, explore.NoQuorum, explore.Stuck, explore.Lost, explore.Violated} {
		if counts[verdict] > 0 {
			fmt.Fprintf(out, "%6d  %s\n", counts[verdict], verdict)
		}
	}
	for _, r := range explore.Ranges(points) {
		fmt.Fprintf(out, "\n%s, from %.3f s to %.3f s, %s:\n  after %s\n  %s\n", r.First.Verdict, r.First.At, r.Last.At, words.Count(r.Events, "event"),
			words.Short(harmless(r.First.Event)), words.Short(harmless(r.First.Message)))
		fmt.Fprintf(out, "  to see it, add this step: {at: %.9fs, %s: %s}\n", r.First.At+1e-9, s.fault, harmless(s.target))
	}
}

// sweepAnswer returns the first line of the results. hits counts the faults that found their target; slowest is the longest failover in seconds.
func sweepAnswer(survived, hits int, slowest float64) string {
	if hits == 0 {
		return "The fault never found its target. Nothing was tested."
	}
	answer := fmt.Sprintf("The database survived %d of %s.", survived, words.Count(hits, "fault"))
	if survived < hits {
		answer = fmt.Sprintf("The database did not survive %d of %s.", hits-survived, words.Count(hits, "fault"))
	}
	if slowest > 0 {
		answer += " The slowest failover took " + words.Span(time.Duration(slowest*float64(time.Second))) + "."
	}
	return answer
}
