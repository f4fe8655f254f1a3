package cure

import (
	"cmp"
	"context"
	"slices"
	"time"

	"statefulsim/controller/store"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/trace"
	"statefulsim/sim/why"
	"statefulsim/sim/why/internal/stuck"
)

// work is what the searches for all findings of a proof share.
type work struct {
	*proof
	results map[int]Result // of the attempts that workers have made
	left    int            // events
	hurried bool           // see ProveOne
	alone   Result         // without any fix
}

// affords pays for repeating the run up to the instant, and reports whether a trial may begin.
func (w *work) affords(ctx context.Context) bool {
	w.left -= w.origin.before
	return w.left > 0 && ctx.Err() == nil
}

// result returns the result of an attempt, which it makes unless a worker has.
func (w *work) result(ctx context.Context, number int) Result {
	if !w.affords(ctx) {
		return Result{}
	}
	r, made := w.results[number]
	if !made {
		r = w.attempt(ctx, number)
	}
	if r.Bug != nil {
		w.findings[w.attempts[number].finding].Bugs.Add(*defect.In(w.item(number), r.Bug))
	}
	w.left -= r.Events
	return r
}

// search tries the fixes of one finding.
type search struct {
	*work
	index    int
	finding  *why.Finding
	byItself time.Duration // when the goal is reached without a fix, or never

	tried   []trial
	untried []why.Cure
	runs    int // of sequences

	cutShort   bool // a sequence was left without a result
	bySequence bool // one helps. The reader may be unable to take its first step, so the last resorts stay listed
}

func (w *work) searchFor(finding int) *search {
	s := &search{work: w, index: finding, finding: &w.findings[finding], byItself: never}
	if w.alone.Known {
		s.byItself = w.alone.Reached[finding]
	}
	return s
}

// correctOutlook replaces what the rule has expected by what happens without a fix.
func (s *search) correctOutlook() {
	f := s.finding
	startsOver := s.alone.Known && s.byItself == never && s.alone.Anew[s.index]
	switch {
	case s.byItself > s.origin.At && f.Forever:
		f.Forever, f.Until = false, "this resolves on its own at "+f.Clock.At(s.byItself.Round(time.Second))
	case f.Hoped && startsOver:
		f.Forever, f.Until = true, ""
	}
}

// destructive reports whether a fix may give up data. Deleting a PVC that has nothing to lose does not.
func (s *search) destructive(c why.Cure) bool {
	vacant := slices.ContainsFunc(s.finding.Vacant, func(claim string) bool {
		_, name := trace.SplitName(claim)
		return c.Shell().Deletes(store.PersistentVolumeClaim, name)
	})
	comment := c.Comment()
	return c.Loses || c.Risk() == fix.Destroys && !vacant && !comment.Has(stuck.VacantClaims)
}

// tryAll tries the fixes that keep the data, alone and in sequences, and only then the destructive ones.
func (s *search) tryAll(ctx context.Context) {
	for _, destroys := range []bool{false, true} {
		earlier := len(s.tried)
		for line, c := range s.finding.Cure {
			if s.destructive(c) == destroys {
				s.trySingle(ctx, line)
			}
		}
		if s.needsSequence(destroys) {
			s.trySequences(ctx, s.tried[earlier:])
		}
	}
	slices.SortStableFunc(s.tried, func(a, b trial) int { return cmp.Compare(a.line, b.line) })
}

// helped reports whether a fix has helped with at most this risk.
func (s *search) helped(most fix.Risk) bool {
	return slices.ContainsFunc(s.tried, func(t trial) bool { return t.Helps && t.risk <= most })
}

func (s *search) trySingle(ctx context.Context, line int) {
	c := s.finding.Cure[line]
	isIt := func(a attempt) bool { return a.finding == s.index && a.line == line }
	number := slices.IndexFunc(s.attempts[1:], isIt) + 1 // 0 if it cannot be tried
	needless := s.hurried && s.helped(fix.Harmless) || number > 0 && c.Fallback && s.helped(fix.Disturbs)
	switch {
	case needless && !s.bySequence:
		return
	case number == 0:
		s.untried = append(s.untried, c)
		return
	}
	var r Result
	if s.alone.Known {
		r = s.result(ctx, number)
	}
	if r.Known {
		s.tried = append(s.tried, s.judged(c, line, &r))
		return
	}
	c.Untried = true
	if ctx.Err() == nil {
		c.Note = stuck.Clauses("sim stopped before a trial had a result", c.Note)
	}
	s.untried = append(s.untried, c)
}

func (s *search) judged(c why.Cure, line int, r *Result) trial {
	t := judge(r, &s.alone, s.byItself)
	t.of(c)
	t.line = line
	return t
}

// needsSequence reports whether the single fixes leave the reader with no way out, or with one that may destroy data.
func (s *search) needsSequence(destroys bool) bool {
	if s.byItself != never || s.helped(fix.Unsafe) {
		return false
	}
	if !destroys && (s.helped(fix.Destroys) || slices.ContainsFunc(s.finding.Cure, s.destructive)) {
		return true
	}
	hasAdvice := slices.ContainsFunc(s.untried, func(c why.Cure) bool { return !s.destructive(c) })
	return !s.hurried && (!hasAdvice || s.damageLasts()) && !s.helped(fix.Destroys)
}

// damageLasts reports whether ending the fault has not been enough.
func (s *search) damageLasts() bool {
	return slices.ContainsFunc(s.tried, func(t trial) bool { return t.vain && t.cure.Repairs() })
}

// report enters the results in the finding, and reports whether a fix that was tried does no harm.
func (s *search) report() (mild bool) {
	f, alone, now := s.finding, &s.alone, s.origin.At
	if f.Ending == stuck.FaultHealed && s.damageLasts() {
		f.Ending, f.Forever, f.Until = stuck.OtherEnding, true, ""
	}
	if s.bySequence {
		for i := range s.untried {
			s.untried[i].Stays = true
		}
	}
	losing := alone.Lost > alone.Before || len(alone.Doomed) > 0
	mayWait := !s.broken && !losing && !stuck.Is[stuck.UrgentJobGoal](f.Goal)
	if s.byItself > now && mayWait {
		s.tried = append(s.tried, waiting(&s.goals[s.index], s.byItself-now, alone))
	}
	mild = conclude(f, needed(s.tried), s.untried)
	for i, c := range f.Cure {
		if s.cutShort && !s.helped(fix.Unsafe) && s.destructive(c) {
			f.Cure[i].Note = stuck.Clauses(c.Note, "sim stopped its search early, so a safer fix may exist")
		}
	}
	if losing && (s.index == 0 || s.byItself > now) {
		savesAll := func(t trial) bool { return t.Helps && t.risk <= fix.Disturbs && t.lost <= t.before }
		at := 0
		if len(f.Cure) > 0 && f.Cure[0].Tried && slices.ContainsFunc(s.tried, savesAll) {
			at = 1
		}
		save := why.Save(s.origin.Rec, now, alone.Doomed, alone.Lost-alone.Before, alone.Stops)
		f.Cure = slices.Insert(f.Cure, at, save)
	}
	return mild
}

// needed leaves out the sequences of which one part helps alone, and does no more harm.
func needed(tried []trial) []trial {
	return slices.DeleteFunc(slices.Clone(tried), func(whole trial) bool {
		return slices.ContainsFunc(tried, func(part trial) bool {
			return part.Helps && part.risk <= whole.risk && whole.cure.Includes(&part.cure)
		})
	})
}
