package backups

import (
	"errors"
	"slices"
	"time"

	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// Connected says which simulated clients have kept a database from being deleted since an instant although somebody had scaled a Deployment to 0: these do not
// belong to any.
func Connected(rec *record.Recording, since time.Duration) (all []string) {
	for i := range rec.Events {
		e := &rec.Events[i]
		if e.At < since || e.Kind != trace.KindContainer || e.Verb != trace.VerbFail || !errors.Is(e.Err(), trace.DatabaseInUse) {
			continue
		}
		if says := stuck.At(rec, e.At).UnownedClients(); says != "" && !slices.Contains(all, says) {
			all = append(all, says)
		}
	}
	return all
}
