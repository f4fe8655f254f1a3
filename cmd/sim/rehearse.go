package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"

	"github.com/spf13/cobra"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/rehearse"
	"statefulsim/sim/view/jsonout"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/reproduce"
	"statefulsim/sim/why"
)

// rehearsal holds the options of sim rehearse.
type rehearsal struct {
	name    string
	choice  scenarios.Choice
	alerts  alerting
	verbose bool
	seed    uint64
	format  string
	explore bool // let the disaster strike at every event
	events  string
	out     string
	workers int
	worker  bool
}

// rehearsalFormats writes a report in each format.
var rehearsalFormats = map[string]func(*rehearse.Report, io.Writer) error{
	"text": (*rehearse.Report).Text, "markdown": (*rehearse.Report).Markdown,
	"json": func(r *rehearse.Report, w io.Writer) error { return jsonout.Line(w, r) },
}

func rehearseCommand() *cobra.Command {
	var d rehearsal
	cmd := &cobra.Command{
		Use:     "rehearse SCENARIO",
		Aliases: []string{"drill"},
		Short:   "Rehearse a disaster and the runbook that should recover from it",
		Long: `Run a rehearsal: a scenario whose key "drill" has a disaster and a runbook. The
report says how much data was lost, how long the recovery took, where the
runbook failed and whether the goals were met. sim judges the data by what
clients wrote and read.

With --explore, sim repeats the rehearsal with the disaster just before and
after every event of the run, and every ten minutes in quiet stretches. The
report shows the worst data loss, the longest recovery and the moments at which
the runbook fails. Each comes with a scenario file that reproduces it.

With --alerts the report also says whether anybody would have been told of the
disaster, and when.

sim runs every variant in the file. The exit code is 0 if every rehearsal
recovered with correct data and met its goals, and 1 otherwise.

"sim drill" is another name for this command.`,
		Example: `  sim rehearse restore.yaml
  sim rehearse restore.yaml --variant cure --format json
  sim rehearse restore.yaml --set drill.runbook=runbooks/new.yaml
  sim rehearse restore.yaml --explore --out worst`,
		Args:              oneScenario,
		ValidArgsFunction: completeScenarios,
		RunE:              func(cmd *cobra.Command, names []string) error { d.name = names[0]; return d.run(cmd) },
	}
	set := cmd.Flags()
	set.Uint64Var(&d.seed, "seed", 1, "random seed: the same seed gives the same run")
	set.StringVar(&d.format, "format", "text", "output `format`: text, markdown or json (one line per run)")
	set.BoolVar(&d.explore, "explore", false, "repeat the rehearsal with the disaster at every event")
	set.StringVar(&d.events, "events", "writes", "with --explore, `which` events to use: short, writes (API writes and kubelet actions) or whole")
	set.StringVar(&d.out, "out", ".", "with --explore, the `directory` for the worst-case scenarios")
	set.IntVar(&d.workers, "workers", runtime.NumCPU(), "with --explore, the `number` of parallel processes")
	workerFlag(set, &d.worker)
	d.alerts.flags(set)
	d.alerts.mustFlag(set)
	set.BoolVarP(&d.verbose, "verbose", "v", false, "add the details about alerts: all of them, and the rules that were not judged")
	choiceFlags(set, &d.choice)
	return cmd
}

func (d *rehearsal) run(cmd *cobra.Command) error {
	_, known := timelines[d.events]
	switch {
	case rehearsalFormats[d.format] == nil:
		return flagError(cmd, fmt.Errorf("--format is text, markdown or json, not %q", d.format))
	case !known:
		return flagError(cmd, fmt.Errorf("--events is short, writes or whole, not %q", d.events))
	case d.explore && d.format == "markdown":
		return flagError(cmd, errors.New("--explore supports only --format text or json"))
	}
	if err := d.alerts.check(cmd.Flags()); err != nil {
		return flagError(cmd, err)
	}
	makeRepeatable(cmd)
	all, err := d.load(cmd)
	if err != nil {
		return err
	}
	if d.explore {
		s, err := scenarios.Single(all, nil)
		if err != nil {
			return err
		}
		return d.everywhere(cmd, s)
	}
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	worst := wentWell
	for i, s := range all {
		if i > 0 && d.format != "json" {
			fmt.Fprintln(cmd.OutOrStdout())
		}
		passed, err := d.one(ctx, cmd.OutOrStdout(), s)
		if err != nil {
			return err
		}
		if !passed {
			worst = wentBad
		}
	}
	if worst != wentWell {
		return exit(worst)
	}
	return nil
}

// one runs and reports one rehearsal.
func (d *rehearsal) one(ctx context.Context, out io.Writer, s *scenarios.Scenario) (passed bool, err error) {
	rec, err := judge(ctx, s, sim.Options{Seed: d.seed})
	f := flags{seed: d.seed, choice: d.choice, verbose: d.verbose}
	if err == nil {
		err = f.lookCloser(ctx, rec)
	}
	switch {
	case err != nil:
		return false, blamed(err, os.Args[1:])
	case rec.Interrupted:
		return false, interrupted("%s", reached(rec))
	}
	r := rehearse.Judge(rec)
	if d.alerts.must {
		r.MustPage()
	}
	if err := d.write(out, r, rec); err != nil || r.Passed || d.format != "text" || len(why.At(rec, rec.Virtual)) == 0 {
		return r.Passed, err
	}
	_, err = fmt.Fprintf(out, "causes and fixes: %s\n", reproduce.Why(f.unjudged(&chosen{Scenario: s, named: d.name})))
	return false, err
}

// write writes the report on a rehearsal, and what its alerts did.
func (d *rehearsal) write(out io.Writer, r *rehearse.Report, rec *sim.Recording) error {
	if err := rehearsalFormats[d.format](r, out); err != nil || d.format == "json" {
		return err
	}
	if d.format == "markdown" {
		return report.AlertsMarkdown(out, rec)
	}
	options := textOptions(os.Stdout, report.Context{}, sim.Headline)
	options.Details = d.verbose
	return report.AlertsText(out, rec, options)
}

// load loads the runs of the file that are rehearsals.
func (d *rehearsal) load(cmd *cobra.Command) ([]*scenarios.Scenario, error) {
	if err := d.alerts.read(d.worker); err != nil {
		return nil, err
	}
	all, err := d.alerts.load(cmd, d.name, d.choice)
	if err != nil {
		return nil, err
	}
	return rehearse.Among(d.name, all)
}
