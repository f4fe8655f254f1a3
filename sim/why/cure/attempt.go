// Package cure tries the cures of what is stuck: it makes a run again up to an instant, lets it go on with a cure and without, and reports what that
// frees and what it costs.
package cure

import (
	"context"
	"fmt"
	"slices"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/why"
)

// proof is the part of a Proof that is about one cluster.
type proof struct {
	most     int // events, of all its trials
	origin   *origin
	findings []why.Finding
	goals    []goal // of each finding
	attempts []attempt
	broken   bool // an invariant is: then nobody should wait

	attempted func() // is called after each attempt; may be nil
}

// attempt is a cure that can be tried.
type attempt struct {
	finding, line int // the cure's place
	fix           fix.Fix
}

// Result is the outcome of an attempt.
type Result struct {
	Known   bool            // false: there was no time to find out
	Events  int             // how much work it was beside the run up to the instant
	Reached []time.Duration // since when each goal is reached, or never
	Anew    []bool          // for each goal of the first attempt, whether the pod's containers were started again
	Refused bool            // a command was not done
	Moved   bool            // the trouble is now another pod's
	Assumed bool            // the outcome rests on the assumption that a new pod of a real cluster is well
	Outcome string
	Untimed string          // the outcome without the time that a pod took to start; "" if it names none
	Lost    int             // acknowledged writes
	Felt    measure.Outcome // by the clients that had been served
	Broken  []Broken

	Costs []Cost

	Bug *defect.Bug // it has ended the attempt, so nothing is known

	// Of the first attempt, which is without a cure.
	Before int          // of the lost writes so many were missing already at the instant that is looked at
	Doomed []why.Doomed // the holders of the others then, or the last copy of any
	Stops  bool         // stopping the database of the first of these at once keeps them
}

// Broken is an invariant that did not hold.
type Broken struct{ Invariant, Message string }

// Cost is something that is worse after a cure.
type Cost struct {
	Risk  fix.Risk
	Words string
	Until string // the commands that end it, which were tried too; "" if none are known
}

func newProof(rec *sim.Recording, at time.Duration, findings []why.Finding, most int) *proof {
	p := &proof{most: most, origin: originAt(rec, at), findings: findings, broken: why.Broken(rec, at)}
	if p.origin == nil {
		return p
	}
	p.attempts = []attempt{{}} // how things go on without any cure
	for i := range p.findings {
		f := &p.findings[i]
		p.origin.makePods(f)
		p.goals = append(p.goals, p.origin.goalOf(f))
		for j := range f.Cure {
			if c := &f.Cure[j]; c.Triable() {
				p.attempts = append(p.attempts, attempt{i, j, c.Fix})
			}
		}
	}
	return p
}

// attempt makes the run again and lets it go on, with a cure or, for number 0, without any.
func (p *proof) attempt(ctx context.Context, number int) (r Result) {
	if p.attempted != nil {
		defer p.attempted()
	}
	if bug := p.origin.guard(p.item(number), func() { r = p.run(ctx, number) }); bug != nil {
		return Result{Bug: bug}
	}
	return r
}

// item names an attempt in a list of bugs.
func (p *proof) item(number int) string {
	if number == 0 {
		return "trial without a fix"
	}
	a := &p.attempts[number]
	return fmt.Sprintf("trial of fix %d for %s", a.line+1, p.findings[a.finding].Object)
}

func (p *proof) run(ctx context.Context, number int) Result {
	if number > 0 {
		a := &p.attempts[number]
		r, _ := p.origin.tryFix(ctx, a.fix, p.goals[a.finding])
		return r
	}
	c := p.origin.goOn(ctx, fix.Fix{}, mostAlone, p.goals)
	if c == nil {
		return Result{}
	}
	r := p.origin.measure(ctx, c, &p.goals[0])
	r.Known = true
	for _, g := range p.goals {
		r.Anew = append(r.Anew, p.origin.beganAnew(c, g.name))
	}
	p.origin.foresee(ctx, c.rec, &r)
	return r
}

// tryFix runs and measures a fix. The course is nil if it could not be run.
func (s *origin) tryFix(ctx context.Context, f fix.Fix, g goal) (Result, *course) {
	c := s.goOn(ctx, f, mostOfOne, []goal{g})
	if c == nil {
		return Result{}, nil
	}
	r := s.measure(ctx, c, &g)
	joins := func(do scenarios.Action) bool { _, is := do.(scenarios.JoinNode); return is }
	if slices.ContainsFunc(f.Actions(), joins) {
		r.Costs = append(r.Costs, Cost{Risk: fix.Disturbs, Words: "it needs another machine"})
	}
	r.Known = !c.tired || c.reached[0] != never
	return r, c
}

func (p *proof) affordable() int {
	if len(p.attempts) == 0 {
		return 0
	}
	return min(len(p.attempts), (p.most-1)/max(p.origin.before, 1))
}
