package cure

import (
	"cmp"
	"context"
	"slices"
	"time"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim/trace"
	"statefulsim/sim/why"
)

// mostFirst is how many of the cures that do not help alone are tried with another one.
const mostFirst = 2

// both looks for two cures where none helps alone, since there are two troubles: what a first cure leaves behind is explained, and the cure of that is tried
// with the first one. It returns nil if that does not help, or if there is no work left for it, of which spend takes.
func (p *proof) both(ctx context.Context, finding int, singles []trial, alone *Result, spend func(events int) bool) *trial {
	f, goals, tried := &p.findings[finding], p.goals[finding:finding+1], 0
	try := func(do []fork.Command) *course {
		if !spend(p.origin.before) || ctx.Err() != nil {
			return nil
		}
		c := p.origin.goOn(ctx, do, mostOfOne, goals)
		if c == nil || c.refused != "" || !spend(c.rec.Total()-p.origin.before) {
			return nil
		}
		return c
	}
	firsts := slices.DeleteFunc(slices.Clone(f.Cure), func(c why.Cure) bool {
		return len(c.Do) == 0 || slices.ContainsFunc(singles, func(t trial) bool { return t.Helps && t.Cure == c.String() })
	})
	slices.SortStableFunc(firsts, func(a, b why.Cure) int { return cmp.Compare(feared(&a), feared(&b)) })
	for _, first := range firsts {
		if tried == mostFirst {
			break
		}
		c := try(Commands(&first))
		if c == nil {
			continue
		}
		tried++
		c.rec.Clock = f.Clock
		for _, second := range p.sequels(f, c) {
			pair := first.With(second.Cure)
			if !pair.Typed() {
				pair.Note = second.Note
			}
			cures, pause := []why.Cure{second.Cure, pair}, []fork.Command(nil) // the first one may not be needed
			if second.after > 0 {
				wait := why.Cure{Do: []scenarios.Action{scenarios.People{Need: second.after}}}
				pair.Do = slices.Concat(first.Do, wait.Do, second.Do)
				cures, pause = []why.Cure{pair}, Commands(&wait)
			}
			for _, cure := range cures {
				do := Commands(&second.Cure)
				if cure.Includes(&first) {
					do = slices.Concat(Commands(&first), pause, do)
				}
				if c := try(do); c != nil {
					r := p.origin.measure(c, &goals[0])
					if t := judge(&r, alone, never); t.Helps && (t.harm < dataLost || !slices.ContainsFunc(singles, helps)) {
						t.of(cure)
						return &t
					}
				}
			}
		}
	}
	return nil
}

func helps(t trial) bool { return t.Helps }

// needsPair reports whether the single fixes leave the reader without a way out that keeps the data.
func needsPair(tried []trial, untried []why.Cure) bool {
	return len(tried) > 0 &&
		!slices.ContainsFunc(tried, func(t trial) bool { return t.Helps && t.harm < dataLost }) &&
		!slices.ContainsFunc(untried, func(c why.Cure) bool { return feared(&c) < dataLost })
}

// sequel is a fix for what another one leaves behind.
type sequel struct {
	why.Cure
	after time.Duration // how long after the first fix it can be done
}

// sequels returns the fixes to try after a course that has not ended a finding: that of its object if another rule holds it up now, and
// the remedy of members that have come back and wait for a person, as sealed ones do.
func (p *proof) sequels(f *why.Finding, c *course) (all []sequel) {
	var remedy sequel
	for _, left := range why.At(c.rec, c.rec.Virtual, f.Object) {
		known := slices.ContainsFunc(p.findings, func(was why.Finding) bool { return was.Object == left.Object && was.Rule == left.Rule })
		if known || len(left.Cure) == 0 {
			continue
		}
		if left.Object == f.Object && len(left.Cure[0].Do) > 0 {
			all = append(all, sequel{Cure: left.Cure[0]})
		}
		for _, next := range left.Cure {
			if next.Runbook != nil && feared(&next) == noHarm && len(next.Do) > len(remedy.Do) { // it covers more members
				remedy.Cure = next
			}
		}
	}
	if remedy.Runbook == nil {
		return all
	}
	remedy.after = p.origin.untilStarted(c) + steady
	return append(all, remedy)
}

// untilStarted returns how long it takes in a course until the last member that comes back has first been heard of.
func (s *origin) untilStarted(c *course) (takes time.Duration) {
	seen := map[string]bool{}
	for i := range c.rec.Events {
		if e := &c.rec.Events[i]; e.At > s.At && e.Kind == trace.KindPeer && !seen[e.Name] {
			seen[e.Name], takes = true, e.At-s.At
		}
	}
	return takes.Round(time.Second)
}

// needed leaves out the trials of two cures of which one helps alone, and does no more harm.
func needed(tried []trial) []trial {
	return slices.DeleteFunc(slices.Clone(tried), func(both trial) bool {
		return slices.ContainsFunc(tried, func(part trial) bool { return part.Helps && part.harm <= both.harm && both.cure.Includes(&part.cure) })
	})
}
