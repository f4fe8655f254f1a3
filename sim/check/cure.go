package check

import (
	"context"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

const mostStuck = 4

// cures are the numbers of the tasks that try the fixes of what is stuck, once all runs are made: one for the worst run of each drill, which
// is the one that the card shows, unless another drill ends in the same way.
func (b *Suite) cures(results []Result) (tasks []int) {
	stuck := func(r Result) bool { return len(r.Stuck) > 0 }
	if b.focus != nil || !stuck(b.begun()) && !slices.ContainsFunc(results, stuck) { // a card of many sets takes long
		return nil
	}
	c := b.Part(results)
	tried := map[string]bool{}
	for _, row := range c.rows() {
		if way := row.worst.way(); stuck(*row.worst) && !tried[way] {
			tried[way] = true
			for i := range c.Results {
				if &c.Results[i] == row.worst {
					tasks = append(tasks, b.firstCure()+i)
				}
			}
		}
	}
	return tasks
}

// way is how a run is stuck, whatever it has hit.
func (r *Result) way() string {
	way := r.Set + r.Verdict
	for _, s := range r.Stuck {
		way += wayOf(s.State, s.Rule)
	}
	return way
}

// firstCure is the number of the task for the start; those for the runs follow. Runs and trials come before.
func (b *Suite) firstCure() int { return b.number(trial{seed: len(judging)}) }

// cure makes a run again, 0 for the start, and tries the fixes of what is stuck there: once for all that is stuck in the same way. Only that is in
// the result.
func (b *Suite) cure(ctx context.Context, which int) ([]Result, error) {
	r := &run{in: b, drill: &starting, patience: b.base.patience()}
	var rec *sim.Recording
	var err error
	if which > 0 {
		r = &b.runs[which-1]
		rec, _, err = r.in.playToRest(ctx, *r)
	} else {
		rec, err = b.play(ctx, r)
	}
	if err != nil {
		return nil, err
	}
	at, findings := r.in.waiting(r, rec)
	if set := r.in.sealedAway(told(rec, at, findings)); set != nil { // no new pod gets Ready by itself, so no fix would seem to help
		other, err := r.in.answering(ctx, rules.Answer{Set: set.Name, Name: fact.Unsealed.Name(), Value: "true"})
		if err == nil {
			rec, err = other.play(ctx, r)
		}
		if err != nil {
			return nil, err
		}
		at, findings = other.waiting(r, rec)
	}
	known := map[string]bool{}
	findings = slices.DeleteFunc(findings, func(f why.Finding) bool {
		like := wayOf(f.State, f.Rule)
		defer func() { known[like] = true }()
		return known[like]
	})
	findings = cure.ProveOne(ctx, rec, at, findings)
	if bugs := why.BugsOf(findings); len(bugs) > 0 {
		return nil, &bugs[0]
	}
	return []Result{{Drill: r.drill.ID, Stuck: told(rec, at, findings)}}, ctx.Err()
}

// sealedAway returns a set whose pods start sealed, if Kubernetes keeps one away and nothing else is stuck; nil otherwise.
func (b *Suite) sealedAway(stuck []Stuck) *rules.Set {
	if len(stuck) == 0 || !stuck[0].shows("Terminating") || slices.ContainsFunc(stuck, func(s Stuck) bool { return s.Symptom == why.NotReady }) {
		return nil
	}
	if set := b.base.setOf(stuck[0].Object); set != nil && set.Modelled() && b.base.staysSealed(set) {
		return set
	}
	return nil
}

// waiting finds what is stuck, and when: when a command gave up, or else at the end. In a world that is well a node that is gone, as the drill
// wanted it, is nothing that waits, and neither is a pod that is replaced.
func (b *Suite) waiting(r *run, rec *sim.Recording) (at time.Duration, found []why.Finding) {
	refusal := refused(rec)
	at = rec.Virtual
	if refusal != nil {
		at = refusal.At - why.GivesUpSoon
	}
	for _, f := range withoutBystanders(r, why.At(rec, at)) {
		node := strings.HasPrefix(f.Object, "Node ")
		if node && (rec.RecoveredAt > 0 || len(found) > 0) || refusal == nil && (rec.RecoveredAt > 0 && !f.Forever || beside(rec, f.Object)) || guessed(rec, f.Object) || b.lingers(rec, &f) || len(found) == mostStuck {
			continue
		}
		b.asAdvised(&f)
		found = append(found, f)
	}
	return at, found
}

// withoutBystanders leaves out what was stuck before a drill began, unless something that got stuck later waits for it.
// Everything has started despite these objects. Only a restore needs more than a start does.
func withoutBystanders(r *run, all []why.Finding) []why.Finding {
	isNew := func(f *why.Finding) bool { return f.Since >= r.at }
	return slices.DeleteFunc(slices.Clone(all), func(old why.Finding) bool {
		waits := func(f why.Finding) bool {
			awaits := slices.ContainsFunc(f.Cure, func(c why.Cure) bool { return c.Awaits(&old) })
			return isNew(&f) && (awaits || slices.Contains(old.Related, f.Object))
		}
		return !isNew(&old) && old.Symptom == why.OtherSymptom && !r.is(restoring) && !slices.ContainsFunc(all, waits)
	})
}

// lingers reports whether a finding is only about the clients of a database in parts that has recovered. Their old requests still time out, or they have an
// old map, and the outage counts that.
func (b *Suite) lingers(rec *sim.Recording, f *why.Finding) bool {
	s := b.base.setOf(f.Object)
	return rec.RecoveredAt > 0 && f.Symptom == why.FailsRequests && s != nil && s.Divides()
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

// told returns findings about an instant of a run as a result has them.
func told(rec *sim.Recording, at time.Duration, findings []why.Finding) []Stuck {
	all := []Stuck{}
	if len(findings) == 0 {
		return all
	}
	untimed := why.Untimed(rec, at)
	for _, f := range findings {
		s := Stuck{Object: f.Object, State: f.State, Until: f.Until, Rule: f.Rule, Source: f.Source, Links: f.Links, Blockers: f.Unscheduled.InTheWay}
		s.DiskGone, s.Symptom = f.Unscheduled.DiskGone, f.Symptom
		s.Timer = f.Ending == why.ForcedDetach || slices.ContainsFunc(f.Cure, func(c why.Cure) bool { return c.Waits() })
		s.Untimed.Rule, s.Untimed.Until = f.Rule, f.Until
		same := func(u why.Finding) bool { return u.Object == f.Object && u.State == f.State && u.Source == f.Source }
		if i := slices.IndexFunc(untimed, same); i >= 0 {
			s.Untimed.Rule, s.Untimed.Until = untimed[i].Rule, untimed[i].Until
		}
		for i := range f.Cure {
			s.Cures = append(s.Cures, cureOf(&f.Cure[i]))
		}
		all = append(all, s)
	}
	return all
}

// untried says of each command for kubectl that nobody has tried it.
func untried(stuck []Stuck) []Stuck {
	for i := range stuck {
		stuck[i].each(func(c *Cure) { c.Untried = c.Manual == "" })
	}
	return stuck
}

// takeCures remembers what came of trying fixes: all that is stuck in the same way has the same ones. results are those of all
// runs.
func (b *Suite) takeCures(results []Result, task int, tried []Result) {
	where := &b.baseline
	if i := task - b.firstCure(); i > 0 {
		where = &results[i-1]
	}
	was, way := where.Stuck, where.way()
	for i := range results {
		if (results[i].Drill == where.Drill || results[i].way() == way) && &results[i] != where {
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
			case example >= 0 && wayOf(s.State, s.Rule) == wayOf(is[j].State, is[j].Rule) && len(s.Cures) == len(was[example].Cures):
				s.Cures = alike(s.Cures, was[example].Cures, is[j].Cures)
			default:
				continue
			}
			break
		}
	}
	return stuck
}

// alike are the fixes of something, by what came of those of something like it.
func alike(own, was, is []Cure) (cures []Cure) {
	for _, c := range is {
		if at := slices.IndexFunc(was, func(other Cure) bool { return other.equal(&c.Action) }); at >= 0 {
			c.Action, c.Proof.Borrowed = own[at].Action, true
		}
		c.Borrowed = true
		cures = append(cures, c)
	}
	return cures
}

// names are words that differ between things that are stuck in the same way: names of pods, nodes and volumes, and times.
var names = lazy.Regexp(`\S*[0-9]\S*`)

// wayOf is how something is stuck, whatever it is.
func wayOf(state, rule string) string {
	return state + ": " + names.ReplaceAllString(rule, "…")
}
