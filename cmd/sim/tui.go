package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/guard"
	"statefulsim/cmd/sim/internal/heap"
	"statefulsim/cmd/sim/internal/output"
	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/ui/inputs"
	"statefulsim/sim/ui/sandbox"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/ui/validate"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
	"statefulsim/tui"
)

// tuiFlags holds the flags of sim tui.
type tuiFlags struct {
	seed     uint64
	database string
	choice   scenarios.Choice
	alerts   alerting
	from     fromFlags
	reader   inputs.Reader

	preface []string // about the sandbox of manifests
}

func tuiCommand() *cobra.Command {
	var f tuiFlags
	cmd := &cobra.Command{
		Use:   "tui [SCENARIO | MANIFEST…]",
		Short: "Explore a sandbox or a scenario in the terminal",
		Long: `Open a sandbox: a healthy database with a client that writes to it, and spare
nodes. Type kubectl commands, inject faults, go back in time and ask why. You
can save the result as a scenario that replays exactly. Press ? for the keys.

Without arguments, you choose a database or a scenario from the library.
SCENARIO is a file or a name from sim list.

Given manifests, a directory, a kustomization or a chart, sim builds the sandbox
around your workload. Your images do not run: the first screen says which
models and stand-ins run instead.

To watch a cluster that the real kubectl can use, run sim serve --tui.

Without colours: NO_COLOR=1 sim tui SCENARIO`,
		Example: `  sim tui
  sim tui --database postgres
  sim tui statefulset.yaml service.yaml
  sim tui charts/db -f prod.yaml
  sim tui primary-crash
  sim tui --from snapshot.json.gz
  sim tui my-scenario.yaml --seed 42
  sim tui partial-partition --variant bridge`,
		Args:              scenarioOrManifests,
		ValidArgsFunction: completeScenarios,
		RunE:              func(cmd *cobra.Command, names []string) error { return f.run(cmd, names) },
	}
	set := cmd.Flags()
	set.Uint64Var(&f.seed, "seed", 1, "random seed: the same seed gives the same run")
	set.StringVar(&f.database, "database", "",
		"open the sandbox of the database with this `name`: "+strings.Join(sandbox.Names(), ", "))
	f.alerts.flags(set)
	f.from.flags(set)
	choiceFlags(set, &f.choice)
	readerFlags(set, &f.reader)
	return cmd
}

// scenarioOrManifests allows no argument, one scenario, or any number of manifests.
func scenarioOrManifests(cmd *cobra.Command, args []string) error {
	if len(args) == 0 || inputs.AreManifests(args) {
		return nil
	}
	if err := inputs.CheckUnmixed(args); err != nil {
		return err
	}
	return oneScenario(cmd, args)
}

// run shows the scenario, in a separate process that this one guards. Problems with the scenario or the computer are reported before the terminal is
// touched.
func (f *tuiFlags) run(cmd *cobra.Command, names []string) error {
	if guard.Inside() {
		return cleanly(f.show(cmd, names))
	}
	if slices.Contains(f.alerts.rules, objects.Stdin) || f.alerts.alertmanager == objects.Stdin {
		return flagError(cmd, errors.New("tui reads the keyboard from stdin, so it cannot read rules from there; name a file"))
	}
	if slices.Contains(names, objects.Stdin) {
		return flagError(cmd, errors.New("tui reads the keyboard from stdin, so it cannot read manifests from there; name a file"))
	}
	if f.from.file == objects.Stdin {
		return flagError(cmd, errors.New("tui reads the keyboard from stdin, so it cannot read a dump from there; name a file"))
	}
	if cmd.Flags().Changed("database") && (len(names) > 0 || f.from.given()) {
		return flagError(cmd, errors.New("--database opens a built-in sandbox: give no scenario, manifests or cluster"))
	}
	if err := f.from.alone(cmd, names); err != nil {
		return err
	}
	if err := f.alerts.check(cmd.Flags()); err != nil {
		return flagError(cmd, err)
	}
	if _, err := f.runs(cmd, names); err != nil {
		return err
	}
	if err := sim.Ready(); err != nil {
		return err
	}
	if err := terminalFor(names); err != nil {
		return err
	}
	return startGuarded()
}

// show runs in the guarded process.
func (f *tuiFlags) show(cmd *cobra.Command, names []string) error {
	cmd.SetErr(io.Discard) // the parent process has already shown the warnings

	// Only this process reads the rules, since they may come from a pipe.
	if err := f.alerts.read(false); err != nil {
		return err
	}
	runs, err := f.runs(cmd, names)
	if err != nil {
		return err
	}
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	err = showRuns(ctx, f.options(runs), f.seed)
	switch {
	case ctx.Err() != nil:
		return exit(wentBad)
	case err != nil:
		return &bug{args: os.Args[1:], what: err.Error()}
	}
	return nil
}

// showRuns runs the terminal. A run that the user changes continues from its present.
func showRuns(ctx context.Context, o tui.Options, seed uint64) error {
	heap.Spare() // a running clock leaves a copy of the recording behind at each tick
	runner := &sim.Runner{Seed: seed}
	o.Continue, o.HasRules = runner.Run, alerts.Wanted
	o.Judge = func(ctx context.Context, rec *sim.Recording) error {
		return alerts.Attach(ctx, rec, sim.Options{Seed: seed})
	}
	return errors.Join(tui.Run(ctx, o, os.Stdin, os.Stdout), runner.Close())
}

// terminalFor returns an error if there is no terminal to draw on, with alternatives.
func terminalFor(names []string) error {
	what := noTerminal()
	if what == "" {
		return nil
	}
	name := "SCENARIO"
	if len(names) > 0 {
		name = quoted(names)
	}
	return fmt.Errorf("%s\n\nUse instead:\n  sim run %s -v                  the story and the timeline as text\n  sim run %s --report FILE.html  a page for a browser", what, name, name)
}

// runs returns the runs to choose from, or none if no scenario was named.
func (f *tuiFlags) runs(cmd *cobra.Command, names []string) ([]*scenarios.Scenario, error) {
	if inputs.AreManifests(names) {
		return f.around(cmd, names)
	}
	if err := withoutManifests(cmd, &f.reader); err != nil {
		return nil, err
	}
	if f.from.given() && guard.Inside() { // only once, since it may come from a pipe or a live cluster
		cmd.SetErr(os.Stdout) // the parent shows stderr only at the end
		cmd.PrintErrln("Reading the cluster…")
		runs, err := f.from.runs(cmd, false, inputs.CopyLasts, f.choice)
		f.alerts.addTo(runs)
		return runs, err
	}
	if cmd.Flags().Changed("database") {
		s, err := f.sandbox(f.database)
		return []*scenarios.Scenario{s}, err
	}
	if len(names) == 0 {
		return nil, nil
	}
	if !guard.Inside() {
		return load(cmd, names[0], f.choice)
	}
	return f.alerts.load(cmd, names[0], f.choice)
}

// around returns the sandbox around manifests. Only the guarded process builds it, because that takes runs.
// Without a terminal there will be no such process, and the errors of the manifests still come first.
func (f *tuiFlags) around(cmd *cobra.Command, names []string) ([]*scenarios.Scenario, error) {
	if guard.Inside() {
		fmt.Println("Starting your workload…")
	} else if noTerminal() == "" {
		return nil, nil
	}
	w, err := readWorkload(cmd, &f.reader, names)
	if err != nil {
		return nil, err
	}
	if w.IsScenario {
		return f.alerts.wrap(cmd, w, f.choice)
	}
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	s, preface, err := w.Sandbox(ctx, f.seed, f.choice)
	switch {
	case ctx.Err() != nil:
		return nil, interrupted("before the sandbox was ready")
	case err != nil:
		return nil, blamed(err, os.Args[1:])
	}
	f.preface = preface
	return f.alerts.vetted(cmd, []*scenarios.Scenario{s})
}

// sandbox returns the built-in sandbox of a database.
func (f *tuiFlags) sandbox(database string) (*scenarios.Scenario, error) {
	s, err := sandbox.Of(database, f.choice)
	if err != nil {
		return nil, err
	}
	runs := []*scenarios.Scenario{s}
	f.alerts.addTo(runs)
	return s, validate.Runs(runs).Err()
}

func (f *tuiFlags) options(runs []*scenarios.Scenario) tui.Options {
	return tui.Options{
		Runs:    runs,
		Sandbox: f.sandbox,
		Preface: f.preface,
		Open: func(name string) ([]*scenarios.Scenario, error) {
			runs, err := scenarios.Load(name, f.choice)
			f.alerts.addTo(runs)
			return runs, err
		},
		Run: func(ctx context.Context, s *scenarios.Scenario) (*sim.Recording, error) {
			return alerts.Run(ctx, s, sim.Options{Seed: f.seed, Logs: true})
		},
		Try: func(ctx context.Context, t session.Trouble, found []why.Finding) []why.Finding {
			if t.All {
				return cure.Prove(ctx, t.Story.Rec, t.At, found)
			}
			return cure.ProveOne(ctx, t.Story.Rec, t.At, found)
		},
		Write: save, NoColour: noColour(),
	}
}

// save writes a new file. It never overwrites an existing one. Only its owner may read it, since a session of sim serve has Secrets.
func save(name string, fill func(io.Writer) error) error {
	if output.Exists(name) {
		return fmt.Errorf("%s already exists: choose another name", name)
	}
	return output.WritePrivately("sim", name, fill)
}
