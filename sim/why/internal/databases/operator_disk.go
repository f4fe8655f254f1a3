package databases

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// awaitsSpace explains a set whose operator does not replace a primary with a full disk.
func awaitsSpace(s *Snapshot, set *appsv1.StatefulSet, primary string, f *Finding) bool {
	pod, _ := store.Get[*corev1.Pod](s.View, set.Namespace, primary)
	if !s.Rec.Scenario.Runs.Of(set).Operator.AwaitsSpace(pod) {
		return false
	}
	f.Rule += ", but not when the primary's disk is full: CloudNativePG then waits until " + primary + " has room and starts again."
	f.Source, f.From = "cloudnative-pg.io/documentation/current/instance_manager", append(f.From, s.FaultEvents("disk")...)
	f.Cure = append(storage.DoubleClaims(s, pod, "the primary then starts again"),
		stuck.Repair("free up space on the volume of "+primary))
	return true
}
