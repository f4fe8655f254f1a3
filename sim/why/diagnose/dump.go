package diagnose

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/whatif/workloads"
	"statefulsim/sim/why"
)

// From returns the scenario in which to look at a real cluster. Only the databases that lack a Ready pod run their protocols.
func From(d *lang.Dump) *scenarios.Scenario {
	s := scenarios.From(d, why.DumpLasts)
	databases, _ := workloads.Of(d).Databases(workloads.Options{}) // only options can be wrong
	workloads.Assign(s, databases, func(db *workloads.Database) bool {
		return slices.ContainsFunc(db.Members, func(m workloads.Member) bool { return len(record.Only(m.Pods, snapshot.Settled)) < m.Replicas })
	})
	return s
}

// LookAtDump is Look for a run of From. The answer gives instants as dates.
func LookAtDump(run *sim.Recording, name []string) (a Answer, err error) {
	rec, d := *run, run.Scenario.From
	rec.Clock = record.Dated(d.Taken)
	a = Answer{At: why.DumpSeen, Fine: "nothing is stuck", rec: &rec, name: name, dump: true,
		finder:  why.Finder{Bugs: new(defect.List)},
		Earlier: fmt.Sprintf("%s as of %s UTC:", d.Name, d.Taken.UTC().Format(time.DateTime))}
	if len(name) == 0 {
		a.Findings, a.silent = a.finder.InDump(&rec), silentNodes(d)
	} else if a.Findings, a.Fine, err = a.stuckAt(&rec, a.At, name); err != nil {
		return a, err
	}
	if a.doubts = why.NotSimulated(&rec, a.At, cmp.Or(name...)).Caveats(); len(a.doubts) > 0 {
		a.Fine = a.doubts.Qualify(a.Fine) + "; not simulated: " + a.doubts.Summary()
	}
	// The statuses show what is stuck, wherever the volumes are.
	for _, doubt := range inventory.OfDump(d, inventory.Question{Evicts: true}).Doubts() {
		a.Fine += "; but sim cannot tell for sure: " + doubt.What
	}
	return a, nil
}

// notesOnDump returns what an answer about a real cluster rests on.
func (a *Answer) notesOnDump() []string {
	var about *why.About
	if len(a.name) > 0 {
		about, _ = why.Named(a.rec, a.At, a.name[0]) // LookAtDump has found it
	}
	notes := slices.Concat(why.Unmanaged(a.rec, about), why.NeverAllow(a.rec, a.Findings, about), why.Assumed(a.rec, a.Findings))
	if agreement := a.rec.Agreement; agreement != nil {
		notes = append(notes, why.Outsiders(a.rec, a.Findings).Strings()...)
		notes = append(notes, "the copy "+agreement.String())
	}
	return notes
}
