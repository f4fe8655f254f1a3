package cure

import (
	"context"
	"slices"
	"time"

	"statefulsim/sim"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/fix/try"
	"statefulsim/sim/record"
	"statefulsim/sim/why"
	"statefulsim/sim/why/internal/stuck"
)

// The bounds of the search for a sequence.
const (
	mostFirst   = 2                // fixes with which it may begin
	mostNext    = 2                // fixes that are tried at each later place
	mostFixes   = 4                // in one sequence
	mostRuns    = 8                // for one finding
	shortestGap = 30 * time.Second // between two fixes, if they need a pause
)

// trySequences continues fixes that have not helped alone, the harmless first. It diagnoses what is still stuck after
// one, appends a fix for that which keeps the data, and repeats this until the goal is reached.
func (s *search) trySequences(ctx context.Context, singles []trial) {
	firsts := record.Only(singles, func(t trial) bool {
		movesProblem := !t.Helps && !t.Refused && !t.vain
		return t.vain || movesProblem && t.risk < fix.Destroys // no data is given up only to get another problem
	})
	try.HarmlessFirst(firsts, func(t trial) fix.Risk { return max(t.risk, feared(&t.cure)) })
	bug := s.origin.guard("trial of a sequence of fixes for "+s.finding.Object, func() {
		for _, first := range firsts[:min(len(firsts), mostFirst)] {
			// The run is repeated, since a worker may have made it.
			_, c := s.runSequence(ctx, first.cure)
			if c != nil && s.extend(ctx, first.cure, 1, s.diagnose(s.origin.Rec, s.origin.At), c) {
				return
			}
		}
	})
	if bug != nil {
		s.finding.Bugs.Add(*bug)
	}
}

// extend appends fixes to a sequence of some length, whose run was c. before is what was stuck without its last fix.
// It reports whether it has added a sequence that helps to the trials.
func (s *search) extend(ctx context.Context, sequence why.Cure, length int, before []why.Finding, c *course) bool {
	left := s.diagnose(c.rec, c.rec.Virtual)
	for _, next := range s.nextFixes(&sequence, before, left) {
		var longer why.Cure
		var run *course
		for _, longer = range s.joined(sequence, next, c) {
			var t trial
			t, run = s.runSequence(ctx, longer)
			if t.Helps && (t.risk < fix.Destroys || s.destructive(sequence)) {
				s.tried = append(s.tried, s.shortest(ctx, t, next))
				s.bySequence = true
				return true
			}
		}
		if run != nil && length+1 < mostFixes && s.extend(ctx, longer, length+1, left, run) {
			return true
		}
	}
	return false
}

// shortest returns the trial of the last fix alone, if the earlier ones have only brought its problem to light.
func (s *search) shortest(ctx context.Context, whole trial, last why.Cure) trial {
	if whole.cure.Pauses() > 0 || stuck.Among(s.finding.Cure, last) {
		return whole
	}
	if t, _ := s.runSequence(ctx, last); t.Helps && t.risk <= whole.risk {
		return t
	}
	return whole
}

// runSequence tries a sequence. The course is nil if the bounds forbid that, or if a command is refused.
func (s *search) runSequence(ctx context.Context, sequence why.Cure) (trial, *course) {
	if s.runs == mostRuns || !s.affords(ctx) {
		s.cutShort = true
		return trial{}, nil
	}
	r, c := s.origin.tryFix(ctx, sequence.Fix, s.goals[s.index])
	s.runs, s.left = s.runs+1, s.left-r.Events
	s.cutShort = s.cutShort || !r.Known
	if c == nil || r.Refused {
		return trial{}, nil
	}
	c.rec.Clock = s.finding.Clock
	return s.judged(sequence, len(s.finding.Cure), &r), c
}

func (s *search) diagnose(rec *sim.Recording, at time.Duration) []why.Finding {
	return why.At(rec, at, s.finding.Object)
}

// nextFixes returns what may follow a sequence: for each finding that its last fix has changed or uncovered, the most
// harmless fix. Unchanged findings are bystanders, or show that the last fix has achieved nothing.
func (s *search) nextFixes(sequence *why.Cure, before, left []why.Finding) (all []why.Cure) {
	changed := record.Only(left, func(f why.Finding) bool {
		return !slices.ContainsFunc(before, func(was why.Finding) bool { return sameProblem(&was, &f) })
	})
	slices.SortStableFunc(changed, func(a, b why.Finding) int {
		return compare(!a.About(s.finding.Object), !b.About(s.finding.Object))
	})
	mayFollow := func(c why.Cure) bool {
		repeats := c.String() == sequence.String() || sequence.Includes(&c)
		return c.Triable() && !s.destructive(c) && !repeats && sequence.Runbook.Joins(c.Runbook)
	}
	for _, f := range changed {
		fixes := record.Only(f.Cure, mayFollow)
		if len(fixes) == 0 {
			continue
		}
		try.HarmlessFirst(fixes, why.Cure.Risk)
		if next := widest(fixes[0], fixes); !stuck.Among(all, next) {
			all = append(all, next)
		}
	}
	return all[:min(len(all), mostNext)]
}

func sameProblem(a, b *why.Finding) bool {
	return a.Object == b.Object && a.Rule == b.Rule && a.Unscheduled.Message == b.Unscheduled.Message
}

// widest returns the fix that applies the runbook of c to the most members. One member alone may have no quorum.
func widest(c why.Cure, fixes []why.Cure) why.Cure {
	for _, other := range fixes {
		sameRunbook := c.Runbook != nil && other.Runbook != nil && c.Runbook.ID == other.Runbook.ID
		if sameRunbook && len(other.Actions()) > len(c.Actions()) {
			c = other
		}
	}
	return c
}

// joined returns the ways to append a fix to a sequence whose run was c. Commands are first tried without a pause,
// since the reader can then paste them as one line. Ending a fault never needs a pause.
func (s *search) joined(sequence, next why.Cure, c *course) (ways []why.Cure) {
	if next.Repairs() {
		return []why.Cure{sequence.With(next)}
	}
	if sequence.Typed() && next.Typed() {
		ways = append(ways, sequence.With(next))
	}
	sequence.Fix = sequence.Settling(s.untilOffered(next, c.rec, s.origin.At+sequence.Pauses()))
	return append(ways, sequence.With(next))
}

// untilOffered returns about how long after an instant of a run sim why begins to offer a fix.
func (s *search) untilOffered(next why.Cure, rec *sim.Recording, since time.Duration) time.Duration {
	offers := func(f why.Finding) bool { return stuck.Among(f.Cure, next) }
	gap := shortestGap
	for since+gap < rec.Virtual && !slices.ContainsFunc(s.diagnose(rec, since+gap), offers) {
		gap *= 2
	}
	return gap
}
