// Package explore searches for unexpected problems: it draws schedules of faults from seeds, runs them, and shrinks those that violate
// something.
//
// A schedule has two phases. While its faults last, the invariants and the scenario's always and never expectations must hold. Then
// everything is healed, and the world must recover within a limited time. The result is a scenario file that reproduces the problem.
package explore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/explore/schedule"
)

// Options configure a search.
type Options struct {
	Faults        []string // the kinds of faults, as keys of steps; none: Usual
	Configuration bool     // also draw replicas, policies, nodes and latencies
	Bug           string   // the deliberate bug to find; "" means none
	AlertsMust    bool     // a seed fails if its clients are hurt and nobody is paged; otherwise such seeds are only counted

	Pods []string // more targets: pods of a running cluster that belong to no StatefulSet
}

// Usual returns the default kinds of faults: all that a correct system survives.
func Usual() []string { return schedule.Usual() }

// Verdicts of a seed.
const (
	Passed   = "passed"   // no violation
	Failed   = "failed"   // a violation that a second run confirmed
	Unstable = "unstable" // a violation, but the second run was different: a bug in the simulator
	Broken   = "broken"   // the simulator failed
)

// Result is the result of a seed. It is one line of JSON in the output of a search.
type Result struct {
	Seed      uint64  `json:"seed"`
	Verdict   string  `json:"verdict"`
	Invariant string  `json:"invariant,omitempty"` // the first violated invariant
	Message   string  `json:"message,omitempty"`
	At        float64 `json:"atSeconds,omitempty"` // when it was violated
	Virtual   float64 `json:"virtualSeconds"`      // the length of the run
	Wall      float64 `json:"wallMillis"`          // the time for all runs of the seed
	Runs      int     `json:"runs"`                // the first run, and those to confirm and shrink
	Drawn     int     `json:"drawnSteps"`          // how many faults the seed drew
	Steps     int     `json:"steps,omitempty"`     // how many steps were left after shrinking
	Cause     string  `json:"cause,omitempty"`     // the kinds of these steps: "kill and partition"
	Hash      string  `json:"hash"`                // of the trace of the first run
	Scenario  string  `json:"scenario,omitempty"`  // the scenario that reproduces it
	Alerts    *Told   `json:"alerts,omitempty"`    // nil if the scenario has no alerting rules

	Unmet *sim.Outcome `json:"-"` // if Invariant is an expectation
}

// Search draws and runs the seeds of one scenario.
type Search struct {
	generator *schedule.Generator
	options   Options
}

// New returns a search. It returns an error for an unknown bug, or for a fault that cannot be drawn.
func New(base *scenarios.Scenario, o Options) (*Search, error) {
	if o.Bug != "" {
		if _, err := sim.BugNamed(o.Bug); err != nil {
			return nil, err
		}
	}
	if o.Configuration && base.From != nil {
		return nil, errors.New("--configuration draws other nodes and replicas, but a real cluster has its own: remove the flag")
	}
	generator, err := schedule.New(base, o.Faults, o.Pods...)
	if err != nil {
		return nil, err
	}
	if err := checkAlerts(base, generator.Calm(), o.AlertsMust); err != nil {
		return nil, err
	}
	return &Search{generator, o}, nil
}

// Draw returns the scenario of a seed.
func (s *Search) Draw(seed uint64) *scenarios.Scenario {
	drawn := s.generator.Draw(seed)
	if s.options.Configuration {
		schedule.Configure(drawn, seed)
	}
	return drawn
}

// Seed runs a seed. A failure is run again to confirm it, and then shrunk. The error is that of ctx, or why this computer cannot run
// scenarios.
func (s *Search) Seed(ctx context.Context, seed uint64) (Result, error) {
	t := &trial{ctx: ctx, seed: seed, bug: s.options.Bug, judges: true, must: s.options.AlertsMust}
	began := time.Now()
	drawn := s.Draw(seed)
	first := t.run(drawn)
	r := Result{Seed: seed, Verdict: Passed, Drawn: len(drawn.Steps), Hash: first.hash, Virtual: first.virtual.Seconds(), Alerts: first.told}
	switch {
	case first.err != nil:
		r.Verdict, r.Message = Broken, first.err.Error()
	case first.violation != nil:
		r.violated(first.violation)
		t.judges = false // the traces are compared, and they do not depend on alerts
		if second := t.run(drawn); second.hash != first.hash {
			r.Verdict = Unstable
			break
		}
		t.judges = r.Invariant == SomebodyPaged
		short := t.shrink(drawn, r.Invariant)
		if t.judges { // which failure went unpaged depends on the steps that are left
			if last := t.run(short); last.violation != nil {
				r.violated(last.violation)
			}
		}
		r.Verdict, r.Steps, r.Cause = Failed, len(short.Steps), causeOf(short.Steps)
		r.Scenario = written(short, r, s.options.Bug)
	}
	r.Runs, r.Wall = t.runs, millisSince(began)
	if t.host != nil {
		return r, t.host
	}
	return r, ctx.Err()
}

func (r *Result) violated(v *sim.Violation) {
	r.Invariant, r.Message, r.At, r.Unmet = v.Invariant, v.Message, v.At.Seconds(), v.Unmet
}

func millisSince(began time.Time) float64 { return float64(time.Since(began).Microseconds()) / 1000 }

// causeOf names the kinds of steps, so that seeds that break something in the same way can be reported as one finding. It leaves out the steps that only undo
// others.
func causeOf(steps []scenarios.Step) string {
	var kinds []string
	for _, step := range steps {
		kind := ""
		if line, is := step.Do.(scenarios.Kubectl); is {
			kind = "kubectl " + strings.Fields(line.Line)[0]
		} else {
			kind, _, _ = strings.Cut(step.Do.String(), ":")
		}
		if len(step.Follows) == 0 && !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	slices.Sort(kinds)
	return words.And(kinds)
}

// BrokenSeed returns the result of a seed whose worker process ended unexpectedly.
func BrokenSeed(seed uint64, err error) Result {
	return Result{Seed: seed, Verdict: Broken, Message: "the worker process of this seed ended unexpectedly; see its output above: " +
		"" + err.Error(), Runs: 1}
}

// written returns a scenario as a file, with the command that reproduces the problem.
func written(s *scenarios.Scenario, r Result, bug string) string {
	var b strings.Builder
	command := fmt.Sprintf("sim run FILE --seed %d", r.Seed)
	if bug != "" {
		command += " --bug " + bug
	}
	if r.Invariant == SomebodyPaged {
		command += " --alerts-must"
	}
	found := *s
	found.Name = fmt.Sprintf("%s-seed-%d", s.Name, r.Seed)
	found.Title = "Breaks " + r.Invariant
	found.Why = r.Message
	if err := scenarios.Write(&b, &found, "Found by a search. To reproduce: "+command); err != nil {
		panic(err) // a strings.Builder returns no errors
	}
	return b.String()
}

// trial runs the scenarios of one seed.
type trial struct {
	ctx  context.Context
	seed uint64
	bug  string
	runs int

	judges bool // its runs are judged by their alerting rules
	must   bool // … and fail if nobody is paged

	host *sim.HostError // why this computer could not run a scenario, or nil
}

// outcome is the part of a run's result that a search needs.
type outcome struct {
	err       error
	violation *sim.Violation // the first one, or nil
	hash      string
	virtual   time.Duration
	told      *Told
}

func (t *trial) run(s *scenarios.Scenario) outcome {
	t.runs++
	options := sim.Options{Seed: t.seed, StopWhenDecided: true, Bug: t.bug}
	rec, err := sim.Run(t.ctx, s, options)
	var told *Told
	var unpaged *sim.Violation
	if err == nil && t.judges {
		told, unpaged, err = t.told(rec, options)
	}
	if err != nil {
		errors.As(err, &t.host)
		return outcome{err: err}
	}
	o := outcome{violation: firstFailure(rec), hash: rec.Hash, virtual: rec.Virtual, told: told}
	if o.violation == nil && t.must {
		o.violation = unpaged
	}
	return o
}

// firstFailure returns the first violation of an invariant, or of an always or never expectation.
func firstFailure(rec *sim.Recording) *sim.Violation {
	all := slices.Clone(rec.Violations)
	for _, o := range rec.Expectations {
		if !o.Passed && !o.Open && o.Message != "" { // an undecided one has no message
			all = append(all, sim.Violation{Invariant: o.Name, At: o.At, Message: o.Message, Timed: o.Timed, Unmet: &o})
		}
	}
	if len(all) == 0 || rec.Interrupted {
		return nil
	}
	first := slices.MinFunc(all, func(a, b sim.Violation) int { return int(a.At - b.At) })
	return &first
}
