package workshop

import (
	"context"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/explore"
)

// drillSeed is the seed of all drills.
const drillSeed = 1

// Seeds is how many seeds must hold for a learner.
const Seeds = 5

// Verdict is the result of a check of a solution.
type Verdict struct {
	Solved bool
	Seeds  int            // how many runs were made
	Failed *sim.Recording // the first run that failed; nil if none did, or if the search found the failure
	Why    []Failure      // what did not hold in it
	Drills []string       // how the drills of the task ended, as lines; nil if it has none, or if they were not all survived
	Found  string         // the scenario of random faults that broke the solution; "" if there is none

	seed  uint64   // of the run that failed
	drill replayer // writes the first drill that was not survived as a scenario; nil if there is none

	met []string // the goals that the deciding run was seen to meet; none if a search or a drill decided

	unmeasured bool // the drills were survived, but had no client
}

// Check runs a solution of a task with the seeds from 1. Then random faults strike it, and its manifests go through drills, if the task wants
// that. It stops at the first failure.
// progress is called before each run, and may be nil.
func Check(ctx context.Context, task *lang.Task, solution *scenarios.Scenario, seeds int, progress func(run, of int)) (*Verdict, error) {
	return assess(ctx, task, solution, seeds, func(s Stage) {
		if run, of := s.Run(task); progress != nil && of > 0 {
			progress(run, of)
		}
	})
}

func assess(ctx context.Context, task *lang.Task, solution *scenarios.Scenario, seeds int, progress func(Stage)) (*Verdict, error) {
	if solution.Served {
		seeds = 1 // a session answers what happened with the first seed, and its requests may name the UIDs and versions of that run
	}
	v, searches := &Verdict{}, 0
	if len(task.Search) > 0 {
		searches = seeds
	}
	var err error
	for err == nil && len(v.Why) == 0 && v.Seeds < seeds+searches {
		if v.Seeds++; v.Seeds <= seeds {
			progress(Stage{Seeded, v.Seeds, seeds})
			err = v.run(ctx, solution, uint64(v.Seeds))
		} else {
			progress(Stage{Searched, v.Seeds - seeds, searches})
			err = v.search(ctx, task, solution, uint64(v.Seeds-seeds))
		}
	}
	if found := misplaced(task, solution); len(found) > 0 {
		// The cause comes first. The run may have kept data that a cluster would lose, so it proves no goal.
		v.Why, v.met = append(found, v.Why...), nil
	}
	if err != nil || len(v.Why) > 0 {
		return v, err
	}
	return v, v.finish(ctx, solution, progress)
}

// CheckSeed runs a solution once, and its drills.
func CheckSeed(ctx context.Context, solution *scenarios.Scenario, seed uint64) (*Verdict, error) {
	v := &Verdict{Seeds: 1}
	if err := v.run(ctx, solution, seed); err != nil || len(v.Why) > 0 {
		return v, err
	}
	return v, v.finish(ctx, solution, func(Stage) {})
}

// finish puts the manifests through the drills of the task. If they survive, the task is solved.
func (v *Verdict) finish(ctx context.Context, solution *scenarios.Scenario, progress func(Stage)) (err error) {
	if len(solution.Survives) > 0 {
		err = v.survive(ctx, solution, progress)
	}
	if v.Solved = err == nil && len(v.Why) == 0; !v.Solved {
		v.met = nil
	}
	return err
}

func (v *Verdict) run(ctx context.Context, solution *scenarios.Scenario, seed uint64) error {
	rec, err := alerts.Run(ctx, solution, sim.Options{Seed: seed})
	if err != nil {
		return err
	}
	v.judge(rec)
	if v.Failed != nil {
		v.seed = seed
	}
	return ctx.Err()
}

// VerdictOf judges a single run of a solution, without random faults or drills.
func VerdictOf(rec *sim.Recording) *Verdict {
	v := &Verdict{Seeds: 1}
	v.judge(rec)
	v.Solved = len(v.Why) == 0
	return v
}

// judge records which goals a run met, and what went wrong in it.
func (v *Verdict) judge(rec *sim.Recording) {
	v.met = nil
	for _, o := range rec.Expectations {
		if o.Passed {
			v.met = append(v.met, o.Name)
		}
	}
	if rec.Passed() {
		return
	}
	v.Failed = rec
	for _, o := range rec.Expectations {
		if !o.Passed {
			v.Why = append(v.Why, unmet(&o))
		}
	}
	for _, broken := range rec.Violations {
		// One cause can break an invariant hundreds of times, so learners get the first.
		if !slices.ContainsFunc(v.Why, func(f Failure) bool { return f.What == broken.Invariant }) {
			v.Why = append(v.Why, Failure{What: broken.Invariant, Why: broken.Message})
		}
	}
}

func (v *Verdict) search(ctx context.Context, task *lang.Task, solution *scenarios.Scenario, seed uint64) error {
	search, err := explore.New(solution, explore.Options{Faults: task.Search})
	if err != nil {
		return err
	}
	r, err := search.Seed(ctx, seed)
	if err == nil && r.Verdict == explore.Failed {
		v.Found, v.seed, v.Why = r.Scenario, seed, []Failure{{What: r.Invariant, Why: r.Message}}
		v.met = nil
		if r.Unmet != nil {
			v.Why[0] = unmet(r.Unmet)
		}
	}
	return err
}

// replayer writes a run as a scenario. It returns no type of package check, which the slim build lacks.
type replayer func(context.Context) (scenario string, seed uint64, err error)
