package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"runtime"
	"time"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/scenarios"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/scenarios/source"
	"statefulsim/sim/explore"
	"statefulsim/sim/ui/inputs"
)

// exploration holds the options and the state of sim explore.
type exploration struct {
	name    string // of the scenario
	choice  scenarios.Choice
	alerts  alerting
	from    fromFlags
	options explore.Options
	seeds   uint64
	first   uint64
	time    time.Duration
	shard   string
	results string
	resume  bool
	out     string
	workers int
	worker  bool // this process is a worker

	sources  []string // the files of the scenario
	campaign explore.Campaign
}

func exploreCommand() *cobra.Command {
	var e exploration
	cmd := &cobra.Command{
		Use:   "explore SCENARIO",
		Short: "Search for sequences of faults that break something",
		Long: `Search for sequences of faults that break something.

Each seed injects random faults into the scenario's cluster, manifests and
clients. The scenario's own steps and the expectations about them are skipped.
During the faults, the invariants and the scenario's "always" and "never"
expectations must hold. Then sim heals every fault and the system must recover.

sim shrinks a failing sequence to as few steps as it can. Seeds that fail in the
same way count as one finding. The shortest sequence of each finding is saved as
a scenario file that replays it.

With --alerts, sim counts the seeds in which clients were hurt and nobody was
paged. With --alerts-must these are findings too.

The exit code is 0 if nothing broke and 1 if something did. It is 3 if a run was
not repeatable, which is a bug in sim.`,
		Example: `  sim explore primary-crash --seeds 200
  sim explore my-scenario.yaml --seeds 0 --time 10m --results night.jsonl
  sim explore my-scenario.yaml --seeds 10000 --shard 3/8 --results shard-3.jsonl
  sim explore --from snapshot.json.gz --seeds 50
  sim explore merge shard-*.jsonl`,
		Args: func(cmd *cobra.Command, names []string) error {
			if e.from.given() {
				return e.from.alone(cmd, names)
			}
			return oneScenario(cmd, names)
		},
		ValidArgsFunction: completeScenarios,
		RunE: func(cmd *cobra.Command, names []string) error {
			if e.name = dumpfile.Stem(e.from.file + e.from.context); !e.from.given() {
				e.name = names[0]
			}
			makeRepeatable(cmd)
			if e.worker {
				return e.serve(cmd)
			}
			return e.run(cmd)
		},
	}
	set := cmd.Flags()
	set.Uint64Var(&e.seeds, "seeds", 100, "the `number` of seeds to try; 0 searches until --time is up")
	set.Uint64Var(&e.first, "first-seed", 1, "the `number` of the first seed")
	set.DurationVar(&e.time, "time", 0, "start no new seeds after this `duration`")
	set.StringVar(&e.shard, "shard", "0/1", "try only shard `i/n`: every n-th seed, starting with the i-th (counted from 0)")
	set.StringVar(&e.results, "results", "", "write one JSON line per seed to this `file`; - is stdout")
	set.BoolVar(&e.resume, "resume", false, "continue where the --results file ends")
	set.StringVar(&e.out, "out", ".", "the `directory` for scenarios that break something")
	set.StringSliceVar(&e.options.Faults, "faults", nil, "the `kinds` of faults to inject, by their step keys (default: those that a correct system survives)")
	set.BoolVar(&e.options.Configuration, "configuration", false, "also randomize replicas, policies, nodes and timings")
	set.StringVar(&e.options.Bug, "bug", "", "plant this deliberate `bug` in the simulator to see whether the search finds it")
	set.IntVar(&e.workers, "workers", runtime.NumCPU(), "the `number` of parallel processes")
	workerFlag(set, &e.worker)
	e.from.flags(set)
	e.alerts.flags(set)
	e.alerts.mustFlag(set)
	choiceFlags(cmd.Flags(), &e.choice)
	cmd.AddCommand(mergeCommand())
	return cmd
}

// base loads the scenario.
func (e *exploration) base(cmd *cobra.Command) (*explore.Search, error) {
	if err := e.alerts.check(cmd.Flags()); err != nil {
		return nil, flagError(cmd, err)
	}
	if err := e.alerts.read(e.worker); err != nil {
		return nil, err
	}
	s, err := scenarios.Single(e.runs(cmd))
	if err != nil {
		return nil, err
	}
	e.sources, e.options.AlertsMust = s.Sources, e.alerts.must
	return explore.New(s, e.options)
}

func (e *exploration) runs(cmd *cobra.Command) ([]*scenarios.Scenario, error) {
	if !e.from.given() {
		return e.alerts.load(cmd, e.name, e.choice)
	}
	runs, err := e.from.runs(cmd, e.worker, inputs.CopyLasts, e.choice)
	for _, s := range runs {
		s.Sources = []string{e.from.file}
	}
	e.alerts.addTo(runs)
	return runs, err
}

// serve runs a worker process.
func (e *exploration) serve(cmd *cobra.Command) error {
	search, err := e.base(cmd)
	if err != nil {
		return err
	}
	ctx, stop := workerContext(cmd.Context())
	defer stop()
	if err := search.TakeOver(os.Stdin); err != nil {
		return err
	}
	return serveTasks(ctx, func(ctx context.Context, seed uint64) (any, error) { return search.Seed(ctx, seed) })
}

func (e *exploration) run(cmd *cobra.Command) error {
	seeds, err := e.chosen()
	if err != nil {
		return flagError(cmd, err)
	}
	search, err := e.base(cmd)
	if err != nil {
		return err
	}
	if cmd.Flags().Changed("out") {
		if err := e.makeOut(); err != nil {
			return err
		}
	}
	journal, err := e.openJournal()
	if err != nil {
		return err
	}
	defer journal.Close()
	e.campaign = explore.Campaign{Search: search, Seeds: seeds, Limit: e.time, Journal: journal, Save: e.write}

	ctx, stop := interruptible(cmd.Context())
	defer stop()
	if done, err := e.rehearse(ctx, cmd.OutOrStdout()); done || err != nil {
		return err
	}
	err = e.campaign.Run(ctx, workers(e.workers, e.alerts.handOver(), e.from.handOver()), e.progress())
	clearLine()
	if err != nil && ctx.Err() == nil {
		if len(journal.Results) > 0 {
			_ = e.conclude(cmd.OutOrStdout(), false) // report what was found so far; err matters more than this exit code
		}
		return blamed(e.explained(err), os.Args[1:])
	}
	return e.conclude(cmd.OutOrStdout(), ctx.Err() != nil)
}

// chosen returns the seeds that the flags select.
func (e *exploration) chosen() (s explore.Seeds, err error) {
	s.First, s.Count = e.first, e.seeds
	s.Shard, s.Of, err = explore.ParseShard(e.shard)
	switch {
	case err != nil:
		return s, fmt.Errorf("--shard: %w", err)
	case e.time < 0:
		return s, fmt.Errorf("--time %v is negative; say how long to search, such as 10m", e.time)
	case e.seeds == 0 && e.time == 0:
		return s, errors.New("--seeds 0 never ends; set a limit with --time")
	case e.resume && (e.results == "" || e.results == "-"):
		return s, errors.New("--resume continues a results file; name the file with --results")
	}
	return s, nil
}

// openJournal opens the journal for the results.
func (e *exploration) openJournal() (*explore.Journal, error) {
	switch {
	case e.results == "":
		return explore.Printed(nil), nil
	case e.results == "-", e.results == output.Stdout:
		return explore.Printed(os.Stdout), nil
	}
	if is, err := os.Stat(e.results); err == nil {
		if err := output.Spare("--results", e.results, is, e.sources); err != nil {
			return nil, err
		}
	}
	open := explore.NewJournal
	if e.resume {
		open = explore.ResumeJournal
	}
	journal, err := open(e.results)
	if path := (*fs.PathError)(nil); errors.As(err, &path) {
		return nil, fmt.Errorf("--results cannot write %s: %w; name another file", harmless(e.results), path.Err)
	}
	return journal, err
}

// explained says what to do if an error is one of the file of --results.
func (e *exploration) explained(err error) error {
	if failed, is := errors.AsType[*explore.JournalError](err); is {
		return fmt.Errorf("--results cannot write %s: %w; free some space there or name another file",
			harmless(e.results), source.Cause(failed.Err))
	}
	return err
}

// makeOut checks that the output directory is writable, so that a long search does not fail at its first find.
func (e *exploration) makeOut() error {
	err := os.MkdirAll(e.out, 0o755)
	if err == nil {
		var probe *os.File
		if probe, err = os.CreateTemp(e.out, ".sim-*.part"); err == nil {
			err = errors.Join(probe.Close(), os.Remove(probe.Name()))
		}
	}
	if err != nil {
		return fmt.Errorf("--out cannot write to %s: %w; name another directory", harmless(e.out), source.Cause(err))
	}
	return nil
}

// progress returns the function that shows how far the search is.
func (e *exploration) progress() func(explore.Summary) {
	of := ""
	if total := e.campaign.Seeds.Len(); total > 0 {
		of = fmt.Sprintf(" of %d", total)
	}
	return func(s explore.Summary) {
		progressLine(fmt.Sprintf("%d%s seeds, %d broke something, %.1f runs a second",
			s.Seeds, of, s.Seeds-s.Passed, float64(s.Runs)/e.campaign.Took().Seconds()))
	}
}
