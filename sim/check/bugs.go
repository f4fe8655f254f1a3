package check

import (
	"slices"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/trace"
)

// item names a task in a list of bugs.
func (b *Suite) item(task int) string {
	switch {
	case task < len(b.runs):
		return b.runs[task].item()
	case task >= b.firstWatch():
		return "alerts in " + b.watch.runs[task-b.firstWatch()].item()
	case task == b.firstCure():
		return "fixes after the start"
	case task > b.firstCure():
		return "fixes after " + b.runs[task-b.firstCure()-1].item()
	}
	t := b.trialOf(task)
	if t.tip < len(b.tips) {
		return "trial of " + b.tips[t.tip].Rule.Item(b.tips[t.tip].Set)
	}
	change, set := b.variation(t.tip).Change, b.variedSet(t.tip)
	if t.before {
		change = "another seed"
	}
	return "trial of " + change + " for " + trace.Name(set.Namespace, set.Name)
}

func (r *run) item() string { return joined(" ", "drill", r.drill.ID, r.target) }

// Fail is Take for a task that a bug has ended. A drill then has no verdict, a change is not called a fix, fixes stay
// untried, and alerts are not judged.
func (b *Suite) Fail(results []Result, task int, bug defect.Bug) {
	bug.Item = b.item(task)
	b.base.Bugs.Add(bug)
	switch {
	case task < len(b.runs):
		r, reason := &b.runs[task], cause("a bug in sim ended this run", "")
		result := Result{Drill: r.drill.ID, Target: r.target, Set: r.set, Bug: bug.Message}
		results[task] = result.concluded(notKnown(serviceTopic, reason), notKnown(dataTopic, reason))
	case task < b.firstCure():
		b.trials[task] = nil
		if t := b.trialOf(task); !t.before && !slices.Contains(b.unproven, t.tip) {
			b.unproven = append(b.unproven, t.tip)
		}
	}
}

// AddBugs adds those of workloads that were left out of the manifests.
func (b *Suite) AddBugs(bugs defect.List) { b.base.Bugs.Add(bugs...) }

// Bugs returns those of the rules and of the tasks so far.
func (b *Suite) Bugs() defect.List { return b.base.bugs() }

// Bugs returns those of the rules so far.
func (r *Reading) Bugs() defect.List { return r.base.bugs() }

func (b *baseScenario) bugs() defect.List {
	if b.Bugs == nil { // there are no manifests
		return nil
	}
	return *b.Bugs
}

// AddBug adds a bug in work that followed the drills. The card then does not pass.
func (c *Card) AddBug(bug defect.Bug) {
	c.Bugs.Add(bug)
	c.judge()
}
