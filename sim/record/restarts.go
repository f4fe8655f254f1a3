package record

import (
	"time"

	corev1 "k8s.io/api/core/v1"
)

// LongestSpell is how long a container may run between two ends of a restart loop. After that the kubelet forgets its back-off
// (pkg/kubelet/kubelet.go:NewMainKubelet, HasExpiredFunc).
const LongestSpell = 10 * time.Minute

// ReadyBetweenCrashes reports whether a dump has caught a container of a restart loop while it is Ready: it has restarted often, its last
// run was short and did not end with its machine, and this one is no longer yet. That is an assumption.
func ReadyBetweenCrashes(c *corev1.ContainerStatus, taken time.Time) bool {
	last := c.LastTerminationState.Terminated
	if !c.Ready || c.RestartCount <= 2 || c.State.Running == nil || last == nil || last.Reason == "Unknown" {
		return false
	}
	ran := last.FinishedAt.Sub(last.StartedAt.Time)
	return ran <= LongestSpell && taken.Sub(c.State.Running.StartedAt.Time) <= ran
}
