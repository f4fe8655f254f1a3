package check

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang/printer"
	"statefulsim/sim/check/rules"
)

// afterwards is how long the scenario of a run goes on after its result was clear.
const afterwards = 30 * time.Second

// Scenario returns the run of a drill that hits a target, as a file that has all its objects, and the instant at which the drill begins. With
// the suite's seed, the file plays what the card has measured, with one exception: no file can say that the manifests are only a part of a
// cluster (Scenario.Partial), so it takes NetworkPolicies and missing values at their word. The error is that of ctx or of sim.Run, or says
// that there is no such run.
func (b *Suite) Scenario(ctx context.Context, drill, target string) (text string, begins time.Duration, err error) {
	r := &run{in: b, drill: &starting, patience: b.base.patience()}
	if drill != starting.ID {
		at := slices.IndexFunc(b.runs, func(r run) bool { return r.drill.ID == drill && words.Printable(r.target) == target })
		if at < 0 {
			return "", 0, fmt.Errorf("the drill %s has no run that hits %s", words.Quoted(drill), words.Quoted(target))
		}
		r = &b.runs[at]
	}
	if why := b.base.idle(); why != "" {
		return "", 0, fmt.Errorf("there is nothing to watch: %s", why)
	}
	rec, err := r.in.play(ctx, r)
	if err != nil {
		return "", 0, err
	}
	s := *rec.Scenario
	s.Name, s.Title = "check-"+drill, joined(": ", capital(r.drill.What), r.target)
	s.Why, s.Breaks, s.Recovers = r.drill.Why, nil, 0
	s.For = rec.Virtual
	for i := range s.Steps { // a broken invariant ends a run before its last step
		s.For = max(s.For, s.Steps[i].At)
	}
	s.For = s.For.Truncate(time.Second) + afterwards
	var file strings.Builder
	err = printer.WriteExactly(&file, &s, "The drill "+drill+" of sim check, with the manifests and all that the card assumes.")
	return file.String(), r.at, err
}

// Runner is what a suite runs in the pods of a set.
type Runner struct {
	Set     string `json:"set"`
	Process string `json:"process"`
}

// Runners returns what runs in each set. Options.Runs does not tell sets of the same name apart, so they stand here once.
func (b *Suite) Runners() (all []Runner) {
	for i := range b.base.Sets {
		if s := &b.base.Sets[i]; !slices.ContainsFunc(all, func(r Runner) bool { return r.Set == s.Name }) {
			all = append(all, Runner{s.Name, rules.KindOf(s.Runs)})
		}
	}
	return all
}
