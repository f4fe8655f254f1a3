package workshop

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// Rehearse plays a lesson as a class would, with the seeds from 1, and returns what people would stumble over: an answer that never comes true, a
// pause that is not reached, a solution that fails, a wrong one that passes. progress is called before each run, and may be nil. If ctx ends, the
// error is that of ctx.
func Rehearse(ctx context.Context, s *scenarios.Scenario, seeds int, progress func(run, of int)) (scenarios.Problems, error) {
	r := &rehearsal{lesson: s, task: &s.Lesson.Task, seeds: seeds}
	parts := []func(context.Context, uint64) error{r.play, r.solve, r.leave}
	for i := range r.task.Wrong {
		parts = append(parts, func(ctx context.Context, seed uint64) error { return r.err(ctx, &r.task.Wrong[i], seed) })
	}
	for seed := range seeds {
		for i, part := range parts {
			if progress != nil {
				progress(seed*len(parts)+i+1, seeds*len(parts))
			}
			if err := part(ctx, uint64(seed+1)); err != nil {
				return nil, err
			}
		}
	}
	return r.problems(), nil
}

// rehearsal collects the flaws of a lesson.
type rehearsal struct {
	lesson *scenarios.Scenario
	task   *lang.Task
	seeds  int
	flaws  []*flaw
	stuck  bool   // a step of the last run never began
	right  string // the right answer in the last run
}

// flaw is something wrong that some seeds show.
type flaw struct {
	found
	seeds []uint64
}

// found is what one run shows.
type found struct {
	pos                scenarios.Pos
	what, detail, cure string // detail may differ from seed to seed; that of the first one is shown
}

func (r *rehearsal) add(seed uint64, new found) {
	at := slices.IndexFunc(r.flaws, func(f *flaw) bool { return f.pos == new.pos && f.what == new.what })
	if at < 0 {
		at = len(r.flaws)
		r.flaws = append(r.flaws, &flaw{found: new})
	}
	r.flaws[at].seeds = append(r.flaws[at].seeds, seed)
}

// problems returns the flaws in the order of the file. Each says how many seeds show it.
func (r *rehearsal) problems() (all scenarios.Problems) {
	slices.SortStableFunc(r.flaws, func(a, b *flaw) int { return cmp.Compare(a.pos.Line, b.pos.Line) })
	for _, f := range r.flaws {
		seeds := fmt.Sprintf("%d of %d seeds, the first is %d", len(f.seeds), r.seeds, f.seeds[0])
		switch len(f.seeds) {
		case r.seeds:
			seeds = "every seed"
		case 1:
			seeds = fmt.Sprintf("seed %d of %d", f.seeds[0], r.seeds)
		}
		what := f.what + " (" + seeds + ")"
		if f.detail != "" {
			what += ": " + f.detail
		}
		all = append(all, scenarios.Problem{Pos: f.pos, What: what, Cure: f.cure})
	}
	return all
}

// play watches the run, and reads the texts that show its figures.
func (r *rehearsal) play(ctx context.Context, seed uint64) error {
	s, err := Show(ctx, r.lesson, seed)
	if err = cmp.Or(ctx.Err(), err); err != nil {
		return err
	}
	for i, o := range s.Rec.Expectations {
		if !o.Passed {
			r.add(seed, found{r.lesson.Expect[i].Pos, "the run does not meet the expectation " + words.Quoted(o.Name), o.Message, "correct the expectation, or the world"})
		}
	}
	if r.stuck = r.steps(s, seed); r.stuck {
		return nil // everything else follows from that
	}
	r.pauses(s, seed)
	r.figures(s, seed)
	return r.answers(ctx, s, seed)
}

// steps reports the steps that never begin, and whether there are any.
func (r *rehearsal) steps(s *Showing, seed uint64) (stuck bool) {
	for i, step := range r.lesson.Steps {
		if s.Rec.Steps[i].Began || step.Optional || step.Phase != "" {
			continue
		}
		stuck = true
		detail := ""
		if step.When != nil {
			detail = step.When.String() + " does not become true early enough"
		}
		r.add(seed, found{step.Pos, "the step " + words.Quoted(step.Name) + " never begins", detail, r.watchIt()})
	}
	return stuck
}

// watchIt says how to find out what happens in the lesson.
func (r *rehearsal) watchIt() string {
	return "sim tui " + words.Printable(r.lesson.File) + " shows what happens"
}

// answers checks that the run answers the question.
func (r *rehearsal) answers(ctx context.Context, s *Showing, seed uint64) error {
	l := r.lesson.Lesson
	if l.Number != nil {
		if _, known := s.Number(); !known {
			r.add(seed, found{l.Pos, "the number to predict does not exist at the end of the run", "", "number: {is: client.NAME.lost} always has a value"})
		}
		return nil
	}
	right := s.Right()
	if len(right) == 1 {
		r.right = l.Answers[right[0]].Says.In("en")
		return nil
	}
	is := found{r.lesson.Notes[l.Answers[0].Note].Pos, "no answer comes true", "", "correct the conditions of the answers, so that exactly one holds; " + r.watchIt()}
	if len(right) == 0 {
		why, err := r.whyNone(ctx, seed)
		if err != nil {
			return err
		}
		is.detail = why
	} else {
		var says []string
		for _, a := range right {
			says = append(says, words.Quoted(l.Answers[a].Says.In("en")))
		}
		is.pos, is.what = r.lesson.Notes[l.Answers[right[1]].Note].Pos, "several answers come true"
		is.detail, is.cure = words.And(says), "make their conditions exclude each other"
	}
	r.add(seed, is)
	return nil
}

// whyNone returns the values because of which no answer comes true. Only expectations have them, so the run is made again with the answers as such.
func (r *rehearsal) whyNone(ctx context.Context, seed uint64) (string, error) {
	judged := *r.lesson
	judged.Expect = nil
	for _, a := range r.lesson.Lesson.Answers {
		e := r.lesson.Notes[a.Note].Expectation
		e.Name = words.Quoted(a.Says.In("en"))
		judged.Expect = append(judged.Expect, e)
	}
	v := &Verdict{}
	err := v.run(ctx, &judged, seed)
	for i, f := range v.Why {
		if len(f.Values) > 0 { // without the instant, which is the end of the run for nearly all answers
			v.Why[i].Why = f.Values.String()
		}
	}
	return reasons(v), cmp.Or(ctx.Err(), err)
}

// pauses checks that the run reaches each caption, in order.
func (r *rehearsal) pauses(s *Showing, seed uint64) {
	before, missed := -1, false
	for i, p := range r.lesson.Lesson.Pauses {
		noted, at := &s.Rec.Notes[p.Note], r.lesson.Notes[p.Note].Pos
		if !noted.Holds {
			if missed && r.lesson.Notes[p.Note].Follows {
				continue // it waits for the one above it
			}
			missed = true
			r.add(seed, found{at, "the run does not reach the pause " + words.Quoted(p.Says.In("en")), "",
				"a when must become true after the pause above it, and before the run ends (for: " + words.Length(r.lesson.For) + ")"})
			continue
		}
		if before >= 0 && noted.At < s.Rec.Notes[r.lesson.Lesson.Pauses[before].Note].At {
			r.add(seed, found{at, "the pause " + words.Quoted(p.Says.In("en")) + " comes before the one above it", "at " + words.Seconds(noted.At), "list the pauses in the order of time"})
		}
		before = i
	}
}

// figures checks that what the texts show exists.
func (r *rehearsal) figures(s *Showing, seed uint64) {
	for i := range s.Rec.Notes {
		for j, v := range r.lesson.Notes[i].Shows {
			if shown := s.Rec.Notes[i].Shown; s.Rec.Notes[i].Holds && (j >= len(shown) || shown[j] == nil) {
				r.add(seed, found{r.lesson.Notes[i].Pos, "a text shows {" + v.Text + "}, which does not exist then", "", "show something that exists at that instant, such as {client.NAME.lost}"})
			}
		}
	}
}

// solve checks that the solution solves the task, also while random faults strike, if the task wants that.
func (r *rehearsal) solve(ctx context.Context, seed uint64) error {
	v, err := CheckSeed(ctx, r.task.Solution, seed)
	if err == nil && v.Solved && len(r.task.Search) > 0 {
		err = v.search(ctx, r.task, r.task.Solution, seed)
	}
	if err = cmp.Or(ctx.Err(), err); err != nil {
		return err
	}
	if len(v.Why) > 0 && !r.stuck {
		r.add(seed, found{r.task.Pos, "the solution does not solve the task", reasons(v), "correct the solution, or what the task expects"})
	}
	return nil
}

func reasons(v *Verdict) string {
	var why []string
	for _, f := range v.Why {
		if f.Why != "" {
			f.What += ": " + f.Why
		}
		why = append(why, f.What)
	}
	return strings.Join(why, "; ")
}

// leave checks that the task is not solved from the beginning.
func (r *rehearsal) leave(ctx context.Context, seed uint64) error {
	shown := ""
	if r.right != "" {
		shown = "the right answer is " + words.Quoted(r.right)
	}
	return r.fails(ctx, r.task.Trap, seed, found{r.lesson.Lesson.Pos, "the task is solved without any change", shown, "expect something that does not hold in the lesson's own run"})
}

// err checks that a wrong solution is wrong.
func (r *rehearsal) err(ctx context.Context, a *lang.Attempt, seed uint64) error {
	return r.fails(ctx, a.Run, seed, found{a.Pos, "the wrong solution " + words.Quoted(a.Says.In("en")) + " solves the task", "", "expect more of the result, or remove it from the wrong solutions"})
}

func (r *rehearsal) fails(ctx context.Context, run *scenarios.Scenario, seed uint64, otherwise found) error {
	v, err := CheckSeed(ctx, run, seed)
	if err = cmp.Or(ctx.Err(), err); err != nil {
		return err
	}
	if v.Solved {
		r.add(seed, otherwise)
	}
	return nil
}
