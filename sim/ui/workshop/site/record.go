package site

import (
	"cmp"
	"context"
	"embed"
	"hash/fnv"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/ui/workshop"
)

// recorded is everything of a lesson that a page cannot find out itself.
type recorded struct {
	*workshop.Showing
	Scenes []*Scene // without duplicates; the lesson's own scene comes first
	Tries  []try
}

// try is a prepared change to the file of the task, with its result.
type try struct {
	Changes  string // "": none
	Says     lang.Text
	Reply    lang.Text
	Solved   bool
	Solution bool
	Checks   []workshop.Point
	Scene    int // its index in recorded.Scenes
}

// record plays a lesson, and everything that the reader can try.
func record(ctx context.Context, lesson *scenarios.Scenario, seed uint64) (*recorded, error) {
	showing, err := workshop.Show(ctx, lesson, seed)
	if err != nil {
		return nil, err
	}
	r := &recorded{Showing: showing, Scenes: []*Scene{SceneOf(showing.Rec)}}
	task := &lesson.Lesson.Task
	all := []struct {
		try
		run *scenarios.Scenario
	}{{try{Reply: phrases["unchanged"]}, task.Trap}, {try{Changes: task.Changes, Reply: phrases["solution"], Solution: true}, task.Solution}}
	for _, w := range task.Wrong {
		all = append(all, struct {
			try
			run *scenarios.Scenario
		}{try{Changes: w.Changes, Says: w.Says, Reply: w.Reply}, w.Run})
	}
	for _, a := range all {
		rec, verdict, err := outcome(ctx, task, a.run, seed, a.Solution)
		if err == nil {
			err = ctx.Err()
		}
		if err != nil {
			return nil, err
		}
		judged := workshop.Judgement{Verdict: verdict, Solution: a.run}
		a.Solved, a.Checks, a.Scene = verdict.Solved, judged.Points(), r.scene(SceneOf(rec))
		r.Tries = append(r.Tries, a.try)
	}
	mix(r.Tries)
	return r, nil
}

// outcome runs a change to the file. One that is wrong may need another seed, or random faults, to show it.
func outcome(ctx context.Context, task *lang.Task, run *scenarios.Scenario, seed uint64, solution bool) (*sim.Recording, *workshop.Verdict, error) {
	rec, err := alerts.Run(ctx, run, sim.Options{Seed: seed, Logs: true})
	if err != nil {
		return nil, nil, err
	}
	if solution || !rec.Passed() {
		return rec, workshop.VerdictOf(rec), nil
	}
	v, err := workshop.Check(ctx, task, run, workshop.Seeds, nil)
	switch {
	case err != nil:
		return nil, nil, err
	case v.Failed != nil:
		return v.Failed, v, nil
	case v.Found != "":
		found, err := scenarios.Parse("found.yaml", []byte(v.Found), embed.FS{}) // it has its manifests in itself
		if err != nil {
			return nil, nil, err
		}
		rec, err = alerts.Run(ctx, found, sim.Options{Seed: uint64(v.Seeds - workshop.Seeds), Logs: true})
		return rec, v, err
	}
	return rec, v, nil
}

// scene returns the index of a scene, and adds it if it is new.
func (r *recorded) scene(s *Scene) int {
	at := slices.IndexFunc(r.Scenes, s.equal)
	if at < 0 {
		at = len(r.Scenes)
		r.Scenes = append(r.Scenes, s)
	}
	return at
}

// mix orders the changes such that their places say nothing, and that are the same each time.
func mix(tries []try) {
	place := func(t try) uint64 {
		h := fnv.New64a()
		h.Write([]byte(t.Changes))
		return h.Sum64()
	}
	slices.SortStableFunc(tries, func(a, b try) int { return cmp.Compare(place(a), place(b)) })
}
