package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"statefulsim/scenarios"
	"statefulsim/scenarios/words"
	"statefulsim/sim"
	"statefulsim/sim/cure"
	"statefulsim/sim/drill"
	"statefulsim/sim/engine"
	"statefulsim/sim/why"
)

// whyFlags holds the flags of sim why.
type whyFlags struct {
	seed    uint64
	at      time.Duration // valid only if the flag was given; the default is the end
	format  string
	context string
	choice  scenarios.Choice

	workers int
	worker  bool
}

func whyCommand() *cobra.Command {
	var f whyFlags
	cmd := &cobra.Command{
		Use:   "why [NAME] SCENARIO",
		Short: "Explain why a pod or any other object is stuck",
		Long: `Run a scenario and explain what is stuck at the end, or at the time given with
--at: since when, which rule blocks it, what led to it and how to fix it.
sim tries each fix by replaying the run and applying the fix at that time. It
lists the fixes that work with what they cost, the least harmful first.

SCENARIO is a file or the name of a built-in scenario.

NAME is a pod, a StatefulSet or another workload, a Service, a claim, a budget
or a node. Prefix it with its namespace (prod/mysql-0) unless that is "default",
or with its kind (sts/mysql). Without NAME, sim explains everything that is
stuck. It looks at all clusters of the scenario, or at that of --context.

The exit code is 0 whatever sim finds, and 1 if it was interrupted.`,
		Example: `  sim why my-scenario.yaml
  sim why mysql-0 dead-node-terminating-forever --variant bug
  sim why mysql my-scenario.yaml
  sim why my-scenario.yaml --seed 42 --format json | jq '.[].cure'`,
		Args:              whyArguments,
		ValidArgsFunction: completeScenarios,
		RunE: func(cmd *cobra.Command, args []string) error {
			return f.run(cmd, args[:len(args)-1], args[len(args)-1])
		},
	}
	set := cmd.Flags()
	set.Uint64Var(&f.seed, "seed", 1, "random seed: the same seed gives the same run")
	set.Func("at", "the `time` to look at, counted from the start of the run, such as 90s, 5m or 7:30 (default: the end)", func(text string) (err error) {
		f.at, err = why.ParseClock(text)
		return err
	})
	set.StringVar(&f.format, "format", "text", "output `format`: text or json")
	set.StringVar(&f.context, "context", "", "look only at this `cluster` of the scenario")
	set.IntVar(&f.workers, "workers", runtime.NumCPU(), "the `number` of processes that try fixes in parallel")
	set.BoolVar(&f.worker, "worker", false, "internal: run as a child process")
	if err := set.MarkHidden("worker"); err != nil {
		panic(err) // the flag exists: it was just defined
	}
	choiceFlags(set, &f.choice)
	return cmd
}

// whyArguments requires a scenario, and allows a name before it.
func whyArguments(cmd *cobra.Command, args []string) error {
	if len(args) > 2 {
		return fmt.Errorf("give one scenario and at most one name before it\n\nRun '%s --help' for usage", cmd.CommandPath())
	}
	return someScenario(cmd, args)
}

// run runs the scenario and writes the findings.
func (f *whyFlags) run(cmd *cobra.Command, name []string, named string) error {
	switch {
	case f.format != "text" && f.format != "json":
		return flagError(cmd, fmt.Errorf("--format is text or json, not %q", f.format))
	case f.at < 0:
		return flagError(cmd, fmt.Errorf("--at must be a time within the run, not %v", f.at))
	}
	if f.worker {
		cmd.SetErr(io.Discard) // the parent process has already shown the warnings
	}
	if err := engine.StartAgain(os.Environ()); err != nil {
		cmd.PrintErrf("warning: runs may not repeat exactly: %v\n", err)
	}
	scenario, err := loadOne(cmd, named, f.choice)
	if err != nil {
		if len(name) > 0 && isScenario(name[0]) {
			return fmt.Errorf("%w\n\nDid you mean this?\n\t%s", err, quoted([]string{"sim", "why", named, name[0]}))
		}
		return err
	}
	if err := checkContext(scenario, f.context); err != nil {
		return err
	}
	ctx, stop := contextOf(f.worker, cmd.Context())
	defer stop()
	rec, err := simulate(ctx, scenario, sim.Options{Seed: f.seed})
	if err != nil {
		return blamed(err, os.Args[1:])
	}
	if rec.Interrupted && f.worker {
		return exit(wentBad) // the parent process reports it
	}
	if rec.Interrupted {
		return interrupted("%s: nothing was diagnosed", reached(rec))
	}
	if f.context != "" {
		rec = rec.Of(f.context)
	}
	at, end := f.at, !cmd.Flags().Changed("at")
	if end {
		at = rec.Virtual
	}
	var found answer
	if !unlessInterrupted(ctx, func() { found, err = look(rec, at, name, end) }) {
		return interrupted("while diagnosing what is stuck")
	}
	if err != nil {
		return err
	}
	found.fine, found.earlier = why.Clocked(found.fine, rec.Virtual), why.Clocked(found.earlier, rec.Virtual)
	proof := cure.NewProof(rec, found.at, found.findings)
	if f.worker {
		return serveTasks(ctx, func(ctx context.Context, i uint64) (any, error) { return proof.Attempt(ctx, int(i)), nil })
	}
	found.findings = proof.Conclude(ctx, f.share(ctx, rec, proof))
	if f.format == "json" {
		err = why.JSON(cmd.OutOrStdout(), found.findings)
	} else {
		err = found.write(cmd.OutOrStdout(), notes(rec, &found, name))
	}
	if err != nil {
		return err
	}
	if ctx.Err() != nil {
		return interrupted("while trying fixes: some were not tried")
	}
	return nil
}

// notes returns what is wrong though nothing is stuck by it, the worst first: writes that are missing at the end, volumes that began empty, what a drill says
// of the copies, and when to look for what has passed.
func notes(rec *sim.Recording, found *answer, name []string) []string {
	var lines, earlier []string
	atEnd := found.at == rec.Virtual
	if atEnd && len(found.findings)+len(name) == 0 {
		earlier = why.Earlier(rec)
	}
	for _, one := range why.Clusters(rec) {
		lines = append(lines, notesOn(one, found.at, name)...)
	}
	if atEnd && rec.Scenario.Drill != nil && len(name) == 0 {
		known := found.text() + strings.Join(slices.Concat(lines, earlier), "\n")
		lines = append(lines, slices.DeleteFunc(drill.Judge(cmp.Or(rec.All, rec)).Why, func(line string) bool {
			_, fact, _ := strings.Cut(line, ": ")
			return strings.Contains(known, fact)
		})...)
	}
	lines = slices.DeleteFunc(append(lines, earlier...), func(line string) bool { return strings.Contains(found.text(), line) })
	for i := range lines {
		lines[i] = why.Clocked(words.Short(lines[i]), rec.Virtual)
	}
	return lines
}

// notesOn returns the notes about one cluster. There are none if it has nothing of that name.
func notesOn(rec *sim.Recording, at time.Duration, name []string) []string {
	var about *why.About
	if len(name) > 0 {
		var err error
		if about, err = why.Named(rec, at, name[0]); err != nil {
			return nil
		}
	}
	lines := why.LeftBehind(rec, at, about)
	if at == rec.Virtual {
		lines = slices.Concat(why.Missing(rec, about), lines, why.Unprotected(rec, about))
	}
	for i := range lines {
		lines[i] = inCluster(rec, lines[i])
	}
	return lines
}

// text joins the rules and details of the findings.
func (a *answer) text() string {
	var b strings.Builder
	for i := range a.findings {
		b.WriteString(a.findings[i].Rule + "\n" + strings.Join(a.findings[i].Details, "\n") + "\n")
	}
	return b.String()
}

// answer is what is stuck at an instant of a run.
type answer struct {
	at       time.Duration
	findings []why.Finding
	fine     string // what to say if nothing is stuck
	earlier  string // the introduction, if the answer is about an earlier instant than the end
}

// look finds what is stuck at an instant, of everything or of what is named. If nothing is stuck at the end of the run, it finds what made a step fail,
// or what was stuck before a client lost its Service.
func look(rec *sim.Recording, at time.Duration, name []string, end bool) (a answer, err error) {
	a.at = at
	if a.findings, a.fine, err = stuckAt(rec, at, name); err != nil || len(a.findings) > 0 {
		return a, err
	}
	if !end {
		if len(name) == 0 {
			a.findings = why.Begun(rec, at)
		}
		return a, nil
	}
	if failure := why.FailedBy(rec); failure != nil {
		a.lookBack(rec, failure.At, name, "At the end "+a.fine+". "+beforeFailure(failure))
	}
	if v := why.VanishedService(rec); v != nil && len(a.findings) == 0 {
		a.lookBack(rec, v.Before, name, fmt.Sprintf("Client %s gets no answer: the Service %s was deleted at %s. Before that, this was stuck:", v.Client, v.Service, words.Instant(v.Deleted)))
	}
	return a, nil
}

// lookBack makes the answer one about an earlier instant, if something was stuck then.
func (a *answer) lookBack(rec *sim.Recording, at time.Duration, name []string, introduction string) {
	if found, _, err := stuckAt(rec, at, name); err == nil && len(found) > 0 {
		a.at, a.findings, a.earlier = at, found, introduction
	}
}

// write writes the answer as text. Notes follow the findings. If nothing is stuck, the notes are the answer and come first.
func (a *answer) write(out io.Writer, notes []string) error {
	if len(a.findings) == 0 {
		if err := paragraphs(out, notes...); err != nil {
			return err
		}
		_, err := fmt.Fprintln(out, a.fine)
		return err
	}
	if a.earlier != "" {
		if err := paragraphs(out, a.earlier); err != nil {
			return err
		}
	}
	if err := why.Text(out, a.findings, proseWidth(os.Stdout)); err != nil {
		return err
	}
	for _, note := range notes {
		if err := prose(out, "note: ", note); err != nil {
			return err
		}
	}
	return nil
}

// paragraphs writes each text as prose, with an empty line after it.
func paragraphs(out io.Writer, texts ...string) error {
	for _, text := range texts {
		if err := prose(out, "", text); err != nil {
			return err
		}
		if _, err := fmt.Fprintln(out); err != nil {
			return err
		}
	}
	return nil
}

// stuckAt finds what is stuck at an instant, of everything or of what is named, and what to say if that is nothing.
func stuckAt(rec *sim.Recording, at time.Duration, name []string) (findings []why.Finding, fine string, err error) {
	if len(name) == 0 {
		return why.Together(why.At(rec, at)), "nothing is stuck", nil
	}
	var each [][]why.Finding
	var fines []string
	var unknown []error
	for _, one := range why.Clusters(rec) {
		about, err := why.Named(one, at, name[0])
		if err != nil {
			unknown = append(unknown, errors.New(inCluster(one, err.Error())))
			continue
		}
		each, fines = append(each, why.Of(one, at, about)), append(fines, inCluster(one, about.Fine()))
	}
	if each == nil {
		return nil, "", errors.Join(unknown...)
	}
	return why.Joined(each), strings.Join(fines, "; "), nil
}

// beforeFailure introduces what made a step fail.
func beforeFailure(f *why.Failure) string {
	return fmt.Sprintf("At %s, shortly before %s failed, this was stuck:", words.Instant(f.At), f.Step)
}

// prose writes text in lines that fit the terminal.
func prose(out io.Writer, mark, text string) error {
	for _, line := range words.Lines(mark, text, proseWidth(os.Stdout)) {
		if _, err := fmt.Fprintln(out, line); err != nil {
			return err
		}
	}
	return nil
}

// isScenario reports whether there is a scenario or a file with that name.
func isScenario(name string) bool {
	_, err := scenarios.Load(name, scenarios.Choice{})
	return err == nil
}
