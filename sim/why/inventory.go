package why

import (
	"slices"
	"time"

	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/why/internal/stuck"
)

// NotSimulated returns what may keep real pods stuck while the simulated ones run. With a name, as for Named, it has
// only what concerns that object at an instant.
func NotSimulated(rec *record.Recording, at time.Duration, name string) inventory.List {
	all := inventory.OfRun(rec).OfPods()
	if name == "" {
		return all
	}
	var concerning inventory.List
	for _, one := range Clusters(rec) {
		if about, err := Named(one, at, name); err == nil {
			covers := func(pod store.Key) bool { return about.covers(podObject(pod)) }
			concerning.Add(all.Concerning(stuck.At(one.Of(""), at).View, covers)...)
		}
	}
	return concerning
}

// Outsiders returns what acts in a real cluster, is not simulated, and has a part in some findings.
func Outsiders(rec *record.Recording, findings []Finding) inventory.List {
	about := func(pod store.Key) bool {
		return slices.ContainsFunc(findings, func(f Finding) bool { return f.About(podObject(pod)) })
	}
	pending := slices.ContainsFunc(findings, func(f Finding) bool { return f.Unscheduled.Message != "" })
	return inventory.OfOutsiders(rec, inventory.Question{Pods: about, Pending: pending, Evicts: true})
}

// podObject returns a pod as findings name it.
func podObject(pod store.Key) string {
	return pod.Kind.String() + " " + trace.Name(pod.Namespace, pod.Name)
}
