package diagnose

import (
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
		if a.doubts = inventory.OfRun(&rec).Standing().OfPods(); len(a.doubts) > 0 {
			a.Fine = a.doubts.Qualify(a.Fine) + "; not simulated: " + a.doubts.Summary()
		}
		return a, nil
	}
	a.Findings, a.Fine, err = a.stuckAt(&rec, a.At, name)
	return a, err
}

// notesOnDump returns what an answer about a real cluster rests on.
func (a *Answer) notesOnDump() []string {
	var about *why.About
	if len(a.name) > 0 {
		about, _ = why.Named(a.rec, a.At, a.name[0]) // LookAtDump has found it
	}
	notes := slices.Concat(why.Unmanaged(a.rec, about), why.NeverAllow(a.rec, a.Findings, about), why.Assumed(a.rec, a.Findings))
	if agreement := a.rec.Agreement; agreement != nil {
		for _, u := range why.Outsiders(agreement, a.Findings) {
			notes = append(notes, u.String())
		}
		notes = append(notes, "the copy "+agreement.String())
	}
	return notes
}
