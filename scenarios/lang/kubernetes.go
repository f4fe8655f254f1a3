package lang

import "slices"

// Kubernetes is the version that a scenario's cluster runs. The zero value is the newest version with its default gates.
type Kubernetes struct {
	Version string          // "1.34" to "1.37"; "" is the newest
	Gates   map[string]bool // feature gates that the scenario sets
}

// Versions lists the versions that can be simulated, oldest first.
var Versions = []string{"1.34", "1.35", "1.36", "1.37"}

// Number returns the version, or the newest if none is set.
func (k Kubernetes) Number() string {
	if k.Version == "" {
		return Versions[len(Versions)-1]
	}
	return k.Version
}

// Enabled reports whether a feature gate is on. It panics for a gate that is not in the table, since that is a bug in the caller.
func (k Kubernetes) Enabled(name string) bool {
	if value, set := k.Gates[name]; set {
		return value
	}
	for _, g := range Gates {
		if g.Name == name {
			return g.States[slices.Index(Versions, k.Number())] == on
		}
	}
	panic("scenarios: unknown feature gate " + name)
}

// state is the default of a gate in a version.
type state string

const (
	unknown state = "–"
	off     state = "off"
	on      state = "on"
)

// gate is a feature gate of Kubernetes that changes what is simulated.
type gate struct {
	Name   string
	Doc    string  // what it changes
	States []state // in the order of Versions
}

// In reports whether a version has the gate.
func (g *gate) In(version string) bool { return g.States[slices.Index(Versions, version)] != unknown }

// Gates is the table of the gates that can be set. Source: pkg/features/kube_features.go.
var Gates = []gate{
	{"MaxUnavailableStatefulSet", "A rolling update takes down up to `maxUnavailable` pods at a time, instead of one.",
		[]state{off, off, off, on}},
	{"StatefulSetSemanticRevisionComparison", "A template creates a new revision only if it differs in meaning, not merely in how it is serialised.",
		[]state{on, on, on, on}},
	{"StatefulSetRecreateStrategy", "Adds the update strategy `Recreate`: all old pods are deleted before the first new one is created.",
		[]state{unknown, unknown, unknown, off}},
	{"StaleControllerConsistencyStatefulSet", "The controller waits until its caches contain its own latest writes.",
		[]state{unknown, unknown, on, on}},
	{"NodeControllerLeaseCircuitBreaker", "Before a node is marked Unknown, its lease is read directly from the API server.",
		[]state{unknown, unknown, unknown, on}},
	{"StorageCapacityScoring", "The scheduler prefers the node on which a pod's claims get the volumes with the most room to spare.",
		[]state{off, off, off, on}},
	{"ReduceDefaultCrashLoopBackOffDecay", "The back-off of a crashing container starts at 1 s instead of 10 s; up to 1.34 its maximum " +
		"is 60 s instead of 300 s.",
		[]state{off, off, off, off}},
}
