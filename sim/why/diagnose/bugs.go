package diagnose

import (
	"io"
	"slices"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/why"
)

// Bugs returns those of the rules, and of the trials of fixes.
func (a *Answer) Bugs() defect.List {
	all := why.BugsOf(a.Findings)
	all.Add(a.ruleBugs()...)
	return all
}

// Isolate does further work on an answer of Look or LookAtDump, which lists a bug in it. It returns other errors.
func (a *Answer) Isolate(item string, work func() error) error {
	return a.finder.Bugs.Isolate(item, work)
}

func (a *Answer) ruleBugs() defect.List {
	if a.finder.Bugs == nil {
		return nil
	}
	return *a.finder.Bugs
}

// JSON writes the findings. A pod or rule with a bug gets an entry too, because an empty list means that nothing is stuck.
func (a *Answer) JSON(out io.Writer) error {
	entries := slices.Clone(a.Findings)
	for _, bug := range a.ruleBugs() {
		entries = append(entries, why.Finding{Object: bug.Item, State: "not diagnosed", Rule: defect.Title + ".",
			Bugs: defect.List{bug}})
	}
	return why.JSON(out, entries)
}
