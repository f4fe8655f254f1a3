package pods

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubelet"
	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/stuck"
)

// looping returns the container of a pod that is in a restart loop, or nil.
func looping(s *Snapshot, pod *corev1.Pod) *corev1.ContainerStatus {
	if l := s.RestartLoop(pod); l != nil {
		return l.Container
	}
	return nil
}

// LastRun is how long a container ran before its last end.
func LastRun(c *corev1.ContainerStatus) time.Duration {
	ended := c.LastTerminationState.Terminated
	return ended.FinishedAt.Sub(ended.StartedAt.Time)
}

// StaysReady reports whether a pod is Ready, and not just between two ends of a container.
func StaysReady(s *Snapshot, pod *corev1.Pod) bool {
	return condition.PodReady(pod) && looping(s, pod) == nil
}

// BetweenEnds completes a finding about a pod that is Ready at the moment, and will not stay so.
func BetweenEnds(s *Snapshot, pod *corev1.Pod, f *Finding) {
	l := s.RestartLoop(pod)
	if l == nil || !condition.PodReady(pod) {
		return
	}
	c := l.Container
	f.State, f.Symptom = "in a restart loop", stuck.OtherSymptom
	if goal, is := f.Goal.(stuck.PodGoal); is || f.Goal == nil {
		goal.LastRun = LastRun(c)
		f.Goal = goal
	}
	f.Details = append(f.Details, "the pod is Ready right now: "+c.Name+" ran for "+words.Length(LastRun(c))+" before it last exited")
	if first := FirstEnd(s, pod, c.Name); first != nil {
		f.Since = min(f.Since, first.At)
	}
	if l.Since < 0 { // a dump shows no earlier end
		f.Since = l.Since
	}
}

// LastFailure is the last event in which a probe of a pod failed in a certain way, or nil.
func LastFailure(s *Snapshot, pod *corev1.Pod, so func(kubelet.ProbeFailed) bool) *record.Event {
	for _, e := range slices.Backward(s.Life(pod)) {
		if says, is := e.Data.(kubelet.ProbeFailed); is && so(says) {
			return e
		}
	}
	return nil
}
