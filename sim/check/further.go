package check

import (
	"slices"

	"statefulsim/sim/check/rules"
)

// stage is how far a card has got.
type stage int

const (
	running  stage = iota // the drills
	trying                // advice, each in the drills that it concerns
	doubting              // what made a difference, with other seeds and in further drills
	curing                // what is stuck, and who is told
	finished
)

// Further are the numbers of the tasks that follow from what is known, once those before are done; none at the end. Results are those of all runs.
func (b *Suite) Further(results []Result) (tasks []int) {
	for tasks == nil && b.stage < finished {
		if b.stage != doubting {
			b.stage++
		}
		switch b.stage {
		case trying:
			tasks = b.telling(results)
		case doubting:
			if tasks = b.doubts(results); tasks == nil {
				b.stage++
				tasks = append(b.watches(results), b.cures(results)...)
			}
		}
	}
	return tasks
}

// telling are the numbers of the trials of each piece of advice in the drills that it concerns, unless nobody could tell what it is worth there.
func (b *Suite) telling(results []Result) (tasks []int) {
	all := append([]Result{b.baseline}, results...)
	for i := range b.tips {
		for _, d := range b.concerned(i) {
			if !b.untold(i, d, all) {
				tasks = append(tasks, b.missing(i, d, 0)...)
			}
		}
	}
	return tasks
}

// untold reports whether what a drill comes to is not simulated, so advice can change nothing there. Results are those of all runs, after that of the start.
func (b *Suite) untold(tip, drill int, results []Result) bool {
	if drill == 0 {
		return false
	}
	t := &b.tips[tip]
	is := worstFor(t, drills[drill-1].ID, b.resultsIn(b.worldOf(t.Set), results))
	return is != nil && is.Verdict == NotSimulated
}

// doubts are the numbers of the trials that those before call for, until there are none: what makes a difference is tried with other seeds, and advice that
// helps in each drill that was not survived, whatever the advice is about, so a card counts all that it rescues.
func (b *Suite) doubts(results []Result) (tasks []int) {
	all := append([]Result{b.baseline}, results...)
	for i := range b.tips {
		tasks = append(tasks, b.doubted(i, all)...)
		if !b.prove(i, all).helps {
			continue
		}
		for d := range drills {
			if lost := worstFor(&b.tips[i], drills[d].ID, all); lost != nil && !lost.Survived() && !(lost.Parts != nil && lost.Accepted != "") && !slices.Contains(b.concerned(i), d+1) && !b.untold(i, d+1, all) {
				tasks = append(tasks, b.missing(i, d+1, 0)...)
			}
		}
	}
	return tasks
}

// tried are the drills that show what a tip is worth: those that it concerns, and those in which it was tried because it helps.
func (b *Suite) tried(tip int) (which []int) {
	which = b.concerned(tip)
	for d := range drills {
		if _, is := b.trials[b.number(trial{tip: tip, drill: d + 1})]; is && !slices.Contains(which, d+1) {
			which = append(which, d+1)
		}
	}
	return which
}

// untried are the drills that a tip may change, and that were not run: only some were wanted.
func (b *Suite) untried(tip int) (ids []string) {
	r := b.tips[tip].Rule
	for i := range drills {
		id := drills[i].ID
		if id != r.Drill && !slices.Contains(r.Beside, id) || slices.ContainsFunc(b.runs, func(r run) bool { return r.drill.ID == id }) ||
			slices.ContainsFunc(b.notRun, func(n NotRun) bool { return n.Drill == id }) {
			continue
		}
		ids = append(ids, id)
	}
	return ids
}

// everywhere reports whether a tip is tried in all runs of a drill. What may only change beside it is told by one run.
func everywhere(t *rules.Tip, drill string) bool {
	return !slices.Contains(slices.Concat(t.Rule.Beside, t.Shows), drill)
}
