package story

import (
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/record"
)

// StatusAtEnd returns the status that kubectl shows for a pod at the end of the run. The phase alone does not say that a pod is being deleted, or why
// it is waiting.
func StatusAtEnd(rec *record.Recording, s *record.PodState) string {
	if len(rec.Frames) == 0 {
		return s.Phase
	}
	if rec.Powerless(s.Cluster, rec.Virtual) { // its API server has not heard of that
		return string(corev1.PodUnknown)
	}
	last := len(rec.Frames) - 1
	for last > 0 && rec.Frames[last].Cluster != s.Cluster {
		last--
	}
	pod, ok := store.Get[*corev1.Pod](rec.Frames[last].Store, s.Namespace, s.Name)
	if !ok {
		return s.Phase
	}
	return condition.PodStatus(pod)
}
