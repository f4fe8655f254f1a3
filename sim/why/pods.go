package why

import (
	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// describe is what can be said of a pod that is not stuck.
func describe(s *stuck.Snapshot, pod *corev1.Pod) string {
	text := snapshot.StateOf(pod)
	if snapshot.Settled(pod) {
		text = "Running and Ready"
	}
	if pod.Spec.NodeName != "" {
		text += " on " + pod.Spec.NodeName
	}
	if ready := s.LastAbout("Pod", snapshot.NameOf(pod), trace.VerbUpdate, trace.ReasonReady); ready != nil && snapshot.Settled(pod) {
		return text + " since " + s.Instant(ready.At)
	}
	if born := s.LastAbout("Pod", snapshot.NameOf(pod), trace.VerbCreate, ""); born != nil {
		return text + ", created at " + s.Instant(born.At)
	}
	return text
}
