package backups

import (
	"slices"
	"strings"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// VeleroFailures lists the backups and restores that have failed, or are partial.
func VeleroFailures(s *Snapshot) (all []Reason) {
	for _, kind := range []store.Kind{kinds.Backup, kinds.Restore} {
		var seen []string
		for _, obj := range slices.Backward(slices.Collect(s.View.Objects(kind))) {
			if phase, errors := ResultOf(s, obj); errors != "" && !slices.Contains(seen, errors) {
				all, seen = append(all, Reason{stuck.ObjectOf(obj) + " is " + phase + ": ", errors}), append(seen, errors)
			}
		}
	}
	return all
}

// ResultOf returns the phase of a backup or a restore, and its first errors. Both are "" for any other object.
func ResultOf(s *Snapshot, obj store.Object) (phase, errors string) {
	var all []string
	switch o := obj.(type) {
	case *velerov1.Backup:
		phase, all = string(o.Status.Phase), append(slices.Clone(o.Status.ValidationErrors), o.Status.FailureReason)
	case *velerov1.Restore:
		phase, all = string(o.Status.Phase), append(slices.Clone(o.Status.ValidationErrors), o.Status.FailureReason)
	default:
		return "", ""
	}
	var logged []string
	s.Last(store.KindOf(obj).String(), snapshot.NameOf(obj), func(e *record.Event) bool {
		if e.Reason == "Error" {
			logged = append(logged, explained(s, e))
		}
		return false
	})
	slices.Reverse(logged)
	all = slices.DeleteFunc(append(all, logged...), func(text string) bool { return text == "" })
	const most = 2
	if len(all) > most {
		all = append(all[:most], "and "+words.Count(len(all)-most, "more error"))
	}
	return phase, strings.Join(all, "; ")
}

// Skipped returns the last line of a log that says, without an error, why the data of a claim is not copied; "" if there is none.
func Skipped(s *Snapshot, obj store.Object) string {
	told := s.Last(store.KindOf(obj).String(), snapshot.NameOf(obj), func(e *record.Event) bool {
		lacks := storage.LogLine(e).Without != nil
		return lacks && e.Reason != "Error"
	})
	if told == nil {
		return ""
	}
	return ". It leaves out data: " + told.Detail
}
