package nodes

import (
	"fmt"
	"maps"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why/internal/stuck"
)

// Unscheduled returns the scheduler's last word about a pod that found no node, and the time of that message; "" for a pod that has a
// node or no message yet.
func Unscheduled(s *Snapshot, pod *corev1.Pod) (message string, f Finding) {
	c := condition.Pod(&pod.Status, corev1.PodScheduled)
	if pod.Spec.NodeName != "" || pod.DeletionTimestamp != nil || c == nil || c.Status != corev1.ConditionFalse {
		return "", f
	}
	first, _ := s.Told(pod, "FailedScheduling")
	if first == nil || !s.Impatient(first.At) {
		return "", f
	}
	return c.Message, Finding{State: snapshot.StateOf(pod), Since: first.At, Forever: true, From: []int{first.Seq},
		Unscheduled: stuck.Unscheduled{Message: c.Message}, Details: []string{"the scheduler says: " + c.Message}}
}

// noLabelled names the labels of a pod's node selector that no node has, with the last one that had them, or one node that is down; "" if there is none.
func noLabelled(s *Snapshot, pod *corev1.Pod) string {
	for _, key := range slices.Sorted(maps.Keys(pod.Spec.NodeSelector)) {
		value := pod.Spec.NodeSelector[key]
		has := func(node *corev1.Node) bool { return node.Labels[key] == value }
		if some := slices.DeleteFunc(slices.Collect(store.All[*corev1.Node](s.View)), func(node *corev1.Node) bool { return !has(node) }); len(some) > 0 {
			if len(some) == 1 && !condition.NodeReady(some[0]) {
				return fmt.Sprintf("%s needs a node with the label %s=%s. The only such node, %s, is not Ready. ", pod.Name, key, value, some[0].Name)
			}
			continue
		}
		rule := fmt.Sprintf("%s needs a node with the label %s=%s, but no node has it", pod.Name, key, value)
		if gone := LastNode(s, has); gone != nil {
			rule += fmt.Sprintf(": the last one that had it, %s, was removed%s", gone.Name, s.When(" at ", gone.At))
		}
		return rule + ". "
	}
	return ""
}

// LastNode is the removal of the last node that passes a test, or nil.
func LastNode(s *Snapshot, test func(*corev1.Node) bool) *record.Event {
	for i := len(s.Events) - 1; i >= 0; i-- {
		e := &s.Events[i]
		if e.Kind != store.Node.String() || e.Verb != trace.VerbRemove {
			continue
		}
		before := snapshot.At(s.Rec, e.At-time.Nanosecond)
		if before == nil {
			continue
		}
		if node, there := store.Get[*corev1.Node](before.View, "", e.Name); there && test(node) {
			return e
		}
	}
	return nil
}

// NoNode explains any other pod that finds no node.
func NoNode(s *Snapshot, pod *corev1.Pod) *Finding {
	message, f := Unscheduled(s, pod)
	if message == "" {
		return nil
	}
	f.Cite(inspect.Scheduling, ", but no node does. ",
		"No lower-priority pod can be evicted to make room, so the pod waits until a node or another pod changes.")
	f.Cited.Instead = "No node passes them. "
	preempted(s, pod, &f)
	if first := noLabelled(s, pod); first != "" {
		f.Overrule(first + f.Rule)
	}
	f.Source = inspect.Scheduling.Source
	f.Details = append(f.Details, ByNode(s, pod)...)
	nodes := Reachable(s, pod)
	if len(nodes) == 0 {
		nodes = slices.Collect(store.All[*corev1.Node](s.View))
	}
	f.Unscheduled.InTheWay = stuck.NamesOf(InTheWay(s, pod, nodes))
	f.Cure = slices.Concat(stuck.Renewal(s, pod), f.Cure, RoomCure(s, pod, nodes))
	BlamePlacement(s, &f, pod, nodes)
	SpreadUnevenly(s, &f, pod, nodes)
	for _, name := range snapshot.ClaimsOf(pod) {
		if claim, there := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name); there && slices.Contains(claim.Spec.AccessModes, corev1.ReadWriteOncePod) {
			SharedClaim(s, pod, name, &f)
		}
	}
	return &f
}

// placed counts a set's pods that have a node.
func placed(s *Snapshot, set *appsv1.StatefulSet) (n int) {
	for _, pod := range s.PodsOf(set) {
		if pod.Spec.NodeName != "" {
			n++
		}
	}
	return n
}

// NeverScheduled explains a pod that the scheduler has never tried.
func NeverScheduled(s *Snapshot, pod *corev1.Pod) *Finding {
	if pod.Spec.NodeName != "" || pod.DeletionTimestamp != nil {
		return nil
	}
	born := s.Unready(pod)
	if tried, _ := s.Told(pod, "FailedScheduling"); tried != nil || born == nil || !s.Impatient(born.At) {
		return nil
	}
	f := &Finding{State: snapshot.StateOf(pod), Since: born.At, Forever: true, Source: stuck.ComponentSource, From: []int{born.Seq}}
	if !stuck.BlameOutage(s, f, "kube-scheduler", "The scheduler assigns each pod to a node") {
		return nil
	}
	return f
}
