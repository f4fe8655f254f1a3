package why

import (
	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why/internal/stuck"
)

// twice says that another process of a pod's name runs at the instant, which the pod's own status cannot show; "" if there is none.
func twice(s *stuck.Snapshot, pod *corev1.Pod) string {
	for i := range s.Rec.Doubles {
		d := &s.Rec.Doubles[i]
		if d.Pod == snapshot.NameOf(pod) && d.From <= s.At && (s.At < d.Until || d.Until == s.Rec.Virtual) {
			return "two processes named " + d.Pod + " have been running since " + s.Instant(d.From) + ", " + d.Where()
		}
	}
	return ""
}
