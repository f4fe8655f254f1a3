package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/ui/inputs"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/reproduce"
)

// flags holds the flags of sim run.
type flags struct {
	seed     uint64
	verbose  bool   // show the details
	timeline string // a key of timelines
	format   string
	dataDir  string
	bug      string // a deliberate bug in the simulator; "" for none
	twice    bool
	repeat   int
	choice   scenarios.Choice
	alerts   alerting
	reader   inputs.Reader
	pictures pictures
	several  bool     // there are several runs
	document document // collects all runs; nil for formats that are written run by run
}

// timelines maps each kind of timeline to its level of detail.
var timelines = map[string]sim.Level{"short": sim.Headline, "writes": sim.Normal, "whole": sim.Detail}

func runCommand() *cobra.Command {
	var f flags
	cmd := &cobra.Command{
		Use:   "run SCENARIO… | MANIFEST…",
		Short: "Run scenarios and report what happened",
		Long: `Run scenarios and report what happened. A scenario is a file, or the name of
one that comes with sim. The first line says what happened to the database. The
story follows, and -v adds the timeline, the tables and the chains of causes.

Given manifests, a directory, a chart or - for standard input, sim runs the
scenario that sim new would write: it deletes one pod, and fails if the pod does
not come back or an acknowledged write is lost.

A file with variants or a matrix describes several runs. Several runs get a
table and a sentence each; --variant chooses one.

With --alerts, or with PrometheusRules among the manifests, the report also says
whether anybody would have been told, and when.

The report goes to stdout; warnings, progress and errors go to stderr. The exit
code is the worst of all runs.

--set takes a path into the file, with the entries of lists by their names or
numbers, or into an object of the manifests, and a value in YAML:
  --set for=90s --set vars.replicas=5 --set cluster.dns.ttl=5s
  --set runs.mysql.heartbeatTimeout=2s --set steps.crash.at=30s
  --set StatefulSet/mysql.spec.replicas=5`,
		Example: `  sim run primary-crash
  sim run my-scenario.yaml --seed 42 -v
  sim run statefulset.yaml service.yaml
  sim run primary-crash --timeline whole
  sim run primary-crash --format json | jq .failovers
  sim run primary-crash --trace - | grep '"kind":"Peer"'
  sim run scenarios/*.yaml --format junit > results.xml
  sim run primary-crash --report crash.html --perfetto crash.json
  sim run primary-crash --cast crash.svg
  sim run primary-crash --alerts rules.yaml --promtool crash_test.yaml
  sim run primary-crash --repeat 100
  sim run scenarios/*.yaml
  sim run my-scenario.yaml --variant cure --kubernetes 1.34,1.37
  sim run primary-crash --set StatefulSet/mysql.spec.replicas=5`,
		Args:              someScenario,
		ValidArgsFunction: completeScenarios,
		RunE:              func(cmd *cobra.Command, names []string) error { return f.runAll(cmd, names) },
	}
	set := cmd.Flags()
	set.Uint64Var(&f.seed, "seed", 1, "the seed for random choices: the same seed gives the same run")
	set.BoolVarP(&f.verbose, "verbose", "v", false, "add the details: the timeline, a chart, tables and chains of causes")
	set.StringVar(&f.timeline, "timeline", "short", "add the details, with this `level` of the timeline: short, writes (also API writes and kubelets), or whole (every event, with identifiers in full)")
	set.StringVar(&f.format, "format", "text", "`form` of the report: text, json (one line per run if there are several), junit (for CI), markdown (for a pull request), or kubectl (only the output of the scenario's commands)")
	set.StringVar(&f.dataDir, "data-dir", "", "keep the volumes below this `directory`, which must be empty or missing")
	f.alerts.flags(set)
	f.alerts.mustFlag(set)
	pictureFlags(set, &f.pictures)
	choiceFlags(set, &f.choice)
	readerFlags(set, &f.reader)
	set.StringVar(&f.bug, "bug", "", "put this deliberate `bug` into the simulator first: docs/search.md lists them")
	set.BoolVar(&f.twice, "twice", false, "run twice and show the first line in which the traces differ")
	set.IntVar(&f.repeat, "repeat", 0, "run this `number` of times with the same seed and count the different traces")
	return cmd
}

// check returns an error if the flags do not fit together.
func (f *flags) check(cmd *cobra.Command) error {
	_, known := timelines[f.timeline]
	switch {
	case !known:
		return fmt.Errorf("--timeline is short, writes or whole, not %q", f.timeline)
	case !slices.Contains(formats, f.format):
		return fmt.Errorf("--format is text, json, junit, markdown or kubectl, not %q", f.format)
	case cmd.Flags().Changed("repeat") && f.repeat < 1:
		return fmt.Errorf("--repeat is at least 1, not %d", f.repeat)
	}
	if err := checkNamed(cmd.Flags(), "trace", "report", "cast", "mermaid", "perfetto", "history", "promtool"); err != nil {
		return err
	}
	if err := f.alerts.check(cmd.Flags()); err != nil {
		return err
	}
	return f.checkStdout()
}

// checkSeveral returns an error if the flags do not work with several runs.
func (f *flags) checkSeveral() error {
	switch {
	case f.format == "kubectl":
		return errors.New("--format kubectl takes one run at a time; choose it with --variant")
	case f.dataDir != "":
		return errors.New("--data-dir takes one run at a time; choose it with --variant")
	}
	return f.pictures.checkSeveral()
}

// runAll runs the scenarios one after the other, if all of them are valid. The exit code is the worst of theirs.
func (f *flags) runAll(cmd *cobra.Command, names []string) error {
	if err := f.check(cmd); err != nil {
		return flagError(cmd, err)
	}
	f.verbose = f.verbose || cmd.Flags().Changed("timeline")
	makeRepeatable(cmd)
	if err := f.alerts.read(false); err != nil {
		return err
	}
	all, err := f.loadOrWrap(cmd, names)
	if err != nil {
		return err
	}
	if f.pictures.promtool != "" && !alerts.Wanted(all[0].Scenario) {
		return flagError(cmd, withoutRules("--promtool", all[0].Scenario))
	}
	if f.several = len(all) > 1; f.several {
		if err := f.checkSeveral(); err != nil {
			return flagError(cmd, err)
		}
	}
	if err := f.pictures.share(all); err != nil {
		return err
	}
	f.document = f.newDocument()
	done, worst := f.runEach(cmd, all)
	worst = max(worst, exitCode(f.pictures.shared.finish(len(all))))
	if f.document != nil && done > 0 {
		if err := f.document.Write(os.Stdout); err != nil {
			return err
		}
	}
	if worst != wentWell {
		return exit(worst)
	}
	return nil
}

// runEach runs the scenarios one after the other until the user interrupts it. It returns how many were reported, and the worst exit code.
func (f *flags) runEach(cmd *cobra.Command, all []chosen) (done, worst int) {
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	for i := range all {
		if f.several {
			progressLine(fmt.Sprintf("run %d of %d", i+1, len(all)))
		}
		var rec *sim.Recording
		err := defect.Guard(strings.TrimSpace("run "+all[i].Name+" "+all[i].Variant), func() (err error) {
			rec, err = f.runOne(ctx, &all[i])
			return err
		})
		if found := defect.In("", err); found != nil && rec == nil {
			worst = max(worst, exitCode(f.reportAborted(&all[i], *found)))
			done++
		}
		worst = max(worst, exitCode(err))
		if rec != nil {
			done++
		}
		var host *sim.HostError
		if errors.As(err, &host) { // it would stop the other runs, too
			break
		}
		if ctx.Err() != nil && f.several {
			whole := i + 1
			if rec == nil || rec.Interrupted {
				whole = i
			}
			if whole < len(all) {
				worst = max(worst, exitCode(interrupted("after %d of %d runs", whole, len(all))))
			}
			break
		}
	}
	return done, worst
}

// chosen is a run of a file, with the name that the user gave for the file.
type chosen struct {
	*scenarios.Scenario
	named string
	more  []string // for manifests: the other arguments that they were read with
}

// loadOrWrap is load, unless the arguments are manifests.
func (f *flags) loadOrWrap(cmd *cobra.Command, names []string) (all []chosen, err error) {
	if err := inputs.CheckUnmixed(names); err != nil {
		return nil, err
	}
	if !inputs.AreManifests(names) {
		all, err = f.load(cmd, names)
		return all, cmp.Or(err, withoutManifests(cmd, &f.reader))
	}
	w, err := readWorkload(cmd, &f.reader, names)
	if err != nil {
		return nil, err
	}
	runs, err := f.alerts.wrap(cmd, w, f.choice)
	args := f.reader.Arguments(names)
	for _, s := range runs {
		all = append(all, chosen{Scenario: s, named: args[0], more: args[1:]})
	}
	return all, err
}

// load reads the chosen runs of all files.
func (f *flags) load(cmd *cobra.Command, names []string) (all []chosen, err error) {
	var wrong []error
	for _, name := range names {
		runs, err := f.alerts.load(cmd, name, f.choice)
		wrong = append(wrong, err)
		for _, s := range runs {
			all = append(all, chosen{Scenario: s, named: name})
		}
	}
	return all, errors.Join(wrong...)
}

// runOne runs a scenario as often as requested, and reports. The recording is nil if there is none.
func (f *flags) runOne(ctx context.Context, s *chosen) (*sim.Recording, error) {
	drawn, err := f.pictures.open(s.Sources)
	if err != nil {
		return nil, err
	}
	defer drawn.discard()
	options := sim.Options{Seed: f.seed, Bug: f.bug, DataDir: f.dataDir, Trace: drawn.trace()}
	options.Logs = f.pictures.report != "" || f.pictures.cast != "" || f.pictures.shared != nil
	again, err := repeat(ctx, s.Scenario, options, f.times())
	if err != nil {
		return nil, blamed(err, os.Args[1:])
	}
	if f.alerts.must {
		alerts.Must(again.First)
	}
	if err := f.lookCloser(ctx, again.First); err != nil {
		return nil, blamed(err, os.Args[1:])
	}
	c := report.Context{Reproduce: f.command(s), Why: reproduce.Why(f.unjudged(s))}
	if f.times() > 1 || f.repeat == 1 {
		c.Runs, c.DistinctTraces, c.Interrupted = again.Done, again.Traces(), again.Interrupted
	}
	f.pictures.shared.add(again.First, c)
	undrawn := drawn.draw(again.First, c)
	untold := f.report(ctx, again.First, c)
	if err := cmp.Or(undrawn, untold); err != nil {
		return again.First, err
	}
	if f.dataDir != "" {
		fmt.Fprintf(os.Stderr, "the volumes are kept in %s\n", harmless(f.dataDir))
	}
	return again.First, exitAfter(again, f.times())
}

// command returns the command that reproduces a run.
func (f *flags) command(s *chosen) string { return quoted(append(f.unjudged(s), f.alerts.words()...)) }

// unjudged returns its words, without the flags about alerts.
func (f *flags) unjudged(s *chosen) []string {
	words := reproduce.Run(s.named, f.seed, f.choice, s.Scenario, s.more...)
	if f.bug != "" {
		words = append(words, "--bug", f.bug)
	}
	return words
}

// times returns how often to run each scenario.
func (f *flags) times() int {
	if f.twice {
		return max(f.repeat, 2)
	}
	return max(f.repeat, 1)
}
