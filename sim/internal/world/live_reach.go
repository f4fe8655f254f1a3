//go:build !slim

package world

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// OnClock returns how long a virtual duration takes on the caller's clock at the present speed. It is 0 for a world that is paused or at full speed.
func (l *Live) OnClock(d time.Duration) time.Duration {
	if l.outside == nil || d == 0 {
		return d
	}
	if speed := l.Speed(); speed > 0 {
		return time.Duration(min(float64(d)/speed, float64(LongestSession)))
	}
	return 0
}

// AskKubelet calls the kubelet of a pod, as the API server does for a log. It returns which of the pod's containers runs its database.
func (l *Live) AskKubelet(cluster string, pod *corev1.Pod) (main string, err error) {
	main = pod.Spec.Containers[0].Name
	looked := l.look(func(s *session) {
		m := s.w.clusters[max(0, slices.Index(l.names, cluster))].MachineOf[pod.Spec.NodeName]
		if m == nil || !m.Answers() {
			err = fmt.Errorf("the kubelet of node %s does not answer: its machine is down or cut off", pod.Spec.NodeName)
		} else if sandbox := m.Pods[pod.UID]; sandbox != nil {
			main = sandbox.Main
		}
	})
	return main, cmp.Or(looked, err)
}
