package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/ui/inputs"
	"statefulsim/sim/why"
	"statefulsim/sim/why/diagnose"
)

// whyFlags holds the flags of sim why.
type whyFlags struct {
	seed   uint64
	at     time.Duration // valid only if the flag was given; the default is the end
	format string
	from   fromFlags // its context is a cluster of the scenario, if there is one
	choice scenarios.Choice
	reader inputs.Reader

	workers int
	worker  bool
}

func whyCommand() *cobra.Command {
	var f whyFlags
	cmd := &cobra.Command{
		Use:   "why [NAME] [SCENARIO | MANIFEST…]",
		Short: "Explain why a pod or any other object is stuck",
		Long: `Run a scenario and explain what is stuck at the end, or at the time given with
--at: since when, which rule blocks it, what led to it and how to fix it.
sim tries each fix by replaying the run and applying the fix at that time. It
lists the fixes that work with what they cost, the least harmful first.

SCENARIO is a file or the name of a built-in scenario. Manifests, a directory or
a chart run in the scenario that sim new would write for them.
Alternatively, --from or --context names a real cluster: sim then explains what
is stuck there now, and tries the fixes on a copy.

NAME is a pod, a StatefulSet or another workload, a Service, a claim, a budget
or a node. Prefix it with its namespace (prod/mysql-0) unless that is "default",
or with its kind (sts/mysql). Without NAME, sim explains everything that is
stuck. It looks at all clusters of the scenario, or at that of --context.

The exit code is 0 whatever sim finds, and 1 if it was interrupted.`,
		Example: `  sim why my-scenario.yaml
  sim why mysql-0 dead-node-terminating-forever --variant bug
  sim why mysql my-scenario.yaml
  sim why statefulset.yaml service.yaml
  sim why --from dump.yaml
  sim why --context prod orders-2
  sim why my-scenario.yaml --seed 42 --format json | jq '.[].cure'`,
		Args:              f.arguments,
		ValidArgsFunction: completeScenarios,
		RunE: func(cmd *cobra.Command, args []string) error {
			if f.real(args) {
				return f.run(cmd, args, nil)
			}
			object, named := inputs.CutObject(args)
			return f.run(cmd, object, named)
		},
	}
	set := cmd.Flags()
	set.Uint64Var(&f.seed, "seed", 1, "random seed: the same seed gives the same run")
	set.Func("at", "the `time` to look at, counted from the start of the run, such as 90s, 5m or 7:30 (default: the end)", func(text string) (err error) {
		f.at, err = why.ParseClock(text)
		return err
	})
	set.StringVar(&f.format, "format", "text", "output `format`: text or json")
	f.from.flags(set)
	set.Lookup("context").Usage = "look only at this `cluster` of the scenario; without a scenario, read the cluster of this kubeconfig context"
	set.IntVar(&f.workers, "workers", runtime.NumCPU(), "the `number` of processes that try fixes in parallel")
	workerFlag(set, &f.worker)
	choiceFlags(set, &f.choice)
	readerFlags(set, &f.reader)
	return cmd
}

// real reports whether the question is about a real cluster. A set may be named like a built-in scenario, so the one argument beside --context
// is a scenario only if it is a file's name, or has several clusters.
func (f *whyFlags) real(args []string) bool {
	if f.from.file != "" || len(args) != 1 || f.from.context == "" {
		return f.from.file != "" || f.from.context != "" && len(args) == 0
	}
	if output.Exists(args[0]) || slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(args[0])) {
		return false
	}
	runs, err := scenarios.Load(args[0], scenarios.Choice{})
	return err != nil || len(runs[0].Clusters) == 0
}

// arguments requires a scenario or a real cluster, and allows a name before it.
func (f *whyFlags) arguments(cmd *cobra.Command, args []string) error {
	switch _, named := inputs.CutObject(args); {
	case f.real(args) && len(args) > 1:
		return flagError(cmd, errors.New("with --from, give at most one name, and no scenario"))
	case f.real(args) && cmd.Flags().Changed("at"):
		return flagError(cmd, errors.New("--at is a time of a scenario: a real cluster is looked at as it is"))
	case f.real(args):
		return withoutManifests(cmd, &f.reader)
	case len(named) > 1 && !inputs.AreManifests(named):
		if err := inputs.CheckUnmixed(named); err != nil {
			return err
		}
		return fmt.Errorf("give one scenario and at most one name before it\n\nRun '%s --help' for usage", cmd.CommandPath())
	}
	return someScenario(cmd, args)
}

// run runs the named scenario or manifests, or for nil the copy of the real cluster, and writes the findings.
func (f *whyFlags) run(cmd *cobra.Command, name, named []string) error {
	switch {
	case f.format != "text" && f.format != "json":
		return flagError(cmd, fmt.Errorf("--format is text or json, not %q", f.format))
	case f.at < 0:
		return flagError(cmd, fmt.Errorf("--at must be a time within the run, not %v", f.at))
	}
	if f.worker {
		cmd.SetErr(io.Discard) // the parent process has already shown the warnings
	}
	makeRepeatable(cmd)
	scenario, err := f.scenario(cmd, name, named)
	if err != nil {
		return err
	}
	ctx, stop := contextOf(f.worker, cmd.Context())
	defer stop()
	rec, err := simulate(ctx, scenario, sim.Options{Seed: f.seed})
	if notesAlarms := named != nil && !f.worker && f.format != "json"; err == nil && notesAlarms && len(alerts.Validate(scenario)) == 0 {
		err = alerts.Attach(ctx, rec, sim.Options{Seed: f.seed})
	}
	if err != nil {
		return blamed(err, os.Args[1:])
	}
	if rec.Interrupted && f.worker {
		return exit(wentBad) // the parent process reports it
	}
	if rec.Interrupted {
		return interrupted("%s: nothing was diagnosed", reached(rec))
	}
	var found diagnose.Answer
	if !unlessInterrupted(ctx, func() { found, err = diagnose.Ask(rec, f.question(cmd, name, named == nil)) }) {
		return interrupted("while diagnosing what is stuck")
	}
	if err != nil {
		return err
	}
	if f.worker {
		return serveTasks(ctx, found.Trials())
	}
	progress := func(done, of int) { progressLine(fmt.Sprintf("%d of %d fixes tried", done, of)) }
	if err := found.TryFixes(ctx, workers(f.workers), f.from.handOver, progress); err != nil {
		return err
	}
	clearLine()
	if f.format == "json" {
		for _, line := range found.NotSimulated() { // the list has only findings
			fmt.Fprintln(cmd.ErrOrStderr(), "warning: "+line)
		}
		err = found.JSON(cmd.OutOrStdout())
	} else {
		err = found.Write(cmd.OutOrStdout(), proseWidth(os.Stdout))
	}
	if err != nil {
		return err
	}
	if ctx.Err() != nil {
		err = interrupted("while trying fixes: some were not tried")
	}
	return cmp.Or(outcome(true, found.Bugs()), err)
}

// scenario returns the scenario that the arguments name, or for nil a copy of the real cluster.
func (f *whyFlags) scenario(cmd *cobra.Command, name, named []string) (*scenarios.Scenario, error) {
	if named == nil {
		d, err := f.from.read(cmd, f.worker)
		if err != nil {
			return nil, err
		}
		return diagnose.From(d), nil
	}
	scenario, err := f.loadOrWrap(cmd, named)
	if err != nil {
		if len(name) > 0 && isScenario(name[0]) {
			return nil, fmt.Errorf("%w\n\nDid you mean this?\n\t%s", err, quoted([]string{"sim", "why", named[0], name[0]}))
		}
		return nil, err
	}
	return scenario, checkContext(scenario, f.from.context)
}

// loadOrWrap returns the one run of a scenario or of manifests.
func (f *whyFlags) loadOrWrap(cmd *cobra.Command, named []string) (*scenarios.Scenario, error) {
	if !inputs.AreManifests(named) {
		s, err := loadOne(cmd, named[0], f.choice)
		return s, cmp.Or(err, withoutManifests(cmd, &f.reader))
	}
	w, err := readWorkload(cmd, &f.reader, named)
	if err != nil {
		return nil, err
	}
	if !w.Rereadable() { // each worker reads the arguments again
		f.workers = 1
	}
	return scenarios.Single(new(alerting).wrap(cmd, w, f.choice))
}

// question returns what the command line asks.
func (f *whyFlags) question(cmd *cobra.Command, name []string, real bool) diagnose.Question {
	q := diagnose.Question{Name: name, Real: real, Cluster: f.from.context, Seconds: f.format == "json"}
	if cmd.Flags().Changed("at") {
		q.At = &f.at
	}
	return q
}

// isScenario reports whether there is a scenario or a file with that name.
func isScenario(name string) bool {
	_, err := scenarios.Load(name, scenarios.Choice{})
	return err == nil
}
