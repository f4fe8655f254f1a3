package nodes

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// A pod that is created with spec.nodeName has its node, and so the scheduler never looks at it (pkg/scheduler/eventhandlers.go:assignedPod). What the scheduler
// does for others is not done for it: no node is chosen for its claims, and none that takes it.

// BypassesScheduler reports whether a pod was created with its node.
func BypassesScheduler(s *Snapshot, pod *corev1.Pod) bool {
	first, _ := s.Told(pod, "Scheduled")
	return pod.Spec.NodeName != "" && first == nil && !condition.PodReady(pod)
}

// ScheduledCure has a set's pods scheduled, first to the same node. A pod that exists is created again; nil is one that does not last.
func ScheduledCure(s *Snapshot, set *appsv1.StatefulSet, pod *corev1.Pod) (cure []Cure) {
	if set == nil || set.Spec.Template.Spec.NodeName == "" {
		return []Cure{stuck.Manual("recreate the pod with a nodeSelector instead of nodeName")}
	}
	var again kubecmd.Line
	if pod != nil {
		again = kubecmd.On(pod).Delete()
	}
	patch := func(more string) kubecmd.Line { return stuck.Retemplated(set, `"nodeName":null`+more).Then(again) }
	name := set.Spec.Template.Spec.NodeName
	if node, there := store.Get[*corev1.Node](s.View, "", name); there {
		cure = append(cure, stuck.Typed(patch(`,"nodeSelector":{"`+corev1.LabelHostname+`":"`+node.Labels[corev1.LabelHostname]+`"}`), "the scheduler then puts the pod on "+name, stuck.OthersWait(set)))
	}
	return append(cure, stuck.Typed(patch(""), "the scheduler then chooses the node", stuck.OthersWait(set)))
}

// RejectedByNode reports sets whose template names a node that does not keep their pods: they are created again and again.
func RejectedByNode(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		name := set.Spec.Template.Spec.NodeName
		if name == "" || earlier.Of(stuck.ObjectOf(set)) != nil {
			continue
		}
		for i := range identity.Replicas(set) {
			pod := identity.PodName(set, identity.Start(set)+i)
			first, says := attempts(s, trace.Name(set.Namespace, pod))
			node, there := store.Get[*corev1.Node](s.View, "", name)
			if first == nil || !s.Impatient(first.At) || there && says == nil {
				continue
			}
			f := Finding{State: stuck.ReadyOf(set), Since: first.At, Forever: true, From: []int{first.Seq},
				Goal:    stuck.CreatedGoal{Pods: []string{pod}},
				Related: []string{"Pod " + trace.Name(set.Namespace, pod)}}
			f.Rule = fmt.Sprintf("The template sets spec.nodeName: %s, so %s bypasses the scheduler, which would look for a node that fits. ", name, pod)
			if there {
				f.Rule += fmt.Sprintf("%s rejects the pod each time and the set recreates it.", name)
				f.Source = "pkg/kubelet/lifecycle/predicate.go:Admit"
				f.Details = []string{says.Actor + " says: " + says.Detail}
				f.From = append(f.From, says.Seq)
				f.Cure = tolerable(set, node)
			} else {
				f.Rule += "There is no node with that name: the pod garbage collector deletes the pod and the set recreates it."
				f.Source = "pkg/controller/podgc/gc_controller.go:gcOrphaned"
			}
			f.Cure = append(f.Cure, ScheduledCure(s, set, nil)...)
			if says != nil && strings.HasPrefix(says.Reason, "OutOf") {
				f.Cure = append(f.Cure, stuck.Manual("lower the template's requests or add a larger node"))
			}
			found = append(found, stuck.Complete(s, stuck.ObjectOf(set), f))
			break
		}
	}
	return found
}

// attempts returns the first creation of a pod since it was last Ready, and the last word of the kubelet that refuses it; nil if none does.
func attempts(s *Snapshot, pod string) (first, says *record.Event) {
	s.Last("Pod", pod, func(e *record.Event) bool {
		switch {
		case e.Verb == trace.VerbCreate:
			first = e
		case says == nil && e.Verb == trace.VerbEvent && refusedBy(e.Reason):
			says = e
		}
		return e.Verb == trace.VerbUpdate && e.Reason == trace.ReasonReady
	})
	return first, says
}

// refusedBy reports whether an Event's reason is that the kubelet does not take a pod.
func refusedBy(reason string) bool {
	return strings.HasPrefix(reason, "OutOf") || slices.Contains([]string{"TaintToleration", "NodeAffinity", "NodePorts"}, reason)
}

// tolerable takes those taints from a node that drive a set's pods away.
func tolerable(set *appsv1.StatefulSet, node *corev1.Node) (cure []Cure) {
	pod := &corev1.Pod{Spec: set.Spec.Template.Spec}
	for i := range node.Spec.Taints {
		if t := &node.Spec.Taints[i]; t.Effect == corev1.TaintEffectNoExecute && keepsOff(pod, t) {
			cure = append(cure, stuck.Typed(kubecmd.On(node).Untaint(t), "if the node is not reserved for other workloads; or tolerate the taint in the template"))
		}
	}
	return cure
}
