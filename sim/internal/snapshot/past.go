package snapshot

import (
	"cmp"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/condition"
	"statefulsim/controller/kinds"
	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Dump is the actor of the events before a run.
const Dump = "dump"

// past returns what happened before a run that begins from a dump, as far as the dump's timestamps and Events show it. The events have negative
// times and numbers, and no causes: a dump does not show these.
func (s *Snapshot) past() []record.Event {
	if s.recalled != nil || s.Rec.Scenario == nil || s.Rec.Scenario.From == nil {
		return s.recalled
	}
	s.recalled = []record.Event{}
	for _, obj := range s.Rec.Scenario.From.Objects {
		if other, is := obj.(*kinds.Other); is && other.Kind == "Event" {
			s.recallEvent(other.Body)
			continue
		}
		s.recall(obj, obj.GetCreationTimestamp(), record.Event{Verb: trace.VerbCreate})
		switch o := obj.(type) {
		case *corev1.Pod:
			s.recallPod(o)
		case *corev1.Node:
			if c := condition.Node(&o.Status, corev1.NodeReady); c != nil {
				s.recall(o, c.LastTransitionTime, record.Event{Verb: trace.VerbUpdate, Reason: trace.ReasonNodeReady, Detail: "Ready is " + string(c.Status)})
			}
		case *appsv1.ReplicaSet:
			if at := slices.IndexFunc(o.Status.Conditions, func(c appsv1.ReplicaSetCondition) bool { return c.Type == appsv1.ReplicaSetReplicaFailure }); at >= 0 {
				c := o.Status.Conditions[at]
				s.recall(o, c.LastTransitionTime, record.Event{Verb: trace.VerbUpdate, Detail: c.Message})
			}
		}
		if deleted := obj.GetDeletionTimestamp(); deleted != nil {
			grace := *cmp.Or(obj.GetDeletionGracePeriodSeconds(), new(int64))
			s.recall(obj, metav1.NewTime(deleted.Add(-time.Duration(grace)*time.Second)), record.Event{Verb: trace.VerbDelete, Data: trace.Grace(grace)})
		}
	}
	slices.SortStableFunc(s.recalled, func(a, b record.Event) int {
		born := func(e *record.Event) int { return map[bool]int{true: -1}[e.Verb == trace.VerbCreate] }
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(born(&a), born(&b)))
	})
	for i := range s.recalled {
		s.recalled[i].Seq = i - len(s.recalled)
	}
	return s.recalled
}

// recall adds an event about an object, or about the thing that the event names.
func (s *Snapshot) recall(obj store.Object, at metav1.Time, e record.Event) {
	if at.IsZero() {
		return
	}
	if e.Kind == "" {
		e.Kind, e.Name = store.KindOf(obj).String(), NameOf(obj)
	}
	e.At, e.Actor, e.Level = min(s.Since(at.Time), -1), Dump, record.Normal
	s.recalled = append(s.recalled, e)
}

func (s *Snapshot) recallPod(pod *corev1.Pod) {
	if c := condition.Pod(&pod.Status, corev1.PodScheduled); c != nil && c.Status == corev1.ConditionTrue {
		s.recall(pod, c.LastTransitionTime, record.Event{Verb: trace.VerbEvent, Reason: "Scheduled", Detail: "to " + pod.Spec.NodeName})
	} else if c != nil && c.Reason == corev1.PodReasonUnschedulable {
		s.recall(pod, c.LastTransitionTime, record.Event{Verb: trace.VerbEvent, Reason: "FailedScheduling", Detail: c.Message})
	}
	ready := condition.Pod(&pod.Status, corev1.PodReady)
	switch {
	case ready == nil:
		return
	case ready.Status == corev1.ConditionTrue:
		s.recall(pod, ready.LastTransitionTime, record.Event{Verb: trace.VerbUpdate, Reason: trace.ReasonReady, Detail: "is Ready"})
	default:
		s.recall(pod, ready.LastTransitionTime, record.Event{Verb: trace.VerbUpdate, Reason: trace.ReasonNotReady, Detail: "is not Ready"})
	}
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if running := c.State.Running; running != nil {
			s.recall(pod, running.StartedAt, record.Event{Verb: trace.VerbStart, Kind: trace.KindContainer, Name: NameOf(pod) + "/" + c.Name})
		}
		if w := c.State.Waiting; w != nil && w.Reason == "CreateContainerConfigError" {
			s.recall(pod, ready.LastTransitionTime, record.Event{Verb: trace.VerbEvent, Reason: "Failed", Detail: w.Message})
		}
		if ended := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated); ended != nil && !Finished(pod, &c) && s.loops(&c, ended) {
			s.recall(pod, ended.FinishedAt, record.Event{Verb: trace.VerbEvent, Reason: "BackOff", Detail: c.Name + " has exited again",
				Data: kubelet.BackingOff{Container: c.Name}})
		}
	}
}

// Finished reports whether a container has ended and the kubelet will not start it again, however many tries it took
// (pkg/kubelet/container/helpers.go:ShouldContainerBeRestarted).
func Finished(pod *corev1.Pod, c *corev1.ContainerStatus) bool {
	if condition.PodTerminal(pod) {
		return true
	}
	if c.State.Terminated == nil || c.State.Terminated.ExitCode != 0 {
		return false
	}
	for _, init := range pod.Spec.InitContainers {
		if init.Name == c.Name {
			isSidecar := init.RestartPolicy != nil && *init.RestartPolicy == corev1.ContainerRestartPolicyAlways
			return !isSidecar
		}
	}
	return pod.Spec.RestartPolicy == corev1.RestartPolicyOnFailure || pod.Spec.RestartPolicy == corev1.RestartPolicyNever
}

// loops reports whether a container is in a crash loop, also if the dump caught it in the moment in which it runs.
func (s *Snapshot) loops(c *corev1.ContainerStatus, ended *corev1.ContainerStateTerminated) bool {
	if c.Ready {
		return record.ReadyBetweenCrashes(c, s.epoch)
	}
	if c.RestartCount < 2 {
		return false
	}
	return c.State.Running == nil || -s.Since(c.State.Running.StartedAt.Time) <= ended.FinishedAt.Sub(ended.StartedAt.Time)+slack
}

// recallEvent adds the first and the last time of a warning among Kubernetes' Events.
func (s *Snapshot) recallEvent(body map[string]any) {
	text := func(path ...string) string {
		value, _, _ := unstructured.NestedString(body, path...)
		return value
	}
	if text("type") != corev1.EventTypeWarning || text("reason") == "BackOff" { // the container's status says more
		return
	}
	e := record.Event{Verb: trace.VerbEvent, Kind: text("involvedObject", "kind"), Reason: text("reason"), Detail: text("message"),
		Name: trace.Name(text("involvedObject", "namespace"), text("involvedObject", "name"))}
	for _, field := range slices.Compact([]string{cmp.Or(text("firstTimestamp"), text("eventTime")), text("lastTimestamp")}) {
		if at, err := time.Parse(time.RFC3339, field); err == nil && e.Kind != "" {
			s.recall(nil, metav1.NewTime(at), e)
		}
	}
}

// Recalled describes an event before the run.
func Recalled(e *record.Event) string {
	what := e.Kind + " " + e.Name
	switch e.Verb {
	case trace.VerbCreate:
		return what + " is created"
	case trace.VerbDelete:
		return what + " is deleted"
	case trace.VerbStart:
		return what + " starts"
	case trace.VerbEvent:
		return what + ": " + e.Reason
	}
	return what + ": " + e.Detail
}

// AsDumped returns a pod as the dump has it if the question is about a real cluster, since its copy may have restarted it already.
func (s *Snapshot) AsDumped(pod *corev1.Pod) *corev1.Pod {
	was, there := store.Get[*corev1.Pod](s.Rec.Frames[0].Store, pod.Namespace, pod.Name)
	if _, dated := s.Rec.Clock.Date(0); dated && there && was.UID == pod.UID {
		return was
	}
	return pod
}
