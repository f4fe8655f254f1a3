//go:build !slim

package workshop

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// drillWidth is that of the lines on how drills ended: they fit where lessons are read.
const drillWidth = 76

const noClients = "The drills had no clients, so they show only that the pods come back. To measure downtime and lost writes, " +
	"add the Service that your clients use to the manifests."

// survive puts the manifests of a solution through the drills that they have to survive, as "sim check" does. It records what keeps them from
// passing, with what it advises, or else how the drills ended.
func (v *Verdict) survive(ctx context.Context, solution *scenarios.Scenario, progress func(Stage)) error {
	manifests, runs, err := manifestsOf(solution)
	if err != nil {
		return err
	}
	b, err := check.New(ctx, manifests, "", manifests.Names(), check.Options{Seed: drillSeed, Drills: solution.Survives, Runs: runs})
	if err != nil {
		return err
	}
	results := make([]check.Result, b.Len())
	work := func(kind string, tasks []int) error {
		for i, task := range tasks {
			progress(Stage{kind, i + 1, len(tasks)})
			found, err := b.Try(ctx, task)
			if err != nil {
				return err
			}
			b.Take(results, task, found)
		}
		return nil
	}
	if err := work(Drilled, b.Tasks()); err != nil {
		return err
	}
	for tasks := b.Further(results); tasks != nil; tasks = b.Further(results) {
		if err := work(Advised, tasks); err != nil {
			return err
		}
	}
	if card := b.Card(results); card.Passed {
		v.unmeasured = !slices.ContainsFunc(card.Results, func(r check.Result) bool { return len(r.Services) > 0 })
		if v.unmeasured {
			v.Drills = words.Lines("  ", noClients, drillWidth)
		}
		v.Drills = append(v.Drills, card.Outline(drillWidth)...)
	} else {
		v.Why, v.drill = append(broken(card), advised(card, solution.Objects)...), firstBroken(b, card)
	}
	return nil
}

// firstBroken returns what writes the first drill that was not survived as a scenario, or nil if all were.
func firstBroken(b *check.Suite, card *check.Card) replayer {
	at := slices.IndexFunc(card.Results, func(r check.Result) bool { return !r.Survived() })
	if at < 0 {
		return nil
	}
	return func(ctx context.Context) (string, uint64, error) {
		replay, err := b.Replay(ctx, card.Results[at].Drill, words.Printable(card.Results[at].Target))
		return replay.Text, replay.Seed, err
	}
}

// broken returns the drills that were not survived, each once.
func broken(card *check.Card) (failed []Failure) {
	told := map[string]bool{}
	for i := range card.Results {
		if r := &card.Results[i]; !r.Survived() && !told[r.Drill] {
			told[r.Drill] = true
			why := r.Reason
			if r.Target != "" {
				why = r.Target + ": " + why
			}
			failed = append(failed, Failure{What: "sim check: the drill " + r.Drill, Why: why})
		}
	}
	return failed
}

// advised returns what must be changed, and what is proved to help, with its place in the learner's files.
func advised(card *check.Card, objects []scenarios.Manifest) (advice []Failure) {
	for i := range card.Advice {
		if a := &card.Advice[i]; a.Proved || a.Severity == rules.Must {
			what := fmt.Sprintf("sim check advises: %s: %s", a.Object, a.What)
			var lines []string
			for i, part := range a.Parts() {
				path := ""
				if i == 0 {
					path = a.Path
				}
				for _, m := range objects {
					if m.Object.GetObjectKind().GroupVersionKind().Kind+" "+trace.Name(m.Object.GetNamespace(), m.Object.GetName()) == cmp.Or(part.Object, a.Object) {
						part.Place = m.At(path).String() + "  " + part.Place
					}
				}
				lines = append(append(lines, "# "+part.Place), strings.Split(strings.TrimRight(part.YAML, "\n"), "\n")...)
			}
			advice = append(advice, Failure{What: what, Why: a.Why, Try: lines})
		}
	}
	return advice
}

// manifestsOf returns the objects of a scenario as a file, and what runs in its sets as "sim check --runs" takes it.
func manifestsOf(s *scenarios.Scenario) (manifests *objects.Given, runs []string, err error) {
	var text bytes.Buffer
	for _, m := range s.Objects {
		if err := json.NewEncoder(&text).Encode(m.Object); err != nil {
			return nil, nil, err
		}
		text.WriteString("---\n")
		name := m.Object.GetName()
		if process, is := s.Runs[s.Runs.Key(m.Object.GetNamespace(), name)]; is && m.Object.GetObjectKind().GroupVersionKind().Kind == "StatefulSet" && process.Kind != lang.Plain {
			runs = append(runs, name+"="+process.Kind)
		}
	}
	return &objects.Given{Files: []objects.GivenFile{{Name: "manifests.yaml", Data: text.Bytes()}}}, runs, nil
}
