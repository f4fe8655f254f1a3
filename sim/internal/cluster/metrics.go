package cluster

import (
	corev1 "k8s.io/api/core/v1"
)

// podMetrics is the metrics API, which a real cluster serves with a metrics server. Its values are exact and current. It implements
// podautoscaler.Metrics.
type podMetrics struct{ *Cluster }

// Memory returns how much memory a pod uses, if the scenario sets that. Only the container that serves the pod's address uses memory.
func (c podMetrics) Memory(pod *corev1.Pod, container string) (bytes int64, known bool) {
	m := c.MachineOf[pod.Spec.NodeName]
	if m == nil || !m.Works() || !m.connected() {
		return 0, false
	}
	s := m.Pods[pod.UID]
	if s == nil || s.Processes[s.Main] == nil || !s.Processes[s.Main].usesMemory() {
		return 0, false
	}
	if container != "" && container != s.Main {
		return 0, s.Processes[container] != nil
	}
	return s.Processes[s.Main].Memory(), true
}
