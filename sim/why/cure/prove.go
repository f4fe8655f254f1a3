package cure

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why"
	"statefulsim/sim/why/internal/stuck"
)

// trial is a cure that was tried, and what it is worth.
type trial struct {
	why.Trial
	cure    why.Cure
	costs   []why.Cost
	untimed string // see why.Proof
	harm    harm   // the worst of the costs
	assumed bool   // see Result
	vain    bool   // what was stuck still is
	lost    int    // acknowledged writes that are missing afterwards, also those that would be without the cure
	before  int    // so many were missing already
}

// How much work an answer may take, in events, so that the same question has the same answer on each machine. What came before the
// instant is run again each time.
const (
	mostEvents = 600_000 // of all trials
	mostAlone  = 25_000  // of how things go on without a cure, after the instant
	mostOfOne  = 25_000  // of one cure, likewise
)

// Prove tries the cures of findings that At made for that instant of the run. Each finding then has in Cure those that help, the least harmful first,
// and in Tried all that were tried. It also learns what ends by itself. What could not be tried, because ctx was cancelled or the run is too long to be
// made again and again, says so.
func Prove(ctx context.Context, rec *sim.Recording, at time.Duration, findings []why.Finding) []why.Finding {
	return NewProof(rec, at, findings).conclude(ctx, nil, false)
}

// ProveOne is Prove for somebody in a hurry: for each finding it tries no more cures once one helps and costs nothing. Those that are left are not
// told.
func ProveOne(ctx context.Context, rec *sim.Recording, at time.Duration, findings []why.Finding) []why.Finding {
	return NewProof(rec, at, findings).conclude(ctx, nil, true)
}

func (p *proof) conclude(ctx context.Context, results map[int]Result, one bool) []why.Finding {
	if len(p.attempts) == 0 {
		return p.findings
	}
	left := p.most
	result := func(number int) (r Result) {
		if left -= p.origin.before; left <= 0 || ctx.Err() != nil {
			return Result{}
		}
		r, made := results[number]
		if !made {
			r = p.attempt(ctx, number)
		}
		if r.Bug != nil {
			p.findings[p.attempts[number].finding].Bugs.Add(*defect.In(p.item(number), r.Bug))
		}
		left -= r.Events
		return r
	}
	alone, next, mild := result(0), 1, make([]bool, len(p.findings))
	for i := range p.findings {
		f, g, byItself := &p.findings[i], &p.goals[i], never
		if alone.Known {
			byItself = alone.Reached[i]
		}
		switch {
		case byItself > p.origin.At && f.Forever:
			f.Forever, f.Until = false, "this resolves on its own at "+f.Clock.At(byItself.Round(time.Second))
		case f.Hoped && alone.Known && byItself == never && alone.Anew[i]: // what it waits for begins from the beginning each time
			f.Forever, f.Until = true, ""
		}
		var tried []trial
		var untried []why.Cure
		enough := false
		for j, c := range f.Cure {
			if next == len(p.attempts) || p.attempts[next].finding != i || p.attempts[next].line != j {
				if !enough {
					untried = append(untried, c)
				}
				continue
			}
			number := next
			next++
			if enough || c.Fallback && slices.ContainsFunc(tried, func(t trial) bool { return t.Helps && t.harm <= disturbed }) {
				continue
			}
			var r Result
			if alone.Known {
				r = result(number)
			}
			if !r.Known {
				if c.Untried = true; ctx.Err() == nil {
					c.Note = strings.TrimSuffix("sim stopped before a trial had a result; "+c.Note, "; ")
				}
				untried = append(untried, c)
				continue
			}
			t := judge(&r, &alone, byItself)
			t.of(c)
			t.Applies = c.Applies()
			tried = append(tried, t)
			enough = one && t.Helps && t.harm == noHarm
		}
		if !one && alone.Known && byItself == never && needsPair(tried, untried) {
			var t *trial
			spend := func(events int) bool { left -= events; return left > 0 }
			if bug := p.origin.guard("trial of two fixes for "+f.Object, func() { t = p.both(ctx, i, tried, &alone, spend) }); bug != nil {
				f.Bugs.Add(*bug)
			} else if t != nil {
				tried = append(tried, *t)
				for j := range untried {
					untried[j].Stays = true // the last resort, if the reader cannot do the first of the pair
				}
			}
		}
		losing := alone.Lost > alone.Before || len(alone.Doomed) > 0
		if f.Ending == stuck.FaultHealed && slices.ContainsFunc(tried, func(t trial) bool { return t.vain && t.cure.Repairs() }) {
			f.Ending, f.Forever, f.Until = stuck.OtherEnding, true, "" // the damage outlasts the fault
		}
		if byItself > p.origin.At && !p.broken && !losing && !stuck.Is[stuck.UrgentJobGoal](f.Goal) {
			tried = append(tried, waiting(g, byItself-p.origin.At, &alone))
		}
		mild[i] = conclude(f, needed(tried), untried)
		if losing && (i == 0 || byItself > p.origin.At) {
			first := 0
			if len(f.Cure) > 0 && f.Cure[0].Tried && slices.ContainsFunc(tried, func(t trial) bool { return t.Helps && !t.waits() && t.harm <= disturbed && t.lost <= t.before }) {
				first = 1 // a cure saves all of it
			}
			f.Cure = slices.Insert(f.Cure, first, why.Save(p.origin.Rec, p.origin.At, alone.Doomed, alone.Lost-alone.Before, alone.Stops))
		}
	}
	p.rootsFirst(mild)
	p.dropRepeats()
	return p.findings
}

// rootsFirst puts the cure of what a finding waits for before its own ones, if these do harm and that one was tried and does none. mild marks which findings have such a
// cure.
func (p *proof) rootsFirst(mild []bool) {
	for i := range p.findings {
		f := &p.findings[i]
		at := slices.IndexFunc(f.Cure, func(c why.Cure) bool {
			for j := range p.findings {
				if mild[j] && c.Awaits(&p.findings[j]) {
					return true
				}
			}
			return false
		})
		if at > 0 && !mild[i] {
			root := f.Cure[at]
			f.Cure = slices.Insert(slices.Delete(f.Cure, at, at+1), 0, root)
		}
	}
}

// dropRepeats leaves out the untried cures that a finding has taken over from one to which it refers anyway. Without a trial they say nothing
// new. The first command tells, since the rest may name another pod that is stuck in the same way.
func (p *proof) dropRepeats() {
	for i := range p.findings {
		f := &p.findings[i]
		var told []string
		for j := range p.findings[:i] {
			root := &p.findings[j]
			for _, c := range root.Cure {
				if c.Untried && c.Typed() && slices.ContainsFunc(f.Cure, func(own why.Cure) bool { return own.Awaits(root) }) {
					told = append(told, c.Commands()[0])
				}
			}
		}
		f.Cure = slices.DeleteFunc(f.Cure, func(c why.Cure) bool { return c.Untried && c.Typed() && slices.Contains(told, c.Commands()[0]) })
	}
}

// beganAnew reports whether a pod's containers were started again in a course.
func (s *origin) beganAnew(c *course, name string) bool {
	last := c.rec.Frames[len(c.rec.Frames)-1].Store
	for was := range store.All[*corev1.Pod](s.View) {
		if now, there := store.Get[*corev1.Pod](last, was.Namespace, was.Name); there && snapshot.NameOf(was) == name {
			return now.UID != was.UID || restarts(now) > restarts(was)
		}
	}
	return false
}

// conclude leaves the cures that help, the least harmful first. What nobody could try here stays if none of these is harmless, and stands before
// those that do harm, unless it is feared to do as much. It reports whether one that was tried does no harm.
func conclude(f *why.Finding, tried []trial, untried []why.Cure) (mild bool) {
	waits := slices.ContainsFunc(tried, func(t trial) bool { return t.waits() })
	slices.SortStableFunc(tried, func(a, b trial) int {
		if f.Breaks() && a.lost != b.lost { // the sooner it ends, the more is kept
			return cmp.Compare(a.lost, b.lost)
		}
		return cmp.Or(cmp.Compare(a.harm, b.harm), compare(waits && feared(&a.cure) > noHarm, waits && feared(&b.cure) > noHarm))
	})
	type choice struct {
		harm harm
		cure why.Cure
	}
	var choices []choice
	f.Cure = nil
	untried = slices.DeleteFunc(untried, func(c why.Cure) bool {
		if c.First {
			f.Cure = append(f.Cure, c)
		}
		return c.First
	})
	for _, t := range tried {
		f.Tried = append(f.Tried, t.Trial)
		switch {
		case t.Helps && t.assumed: // it comes after what removes the cause, even if that cannot be tried
			choices = append(choices, choice{max(t.harm, unsafe), t.proved()})
		case t.Helps:
			choices = append(choices, choice{t.harm, t.proved()})
		}
	}
	harmless := slices.ContainsFunc(choices, func(c choice) bool { return c.harm <= disturbed })
	warned := len(choices) > 0 && !slices.ContainsFunc(choices, func(c choice) bool { return !c.cure.Loses })
	for _, c := range untried {
		switch {
		case warned && c.Runbook != nil && feared(&c) == noHarm: // what is lost already makes a trial look harmless, and this may bring it back
			f.Cure = append(f.Cure, c)
		case !harmless || c.Stays:
			choices = append(choices, choice{max(fewerPods, feared(&c)), c})
		}
	}
	if f.Breaks() {
		for i := range choices {
			choices[i].harm = noHarm // nothing is worse than to leave it so
		}
	}
	slices.SortStableFunc(choices, func(a, b choice) int { return cmp.Compare(a.harm, b.harm) })
	safe := slices.ContainsFunc(choices, func(c choice) bool { return c.cure.Tried && c.harm < dataLost })
	for _, c := range choices {
		if c.harm == dataLost && c.cure.Tried && safe {
			f.Losing = append(f.Losing, c.cure)
			continue
		}
		f.Cure = append(f.Cure, c.cure)
	}
	return harmless
}

// waiting is the cure of what ends by itself. It asks nothing of anybody, and so it stands before what does harm if somebody is mistaken.
func waiting(g *goal, takes time.Duration, alone *Result) trial {
	c, outcome := why.Wait(), g.reached()+" "+words.Length(takes)+" later on its own"
	t := trial{Trial: why.Trial{Cure: c.String(), Helps: true, Outcome: outcome, Costs: []string{}}, cure: c, lost: alone.Lost, before: alone.Before}
	if g.ready {
		t.untimed = g.name + " is Ready again on its own"
	}
	if alone.Felt.Downtime > noticed {
		t.Costs, t.costs, t.harm = []string{silent(alone)}, []why.Cost{{Words: silent(alone)}}, disturbed
	}
	return t
}

// of says which cure was tried.
func (t *trial) of(c why.Cure) {
	if t.cure, t.Cure = c, c.String(); !c.Typed() {
		t.Manual = c.What()
	}
}

func (t *trial) waits() bool { return t.cure.Waits() }

// compare puts what is not so before what is.
func compare(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	}
	return 1
}

// feared is the harm that a cure may do though none was seen when it was tried, or that nobody has tried it: it deletes data, or relies on a
// machine to be off.
func feared(c *why.Cure) (worst harm) {
	if c.Loses {
		return dataLost
	}
	for _, do := range c.Do {
		switch do := do.(type) {
		case scenarios.Kill:
			worst = max(worst, unsafe)
		case scenarios.Kubectl:
			worst = max(worst, fearedOf(do.Do))
		}
	}
	return worst
}

// Risky reports whether a command deletes data, or relies on a machine to be off.
func Risky(do scenarios.Action) bool {
	command, is := do.(scenarios.Kubectl)
	return is && fearedOf(command.Do) >= unsafe
}

func fearedOf(command cmdline.Command) harm {
	switch do := command.(type) {
	case cmdline.Delete:
		about := func(kinds ...string) bool {
			return slices.ContainsFunc(do.Names, func(n cmdline.Name) bool { return slices.Contains(kinds, n.Kind) })
		}
		switch {
		case about("PersistentVolumeClaim", "PersistentVolume"):
			return dataLost
		case do.Force, about("Node"):
			return unsafe
		}
	case cmdline.Taint:
		if slices.ContainsFunc(do.Add, func(t cmdline.TaintSpec) bool { return t.Key == corev1.TaintNodeOutOfService }) {
			return unsafe
		}
	}
	return noHarm
}

// proved is a cure that helps, with its outcome.
func (t *trial) proved() why.Cure {
	c := t.cure
	c.Tried, c.Proof = true, why.Proof{Outcome: t.Outcome, Untimed: t.untimed, Costs: t.costs, Grave: t.harm == dataLost}
	switch {
	case t.harm >= unsafe: // the costs say what
	case t.lost > 0 && t.lost <= t.before:
		c.Proof.Loss = why.NothingMoreLost
	case t.lost > 0:
		c.Proof.Loss, c.Proof.Lost = why.SomeLost, t.lost
	default:
		c.Proof.Loss = why.NothingLost
	}
	return c
}
