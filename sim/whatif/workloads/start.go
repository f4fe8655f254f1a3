package workloads

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/condition"
	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
)

// Start is how long the pods of a workload took to start. Each time is the median of some pods, whose statuses have whole seconds.
type Start struct {
	Pods  int           // how many showed their start; with 0 nothing is measured, and runs assume the usual latencies
	Total time.Duration // from scheduled to Ready

	Setup   time.Duration // from when its volumes were attached until its last container ran: mounts, pulls and init containers
	Warming time.Duration // from then until Ready, including the delays of its probes
}

// Measured reports whether the dump shows the times.
func (s Start) Measured() bool { return s.Pods > 0 }

// Attach is how long volumes took to attach to a node.
type Attach struct {
	Volumes int // how many showed that; with 0 the time is assumed
	Took    time.Duration
}

// Measured reports whether the dump shows the time.
func (a Attach) Measured() bool { return a.Volumes > 0 }

const (
	// usualAttach is the median of the latency attach, which stands in where a dump does not show when a volume was attached.
	usualAttach = 2 * time.Second
	// A pod that took longer for a phase is assumed to have waited for something else, or to have been Ready before.
	longestPhase = 15 * time.Minute
)

// stopwatch has the times that belong to the starts of pods, and are in other objects.
type stopwatch struct {
	nodeReady map[string]time.Time    // by node
	volumes   map[[2]string]string    // by the namespace and name of the claim
	asked     map[[2]string]time.Time // when the attachment was created, by volume and node
	attached  map[string]time.Time    // the event SuccessfulAttachVolume, by the UID of the pod
	attaches  []time.Duration
}

func newStopwatch(d *lang.Dump) *stopwatch {
	s := &stopwatch{nodeReady: map[string]time.Time{}, volumes: map[[2]string]string{}, asked: map[[2]string]time.Time{}, attached: map[string]time.Time{}}
	for _, obj := range d.Objects {
		switch o := obj.(type) {
		case *corev1.Node:
			if ready := condition.Node(&o.Status, corev1.NodeReady); ready != nil {
				s.nodeReady[o.Name] = ready.LastTransitionTime.Time
			}
		case *corev1.PersistentVolumeClaim:
			s.volumes[[2]string{o.Namespace, o.Name}] = o.Spec.VolumeName
		case *storagev1.VolumeAttachment:
			if volume := o.Spec.Source.PersistentVolumeName; volume != nil && o.Status.Attached {
				s.asked[[2]string{*volume, o.Spec.NodeName}] = o.CreationTimestamp.Time
			}
		case *kinds.Other:
			if o.Kind == "Event" && o.Body["reason"] == "SuccessfulAttachVolume" {
				s.noteAttached(o)
			}
		}
	}
	return s
}

// noteAttached reads an event of the attach-detach controller (pkg/volume/util/operationexecutor/operation_generator.go:GenerateAttachVolumeFunc).
func (s *stopwatch) noteAttached(event *kinds.Other) {
	pod, _, _ := unstructured.NestedString(event.Body, "involvedObject", "uid")
	stamp, _, _ := unstructured.NestedString(event.Body, "firstTimestamp")
	if at, err := time.Parse(time.RFC3339, stamp); err == nil && pod != "" && at.After(s.attached[pod]) {
		s.attached[pod] = at
	}
}

func (s *stopwatch) attach() Attach { return Attach{len(s.attaches), median(s.attaches)} }

// start measures some pods.
func (s *stopwatch) start(pods []*corev1.Pod) Start {
	var totals, setups, warmings []time.Duration
	for _, pod := range pods {
		scheduled, ready := since(pod, corev1.PodScheduled), since(pod, corev1.ContainersReady)
		if ready.IsZero() { // Ready also changes when the node is silent, and with readiness gates
			ready = since(pod, corev1.PodReady)
		}
		first, last, restarted := containersRan(pod)
		switch {
		case scheduled.IsZero() || ready.IsZero() || last.IsZero() || restarted:
			continue
		case last.Before(scheduled) || ready.Before(last): // the clocks of the node and the control plane differ
			continue
		case s.nodeReady[pod.Spec.NodeName].After(last) && !s.nodeReady[pod.Spec.NodeName].After(ready): // it was Ready before its node was away
			continue
		}
		setup, warming := last.Sub(s.volumesThere(pod, scheduled, first)), ready.Sub(last)
		if setup <= longestPhase && warming <= longestWarming(pod) {
			totals, setups, warmings = append(totals, ready.Sub(scheduled)), append(setups, max(setup, 0)), append(warmings, warming)
		}
	}
	return Start{Pods: len(totals), Total: median(totals), Setup: median(setups), Warming: median(warmings)}
}

// since returns since when a condition of a pod is true; zero if it is not.
func since(pod *corev1.Pod, is corev1.PodConditionType) time.Time {
	if c := condition.Pod(&pod.Status, is); c != nil && c.Status == corev1.ConditionTrue {
		return c.LastTransitionTime.Time
	}
	return time.Time{}
}

// containersRan returns when the first and the last container of a pod started. After a restart its status no longer has the first run.
func containersRan(pod *corev1.Pod) (first, last time.Time, restarted bool) {
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		var at time.Time
		if c.State.Running != nil {
			at = c.State.Running.StartedAt.Time
		} else if c.State.Terminated != nil {
			at = c.State.Terminated.StartedAt.Time
		}
		if restarted = restarted || c.RestartCount > 0; at.After(last) {
			last = at
		}
		if first.IsZero() || at.Before(first) {
			first = at
		}
	}
	return first, last, restarted
}

// longestWarming returns how long a pod can have taken to be Ready for the first time. Its status has only the last change of its readiness.
func longestWarming(pod *corev1.Pod) time.Duration {
	var allowed int32
	for i := range pod.Spec.Containers {
		c := &pod.Spec.Containers[i]
		if p := c.StartupProbe; p != nil {
			allowed = max(allowed, p.InitialDelaySeconds+p.PeriodSeconds*p.FailureThreshold)
		}
		if p := c.ReadinessProbe; p != nil {
			allowed = max(allowed, p.InitialDelaySeconds)
		}
	}
	return longestPhase + time.Duration(allowed)*time.Second
}

// volumesThere returns when the volumes of a pod were attached, and notes how long that took. Until an attachment is created the pod waits
// for other things, such as the detach from another node, which a run plays by itself.
func (s *stopwatch) volumesThere(pod *corev1.Pod, scheduled, ran time.Time) time.Time {
	var asked time.Time
	for i := range pod.Spec.Volumes {
		if claim := pod.Spec.Volumes[i].PersistentVolumeClaim; claim != nil {
			if at := s.asked[[2]string{s.volumes[[2]string{pod.Namespace, claim.ClaimName}], pod.Spec.NodeName}]; at.After(asked) {
				asked = at
			}
		}
	}
	if asked.Before(scheduled) || asked.After(ran) { // it has none, or they were attached for an earlier pod
		return scheduled
	}
	within := func(at time.Time) bool { return !at.Before(asked) && !at.After(ran) && at.Sub(asked) <= longestPhase }
	var took time.Duration
	switch event, sandbox := s.attached[string(pod.UID)], since(pod, corev1.PodReadyToStartContainers); {
	case within(event):
		took = event.Sub(asked)
	case within(sandbox):
		// The kubelet creates the sandbox once it has mounted the volumes. It looks for the attachment at intervals that double
		// (pkg/util/goroutinemap/exponentialbackoff), so that has come in the second half of this time.
		took = sandbox.Sub(asked) * 3 / 4
	case ran.Sub(asked) < usualAttach:
		took = ran.Sub(asked)
	default:
		return asked.Add(usualAttach)
	}
	s.attaches = append(s.attaches, took)
	return asked.Add(took)
}

// median returns the middle one of some times, or the lower of two: whatever disturbs a measurement makes it longer.
func median(times []time.Duration) time.Duration {
	if len(times) == 0 {
		return 0
	}
	return slices.Sorted(slices.Values(times))[(len(times)-1)/2]
}
