package check

import "slices"

// judging are the seeds with which advice is tried, whatever the drills are drawn from: their worst runs are compared, and no advice comes and goes with the
// seed.
var judging = []uint64{1, 2, 3}

// trial is a drill that is run to find out what a tip is worth.
type trial struct {
	tip, drill int  // 0 is the start, and the drills follow
	seed       int  // which one of those above
	before     bool // without the tip, to compare
}

// number is that of the task. The runs come before all trials.
func (b *Suite) number(t trial) int {
	world := 2 * t.seed
	if t.before {
		world++
	}
	return len(b.runs) + (world*len(b.tips)+t.tip)*(len(drills)+1) + t.drill
}

// trialOf is the trial with a number.
func (b *Suite) trialOf(task int) trial {
	task -= len(b.runs)
	tip, world := task/(len(drills)+1), 0
	tip, world = tip%len(b.tips), tip/len(b.tips)
	return trial{tip: tip, drill: task % (len(drills) + 1), seed: world / 2, before: world%2 == 1}
}

// missing are the numbers of the trials that still have to be made so that a drill can be compared by one of the seeds.
func (b *Suite) missing(tip, drill, seed int) (tasks []int) {
	for _, before := range []bool{false, true} {
		task := b.number(trial{tip, drill, seed, before})
		if _, is := b.trials[task]; !is && (!before || judging[seed] != b.seed) { // the runs themselves show how it is before
			tasks = append(tasks, task)
		}
	}
	return tasks
}

// pair are the worst runs of a drill without a tip and with it.
type pair struct{ before, after *Result }

// compared are the pairs of all seeds with which a drill was made both times. results are those of all runs.
func (b *Suite) compared(tip, drill int, results []Result) (all []pair) {
	id := starting.ID
	if drill > 0 {
		id = drills[drill-1].ID
	}
	t := &b.tips[tip]
	for seed := range judging {
		before := b.resultsIn(b.worldOf(t.Set), results)
		if judging[seed] != b.seed {
			before = b.trials[b.number(trial{tip, drill, seed, true})]
		}
		is := pair{worstFor(t, id, before), worstFor(t, id, b.trials[b.number(trial{tip, drill, seed, false})])}
		if is.before != nil && is.after != nil && is.before.telling() && is.after.telling() { // else neither tells what the advice is worth
			all = append(all, is)
		}
	}
	return all
}

// doubted are the numbers of the trials that show whether a difference is chance: the worst run of all seeds counts.
func (b *Suite) doubted(tip int, results []Result) (tasks []int) {
	if t := &b.tips[tip]; t.Set.Divides() && (t.Rule.ID == "one-copy" || t.Rule.ID == "min-in-sync") { // a count of copies is no matter of chance
		return nil
	}
	for _, drill := range b.tried(tip) {
		if is := b.compared(tip, drill, results); len(is) > 0 && len(is) < len(judging) && worst(is).differ() != same {
			for seed := range judging {
				tasks = append(tasks, b.missing(tip, drill, seed)...)
			}
		}
	}
	slices.Sort(tasks) // by the seed, so each world starts once
	return tasks
}
