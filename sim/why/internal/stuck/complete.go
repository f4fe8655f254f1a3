package stuck

import (
	"fmt"
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
)

// Complete returns a rule's draft as the finding about an object. It adds the chain of causes, the step that is to
// blame and the end of that step's fault, and makes the fixes ready to run. A rule calls it once for each finding.
func Complete(s *Snapshot, object string, f Finding) Finding {
	f.Object, f.Clock = object, s.Rec.Clock
	backdate(s, &f)
	f.Chain = chain(s, append(slices.Clone(f.From), f.Accused))
	inherit(s, &f)
	furnish(s, &f)
	if step := blame(s, &f); step != nil {
		when := fmt.Sprintf(" at %s (%s)", s.Instant(step.At), step.Detail)
		f.Because, f.Cause = snapshot.TheStep(step.Name)+when, step.Name+when
		if end := s.EndOf(step.Name); end > 0 && (f.Forever || end < f.Due) {
			f.UntilOf, f.Ending = "", FaultHealed
			f.Forever, f.Until = false, fmt.Sprintf("%s is healed%s", snapshot.TheStep(step.Name), s.When(" at ", end))
		}
	}
	return f
}

// furnish completes the cures of a finding with the files that they apply, and with the faults that they end.
func furnish(s *Snapshot, f *Finding) {
	f.Cure = slices.Clone(f.Cure)
	for i := range f.Cure {
		scaleByOperator(s, &f.Cure[i])
		keepData(s, f, &f.Cure[i])
		Address(s, f, &f.Cure[i])
	}
	f.Cure = distinct(f.Cure)
	slices.SortStableFunc(f.Cure, func(a, b Cure) int {
		switch {
		case a.Fallback == b.Fallback:
			return 0
		case a.Fallback:
			return 1
		}
		return -1
	})
	for i := range f.Cure {
		c := &f.Cure[i]
		throughOperator(s, c)
		if c.Heals {
			c.Simulate(healing(s, f)...)
		}
		c.Fix = c.Map(func(step *fix.Step) {
			spellTargets(s, step)
			if step.Files == nil {
				step.Files = f.Files
			}
		})
	}
}

// healing ends the faults that last and are part of what led to a finding.
func healing(s *Snapshot, f *Finding) (all []lang.Action) {
	known := map[string]bool{}
	for _, step := range f.Chain {
		e := s.Event(step.Seq)
		if e.Kind == trace.KindStep && e.Verb == trace.VerbBegin && s.StillLasts(e.Name) && !known[e.Name] {
			known[e.Name] = true
			all = append(all, lang.Heal{Step: e.Name})
		}
	}
	return all
}
