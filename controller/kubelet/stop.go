package kubelet

import (
	"time"

	corev1 "k8s.io/api/core/v1"
)

// minimumGrace is the minimum time between SIGTERM and SIGKILL:
// pkg/kubelet/kuberuntime/kuberuntime_container.go:minimumGracePeriodInSeconds.
const minimumGrace = 2 * time.Second

// stop is the kubelet ending a container: preStop, then SIGTERM, then SIGKILL. Once begun it runs its course. Shortening the
// grace period later has no effect, because pkg/kubelet/kubelet.go:SyncTerminatingPod does not listen to its context.
type stop struct {
	began time.Time
	grace time.Duration // from began
	hook  time.Time     // when preStop is over
	kill  time.Time     // when SIGKILL is due; zero: SIGTERM was not sent yet
}

// beginStop begins to end a running container: pkg/kubelet/kuberuntime/kuberuntime_container.go:killContainer.
func (c *container) beginStop(now time.Time, grace time.Duration, message any) {
	c.event(corev1.EventTypeNormal, "Killing", message)
	c.stop = &stop{began: now, grace: grace, hook: now.Add(min(c.preStop(), grace))}
}

// preStop returns how long the container's preStop hook takes. An HTTP request takes no time.
// The container's grace period is the limit (executePreStopHook).
func (c *container) preStop() time.Duration {
	switch hook := c.spec.Lifecycle; {
	case hook == nil || hook.PreStop == nil:
	case hook.PreStop.Sleep != nil:
		return time.Duration(hook.PreStop.Sleep.Seconds) * time.Second
	case hook.PreStop.Exec != nil:
		if process, is := c.process.(Hooked); is {
			return process.Takes(hook.PreStop.Exec.Command)
		}
	}
	return 0
}

// stopStep takes the next step in ending a container, if that is due, and reports whether anything changed.
func (c *container) stopStep(now time.Time) (changed bool) {
	s, w := c.stop, c.worker
	if s.kill.IsZero() {
		if !w.due(now, s.hook) || !c.turn() && !w.due(now, s.began.Add(s.grace)) {
			return false
		}
		left := s.grace - now.Sub(s.began).Truncate(time.Second)
		s.kill = now.Add(max(left, minimumGrace))
		w.kubelet.node.Note(w.pod, "Stopping", "SIGTERM", "container "+c.spec.Name)
		c.process.Stop()
		return true
	}
	if !w.due(now, s.kill) {
		return false
	}
	c.kill(now, 137, "Error")
	return true
}

// turn reports whether this container may end now that the pod is ending: a sidecar waits for the main containers and for the
// sidecars after it (pkg/kubelet/kuberuntime/kuberuntime_termination_order.go).
func (c *container) turn() bool {
	if !c.sidecar || c.worker.stage != stopping {
		return true
	}
	behind := false
	for _, other := range c.worker.containers {
		if behind && other.process != nil && (other.sidecar || !other.init) {
			return false
		}
		behind = behind || other == c
	}
	return true
}
