package fix

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
)

// Risk is the worst that a fix does, or may do, besides helping. A greater one is worse.
type Risk int

// The risks.
const (
	Harmless Risk = iota
	Disturbs      // pods restart, or clients wait for a while
	Degrades      // fewer pods serve afterwards
	Unsafe        // it breaks an invariant, or does so unless a machine is really off
	Destroys      // data is lost, or no longer used
)

// Risk returns what the steps may do, even if no trial shows it, and even if they cannot be tried.
func (f Fix) Risk() (worst Risk) {
	for _, step := range f.Steps {
		for _, command := range step.Line {
			worst = max(worst, riskOfCommand(command.Do))
		}
		for _, do := range step.Do {
			worst = max(worst, RiskOf(do))
		}
	}
	return worst
}

// RiskOf returns the risk of one action.
func RiskOf(action lang.Action) Risk {
	switch do := action.(type) {
	case lang.Kill:
		return Unsafe
	case lang.Kubectl:
		return riskOfCommand(do.Do)
	}
	return Harmless
}

// Sources: kubernetes.io/docs/tasks/run-application/force-delete-stateful-set-pod, and
// kubernetes.io/docs/concepts/cluster-administration/node-shutdown for the taint.
func riskOfCommand(command cmdline.Command) Risk {
	switch do := command.(type) {
	case cmdline.Delete:
		deletes := func(kind store.Kind) bool { return slices.Contains(do.Named(), kind.FullName()) }
		switch {
		case deletes(store.PersistentVolumeClaim), deletes(store.PersistentVolume):
			return Destroys
		case do.Force, deletes(store.Node):
			return Unsafe
		}
	case cmdline.Taint:
		if slices.ContainsFunc(do.Add, func(t cmdline.TaintSpec) bool { return t.Key == corev1.TaintNodeOutOfService }) {
			return Unsafe
		}
	}
	return Harmless
}
