package check

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang/printer"
	"statefulsim/sim"
	"statefulsim/sim/check/rules"
)

// afterwards is how long the scenario of a run goes on after its result was clear.
const afterwards = 30 * time.Second

// Replay is a run of a drill as a scenario file that has all its objects. With Seed, the file simulates what the report
// has measured, with one exception: no file can say that the manifests are only a part of a cluster (Scenario.Partial),
// so it takes NetworkPolicies and missing values at their word.
type Replay struct {
	Text   string
	Seed   uint64
	Begins time.Duration // the instant of the drill's first step
}

// Replay returns the run of a drill whose result names a target. The error is that of ctx or of sim.Run, or says that
// there is no such run.
func (b *Suite) Replay(ctx context.Context, drill, target string) (Replay, error) {
	if drill == starting.ID {
		return b.replayStart(ctx)
	}
	for i := range b.runs {
		r := &b.runs[i]
		// With another seed, the worst case of any run can hit another node or zone.
		mayMove := r.pods != nil || r.pair != nil
		if r.drill.ID != drill || !mayMove && words.Printable(r.target) != target {
			continue
		}
		search := worstCase{world: r.in}
		if err := search.find(ctx, *r); err != nil {
			return Replay{}, err
		}
		if p := &search.worst; words.Printable(p.target) == target {
			return p.replay(p.rec)
		}
	}
	return Replay{}, fmt.Errorf("the drill %s has no run that hits %s", words.Quoted(drill), words.Quoted(target))
}

func (b *Suite) replayStart(ctx context.Context) (Replay, error) {
	if why := b.base.idle(); why != "" {
		return Replay{}, fmt.Errorf("there is nothing to watch: %s", why)
	}
	r := &run{in: b, drill: &starting, patience: b.base.patience()}
	rec, _, err := b.playAndMeasure(ctx, *r)
	if err != nil {
		return Replay{}, err
	}
	return r.replay(rec)
}

func (r *run) replay(rec *sim.Recording) (Replay, error) {
	s := *rec.Scenario
	s.Name, s.Title = "check-"+r.drill.ID, joined(": ", capital(r.drill.What), r.target)
	s.Why, s.Breaks, s.Recovers = r.drill.Why, nil, 0
	s.For = rec.Virtual
	for i := range s.Steps { // a broken invariant ends a run before its last step
		s.For = max(s.For, s.Steps[i].At)
	}
	s.For = s.For.Truncate(time.Second) + afterwards
	var file strings.Builder
	comment := fmt.Sprintf("%s, with the manifests and all that sim assumes. Run it with --seed %d.", replayMark, rec.Seed)
	err := printer.WriteExactly(&file, &s, comment)
	return Replay{file.String(), rec.Seed, r.at}, err
}

// replayMark begins the comment at the top of a Replay.
const replayMark = "A drill of sim check"

// IsReplay reports whether a file that begins with some bytes is the text of a Replay.
func IsReplay(head []byte) bool { return strings.Contains(string(head), "# "+replayMark) }

// WorstRuns returns the worst result of each drill that did not recover by itself, or of each drill if the user has
// named them.
func (c *Card) WorstRuns() (all []*Result) {
	for _, r := range c.rows() {
		isWanted := r.worst.Verdict != Yes || c.chosen && r.drill.ID != starting.ID
		if isWanted && !c.idle && r.worst.Bug == "" {
			all = append(all, r.worst)
		}
	}
	return all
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
