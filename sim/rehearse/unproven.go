package rehearse

import (
	"slices"
	"time"

	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inventory"
	"statefulsim/volume"
)

// unproven returns why the run does not show that the data is back, even if all went well.
func (r *Report) unproven(rec *sim.Recording, disaster time.Duration) (all []string) {
	for _, gap := range inventory.OfSituations(rec).Gaps() {
		all = append(all, gap.Question())
	}
	if !r.Loss.Known && slices.ContainsFunc(rec.Events, func(e sim.Event) bool { return e.At >= disaster && replacesData(&e) }) {
		all = append(all, "the content of the copy: give the set a database under runs, and add a client that writes to it before the backup")
	}
	return all
}

// replacesData reports whether an event destroys data, or loads a copy.
func replacesData(e *sim.Event) bool {
	fault, _ := e.Data.(trace.DiskFault)
	return e.Verb == trace.VerbLoad || volume.Fault(fault) == volume.Lost || volume.Fault(fault) == volume.Corrupt ||
		e.Kind == store.PersistentVolumeClaim.String() && e.Verb == trace.VerbRemove
}
