package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/report/html"
)

// diffFlags holds the flags of sim diff.
type diffFlags struct {
	seed    uint64
	verbose bool
	events  string
	format  string
	choice  scenarios.Choice
	alerts  alerting
	with    []string
	report  string
}

func diffCommand() *cobra.Command {
	var f diffFlags
	cmd := &cobra.Command{
		Use:   "diff SCENARIO…",
		Short: "Compare runs: what happened in each, and the first difference",
		Long: `Run scenarios with the same seed and compare them: what happened in each, the
first difference worth seeing, and both stories on one clock. -v adds the first
event that differs, the clients, the pods and the invariants.

The first run is compared with each of the others, in the order of the files
and their variants. --with adds the same runs again with a change.

The exit code is 0 even if the runs differ or fail: a difference is an answer.`,
		Example: `  sim diff my-scenario.yaml my-other-scenario.yaml
  sim diff my-scenario.yaml --variant bug --variant cure
  sim diff primary-crash --kubernetes 1.34,1.37
  sim diff primary-crash --with StatefulSet/mysql.spec.replicas=5
  sim diff primary-crash --with runs.mysql.addresses=ip --format json | jq .failovers`,
		Args:              someScenario,
		ValidArgsFunction: completeScenarios,
		RunE:              func(cmd *cobra.Command, names []string) error { return f.run(cmd, names) },
	}
	set := cmd.Flags()
	set.Uint64Var(&f.seed, "seed", 1, "the seed for random choices in all runs: the same seed gives the same runs")
	set.BoolVarP(&f.verbose, "verbose", "v", false, "add the details: the first event that differs, all failovers, clients, pods and invariants")
	set.StringVar(&f.events, "events", "writes", "add the details, comparing this `level` of events: short, writes (also API writes and kubelets), or whole (every event)")
	set.StringVar(&f.format, "format", "text", "`form` of the answer: text, or json (one line per comparison if there are several)")
	set.StringVar(&f.report, "report", "", "draw both runs on one axis of time as a page for a browser into this `file`")
	f.alerts.flags(set)
	choiceFlags(set, &f.choice)
	set.StringArrayVar(&f.with, "with", nil, "add the same runs with the change `path=value`; repeat the flag to make several changes at once")
	return cmd
}

func (f *diffFlags) run(cmd *cobra.Command, names []string) error {
	level, known := timelines[f.events]
	switch {
	case !known:
		return flagError(cmd, fmt.Errorf("--events is short, writes or whole, not %q", f.events))
	case f.format != "text" && f.format != "json":
		return flagError(cmd, fmt.Errorf("--format is text or json, not %q", f.format))
	}
	if err := cmp.Or(checkNamed(cmd.Flags(), "report"), f.alerts.check(cmd.Flags())); err != nil {
		return flagError(cmd, err)
	}
	makeRepeatable(cmd)
	all, err := f.load(cmd, names)
	if err != nil {
		return err
	}
	if len(all) == 1 {
		return flagError(cmd, errors.New("there is nothing to compare this run with; name another scenario, choose versions with --kubernetes, or say with --with what to change"))
	}
	if f.report != "" && len(all) != 2 {
		return flagError(cmd, fmt.Errorf("--report shows two runs beside each other, and these are %d; choose two with --variant", len(all)))
	}
	page, err := f.page(all)
	if err != nil {
		return err
	}
	defer page.Discard()
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	comparisons, recs, err := f.compare(ctx, all, level)
	if err != nil {
		return err
	}
	if f.report != "" {
		if err := page.Finish(func(w io.Writer) error { return html.Comparison(w, recs[0], recs[1], comparisons[0]) }); err != nil {
			return err
		}
	}
	if f.format == "json" {
		return report.ComparisonsJSON(os.Stdout, comparisons)
	}
	options := textOptions(os.Stdout, report.Context{}, level)
	options.Details = f.verbose || cmd.Flags().Changed("events")
	for i, c := range comparisons {
		if i > 0 {
			fmt.Fprint(cmd.OutOrStdout(), "\n\n")
		}
		if err := report.TextOfComparison(os.Stdout, c, options); err != nil {
			return err
		}
	}
	return nil
}

// variation is a run, with the flags that choose it.
type variation struct {
	chosen
	flags flags
}

// load reads the runs of all files. If --with changes something, it then reads them again with the change.
func (f *diffFlags) load(cmd *cobra.Command, names []string) (all []variation, err error) {
	if err := f.alerts.read(false); err != nil {
		return nil, err
	}
	choices := []scenarios.Choice{f.choice}
	if len(f.with) > 0 {
		changed := f.choice
		changed.Set = slices.Concat(f.choice.Set, f.with)
		choices = append(choices, changed)
	}
	for _, c := range choices {
		flags := flags{seed: f.seed, choice: c, alerts: f.alerts}
		runs, err := flags.load(cmd, names)
		if err != nil {
			return nil, err
		}
		for _, run := range runs {
			all = append(all, variation{run, flags})
		}
	}
	return all, nil
}

// page prepares the page about two runs, if it was requested.
func (f *diffFlags) page(all []variation) (*output.File, error) {
	if f.report == "" {
		return nil, nil
	}
	var sources []string
	for i := range all {
		sources = append(sources, all[i].Sources...)
	}
	return output.New("--report", f.report, sources...)
}

// compare runs all variations, and compares the first with each of the others. It also returns the first two recordings.
func (f *diffFlags) compare(ctx context.Context, all []variation, level sim.Level) (told []*report.Comparison, recs []*sim.Recording, err error) {
	defer clearLine()
	for i := range all {
		v := &all[i]
		progressLine(fmt.Sprintf("run %d of %d", i+1, len(all)))
		rec, err := judge(ctx, v.Scenario, sim.Options{Seed: f.seed, Logs: f.report != ""})
		switch {
		case err != nil:
			return nil, nil, blamed(err, os.Args[1:])
		case rec.Interrupted:
			clearLine()
			return nil, nil, interrupted("%s, in run %d of %d: nothing was compared", reached(rec), i+1, len(all))
		}
		if i < 2 {
			recs = append(recs, rec)
		}
		if i > 0 {
			reproduce := [2]string{all[0].flags.command(&all[0].chosen), v.flags.command(&v.chosen)}
			told = append(told, report.Compare(recs[0], rec, level, reproduce))
		}
	}
	return told, recs, nil
}
