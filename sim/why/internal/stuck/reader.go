package stuck

import (
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/settings"
	"statefulsim/sim/internal/snapshot"
)

// ForReader returns a pod as the reader of scripts takes it.
func ForReader(s *Snapshot, pod *corev1.Pod) *settings.Pod {
	w := profile.Workload{
		Namespace: pod.Namespace, Service: pod.Spec.Subdomain,
		Template: &corev1.PodTemplateSpec{ObjectMeta: pod.ObjectMeta, Spec: pod.Spec},
		Objects:  snapshot.Configs(s.View, pod.Namespace),
	}
	read := w.Pod(0)
	read.Name = pod.Name
	return read
}
