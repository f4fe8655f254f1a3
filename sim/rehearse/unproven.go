package rehearse

import (
	"slices"
	"time"

	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inventory"
	"statefulsim/volume"
)

// qualify adds what is not simulated, and takes back a PASS that depends on it.
func (r *Report) qualify(rec *sim.Recording, disaster time.Duration) {
	covered, abandoned := inventory.OfRun(rec), false
	scripts := covered.With(inventory.ScriptGap)
	unproven := covered.With(inventory.ModelGap, inventory.OperatorGap).Names()
	for _, e := range scripts {
		abandoned = abandoned || e.Script.Abandoned() // the rest of it might have saved the data
		r.Inconclusive = r.Inconclusive || e.Script.Copies && r.Loss.Everything
	}
	replaces := func(e sim.Event) bool { return e.At >= disaster && replacesData(&e) }
	if !r.Loss.Known && slices.ContainsFunc(rec.Events, replaces) {
		unproven = append(unproven, "the content of the copy: give the set a database under runs, "+
			"and add a client that writes to it before the backup")
	}
	r.leftOut = covered.Standing().AtLeast(inventory.Caveat)
	r.Silent = slices.Concat(scripts.Strings(), unproven, r.leftOut.Strings())
	restsOnGap := rests(rec, trace.ReasonUndecided) || len(unproven) > 0 || jobs.RestsOnGap(rec, disaster)
	r.Undecided = r.Passed && restsOnGap || abandoned && !r.Inconclusive
	r.Passed = r.Passed && !r.Undecided
	r.Provided = r.Passed && (len(r.Silent) > 0 || rests(rec, trace.ReasonAssumed))
}

// replacesData reports whether an event destroys data, or loads a copy.
func replacesData(e *sim.Event) bool {
	fault, _ := e.Data.(trace.DiskFault)
	return e.Verb == trace.VerbLoad || volume.Fault(fault) == volume.Lost || volume.Fault(fault) == volume.Corrupt ||
		e.Kind == store.PersistentVolumeClaim.String() && e.Verb == trace.VerbRemove
}
