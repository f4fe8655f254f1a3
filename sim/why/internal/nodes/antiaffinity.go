package nodes

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why/internal/stuck"
)

// apartCure are the ways out of an anti-affinity that forbids a pod all of some nodes: another pod of its set goes, or the set is content with fewer, or
// the rule is given up.
func apartCure(s *Snapshot, set *appsv1.StatefulSet, pod *corev1.Pod, nodes []*corev1.Node) (cure []Cure) {
	var last *corev1.Pod // of those that are in the way, the one whose node the pod gets
	for _, node := range nodes {
		if other := repelledBy(s, pod, node); other != nil && (last == nil || s.SetOf(other) == set && identity.Ordinal(other) > identity.Ordinal(last)) {
			last = other
		}
	}
	if last == nil {
		return leftoverCure(s, set, pod, nodes)
	}
	if relaxed := relaxedCure(s, set, pod, last); relaxed != nil {
		return append(relaxed, fewerCure(s, set, pod)...)
	}
	if above := s.SetOf(last) == set && identity.Ordinal(last) > identity.Ordinal(pod); above && stuck.Parallel(set) {
		cure = append(cure, stuck.Typed(kubecmd.On(set).Scale(identity.Ordinal(last)-identity.Start(set)), last.Name+" frees the node that "+pod.Name+" needs"))
	} else if !above {
		cure = append(cure, fewerCure(s, set, pod)...)
	}
	loose := loosened(set, pod, `{"op":"remove","path":"/spec/template/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution"}`)
	note := "two of the set's pods may then share a node and go down with it; a preferred rule avoids that when there is room"
	if s.SetOf(last) == set && repels(last, pod, "") {
		// The scheduler heeds the rules of the pods that run, too (pkg/scheduler/framework/plugins/interpodaffinity/filtering.go:satisfyExistingPodsAntiAffinity).
		loose[1] = kubecmd.Named(store.Pod, pod.Namespace, pod.Name, last.Name).Delete()[0]
		note += "; " + last.Name + " still has the old rule, which also repels other pods, so it is recreated too"
	}
	cure = append(cure, stuck.Typed(loose, note, stuck.OthersWait(set)))
	if s.SetOf(last) == set && identity.Ordinal(last) > identity.Ordinal(pod) && expendable(s, last) &&
		CanMove(s, last) {
		cure = append(cure, stuck.Typed(kubecmd.On(last).Delete(), "takes down the running pod "+last.Name+" so that "+pod.Name+" can have its node; another node has room for it now"))
	}
	return cure
}

// relaxedCure creates two pods again that keep off each other by a rule which their set has given up: a pod keeps its rules, and each of them has the rule.
func relaxedCure(s *Snapshot, set *appsv1.StatefulSet, pod, other *corev1.Pod) []Cure {
	now := set.Spec.Template
	renewed := &corev1.Pod{ObjectMeta: now.ObjectMeta, Spec: now.Spec}
	renewed.Namespace = set.Namespace
	old := s.Outdated(set)
	if !slices.Contains(old, pod) || !slices.Contains(old, other) || !repels(pod, other, "") || repels(renewed, renewed, "") {
		return nil
	}
	return []Cure{stuck.Typed(kubecmd.Named(store.Pod, other.Namespace, pod.Name, other.Name).Delete(), "both still have the required anti-affinity of the old template; the new pods use the current template")}
}

// leftoverCure creates the last pod again that still has a rule which its set has given up, and keeps another pod off with it.
func leftoverCure(s *Snapshot, set *appsv1.StatefulSet, pod *corev1.Pod, nodes []*corev1.Node) []Cure {
	old := s.Outdated(set)
	for i := len(old) - 1; i >= 0; i-- {
		if other := old[i]; repels(other, pod, "") && slices.ContainsFunc(nodes, func(node *corev1.Node) bool { return node.Name == other.Spec.NodeName }) {
			return []Cure{stuck.RecreateCure(other, "it still has the old rule, which keeps "+pod.Name+" off the node")}
		}
	}
	return nil
}
