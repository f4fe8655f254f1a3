package check

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"time"

	"statefulsim/sim"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/cure"
	"statefulsim/sim/why"
)

// before stands between a fix's commands and what is known of it.
const before = "   # "

const mostStuck = 4

// cures are the numbers of the tasks that try the fixes of what is stuck, once all runs are made: one for the worst run of each drill, which
// is the one that the card shows.
func (b *Suite) cures(results []Result) (tasks []int) {
	stuck := func(r Result) bool { return len(r.Stuck) > 0 }
	if b.focus != nil || !stuck(b.begun()) && !slices.ContainsFunc(results, stuck) { // a card of many sets takes long
		return nil
	}
	c := b.Card(results)
	rows := c.rows()
	tried := map[string]bool{} // the reasons for which parts stay away: several drills end alike, and their fixes take long to try
	for i := range c.Results {
		is := &c.Results[i]
		if slices.ContainsFunc(rows, func(r row) bool { return r.worst == is }) && len(is.Stuck) > 0 && !tried[is.Reason] {
			tasks, tried[is.Reason] = append(tasks, b.firstCure()+i), is.Parts != nil && is.Trouble != ""
		}
	}
	return tasks
}

// firstCure is the number of the task for the start; those for the runs follow. Runs and trials come before.
func (b *Suite) firstCure() int { return b.number(trial{seed: len(judging)}) }

// cure makes a run again, 0 for the start, and tries the fixes of what is stuck there: once for all that is stuck in the same way. Only that is in
// the result.
func (b *Suite) cure(ctx context.Context, which int) ([]Result, error) {
	r := &run{in: b, drill: &starting, patience: b.base.patience()}
	if which > 0 {
		r = &b.runs[which-1]
	}
	rec, err := r.in.play(ctx, r)
	if err != nil {
		return nil, err
	}
	at, findings := r.in.waiting(rec)
	known := map[string]bool{}
	findings = slices.DeleteFunc(findings, func(f why.Finding) bool {
		like := wayOf(f.State, f.Rule)
		defer func() { known[like] = true }()
		return known[like]
	})
	return []Result{{Drill: r.drill.ID, Stuck: told(cure.ProveOne(ctx, rec, at, findings))}}, ctx.Err()
}

// waiting finds what is stuck, and when: when a command gave up, or else at the end. In a world that is well a node that is gone, as the drill
// wanted it, is nothing that waits, and neither is a pod that is replaced.
func (b *Suite) waiting(rec *sim.Recording) (at time.Duration, found []why.Finding) {
	refusal := refused(rec)
	at = rec.Virtual
	if refusal != nil {
		at = refusal.At - why.GivesUpSoon
	}
	for _, f := range why.At(rec, at) {
		node := strings.HasPrefix(f.Object, "Node ")
		if node && (rec.RecoveredAt > 0 || len(found) > 0) || refusal == nil && (rec.RecoveredAt > 0 && !f.Forever || beside(rec, f.Object)) || guessed(rec, f.Object) || b.lingers(rec, &f) || len(found) == mostStuck {
			continue
		}
		b.asAdvised(&f)
		found = append(found, f)
	}
	return at, found
}

// lingers reports whether a finding is only about the clients of a database in parts that has recovered. Their old requests still time out, or they have an
// old map, and the outage counts that.
func (b *Suite) lingers(rec *sim.Recording, f *why.Finding) bool {
	s := b.base.setOf(f.Object)
	return rec.RecoveredAt > 0 && f.State == "fails requests" && s != nil && s.Divides()
}

// asAdvised lets the fixes of a pod that its livenessProbe ends while it starts write the startupProbe that the advice has.
func (b *Suite) asAdvised(f *why.Finding) {
	set := b.base.setOf(f.Object)
	if set == nil {
		return
	}
	probe := b.base.Starting(set)
	for i := range f.Cure {
		if probe != nil {
			f.Cure[i] = f.Cure[i].Starting(rules.MainContainer(set).Name, probe)
		}
	}
}

func told(findings []why.Finding) []Stuck {
	all := []Stuck{}
	for _, f := range findings {
		all = append(all, Stuck{f.Object, f.State, f.Until, f.Rule, f.Source, why.Lines(f.Cure), f.Links, f.InTheWay})
	}
	return all
}

// untried says of each command that nobody has tried it.
func untried(stuck []Stuck) []Stuck {
	for i := range stuck {
		stuck[i].Cure = slices.Clone(stuck[i].Cure)
		for j, line := range stuck[i].Cure {
			if command, known, _ := strings.Cut(line, before); strings.HasPrefix(command, "kubectl ") {
				stuck[i].Cure[j] = strings.TrimSuffix(command+before+"not tried; "+known, "; ")
			}
		}
	}
	return stuck
}

// takeCures remembers what came of trying fixes: all that is stuck in the same way in the same drill has the same ones. results are those of all
// runs.
func (b *Suite) takeCures(results []Result, task int, tried []Result) {
	where := &b.baseline
	if i := task - b.firstCure(); i > 0 {
		where = &results[i-1]
	}
	was := where.Stuck
	for i := range results {
		if results[i].Drill == where.Drill && &results[i] != where {
			results[i].Stuck = cured(results[i].Stuck, was, tried[0].Stuck, false)
		}
	}
	where.Stuck = cured(was, was, tried[0].Stuck, true)
}

// cured is what is stuck, with the fixes that were tried for the same or the like.
func cured(stuck, was, is []Stuck, same bool) []Stuck {
	stuck = slices.Clone(stuck)
	for i := range stuck {
		s := &stuck[i]
		for j := range is {
			example := slices.IndexFunc(was, func(w Stuck) bool { return w.Object == is[j].Object && w.Rule == is[j].Rule })
			switch {
			case same && s.Object == is[j].Object && s.Rule == is[j].Rule:
				*s = is[j]
			case example >= 0 && wayOf(s.State, s.Rule) == wayOf(is[j].State, is[j].Rule) && len(s.Cure) == len(was[example].Cure):
				s.Cure = alike(s.Cure, was[example].Cure, is[j].Cure)
			default:
				continue
			}
			break
		}
	}
	return stuck
}

// alike are the fixes of something, by what came of those of something like it.
func alike(own, was, is []string) (cures []string) {
	for _, line := range is {
		command, known, _ := strings.Cut(line, before)
		for i := range was {
			if other, _, _ := strings.Cut(was[i], before); other == command {
				command, _, _ = strings.Cut(own[i], before)
				known = strings.Replace(known, "tried: ", "tried in the same case: ", 1)
				break
			}
		}
		cures = append(cures, command+before+known)
	}
	return cures
}

// names are words that differ between things that are stuck in the same way: names of pods, nodes and volumes, and times.
var names = regexp.MustCompile(`\S*[0-9]\S*`)

// wayOf is how something is stuck, whatever it is.
func wayOf(state, rule string) string { return state + ": " + names.ReplaceAllString(rule, "…") }
