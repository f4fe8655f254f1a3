package cure

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/internal/snapshot"
)

// inVain reports whether the goals will not be reached: each that is not is about pods that wait for a node, and nothing else changes any more.
func (w *watch) inVain(now time.Duration, newest *sim.Frame) bool {
	if now < w.looked+time.Second {
		return false
	}
	w.looked = now
	w.rest.Observe(now, newest.Store)
	if healsLater(w.scenario, now) || joins(w.scenario, newest.Store) {
		w.rest.Disturb(now)
	}
	waits := false
	for i, g := range w.goals {
		if w.reached[i] != never {
			continue
		}
		if g.set == nil || g.member {
			return false
		}
		waits = true
	}
	return waits && w.rest.Reached(now) && !anythingComes(newest.Store)
}

// anythingComes reports whether a program, an operator or a CSI driver may still act, on a timer that no API object
// shows. A pod that found no node is looked at again only when something else has changed.
func anythingComes(view *store.View) bool {
	for pod := range store.All[*corev1.Pod](view) {
		if snapshot.Settled(pod) {
			if node, there := store.Get[*corev1.Node](view, "", pod.Spec.NodeName); !there || !condition.NodeReady(node) {
				return true
			}
			continue
		}
		c := condition.Pod(&pod.Status, corev1.PodScheduled)
		if pod.DeletionTimestamp != nil || pod.Spec.NodeName != "" || c == nil || c.Status != corev1.ConditionFalse {
			return true
		}
	}
	for claim := range store.All[*corev1.PersistentVolumeClaim](view) {
		if claim.DeletionTimestamp != nil || claim.Status.Phase == corev1.ClaimPending && claim.Spec.DataSource != nil { // its controllers try again after up to 5 minutes
			return true
		}
	}
	for node := range store.All[*corev1.Node](view) {
		if node.DeletionTimestamp != nil {
			return true
		}
	}
	return false
}

// healsLater reports whether a scenario has an end of a fault after an instant.
func healsLater(s *scenarios.Scenario, now time.Duration) bool {
	for i := range s.Steps {
		step := &s.Steps[i]
		if step.At > now || step.For > 0 && step.At+step.For > now {
			return true
		}
	}
	return false
}

// joins reports whether a new machine is still on its way.
func joins(s *scenarios.Scenario, view *store.View) bool {
	return slices.ContainsFunc(s.Steps, func(step scenarios.Step) bool {
		join, is := step.Do.(scenarios.JoinNode)
		node, there := store.Get[*corev1.Node](view, "", join.Name)
		return is && !(there && condition.NodeReady(node))
	})
}
