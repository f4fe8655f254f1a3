package nodes

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why/internal/stuck"
)

// pressed reports whether the taint of memory pressure keeps a pod off a node that it wants. To remove that taint does not help: the node controller
// puts it back (pkg/controller/nodelifecycle/node_lifecycle_controller.go:doNoScheduleTaintingPass).
func pressed(pod *corev1.Pod, node *corev1.Node) bool {
	return wants(pod, node) && slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeMemoryPressure && !tolerates(pod, &t) })
}

// UnderPressure adds to a finding about a pod without a node what uses the memory of the nodes that are too short of it.
func UnderPressure(s *Snapshot, pod *corev1.Pod, f *Finding) {
	if message, _ := Unscheduled(s, pod); message == "" {
		return
	}
	for _, node := range Reachable(s, pod) {
		if !pressed(pod, node) {
			continue
		}
		var users []string
		for other := range store.PodsOn(s.View, node.Name) {
			if !condition.PodTerminal(other) {
				users = append(users, snapshot.NameOf(other))
			}
		}
		f.Related = append(f.Related, stuck.ObjectOf(node))
		if len(users) > 0 {
			f.Details = append(f.Details, fmt.Sprintf("%s keeps that taint while it is low on memory, which %s %s", node.Name, words.And(users), words.Plural(len(users), "uses", "use")))
		}
		relieve := stuck.Manual("give " + node.Name + " more memory or reduce its pods' usage")
		relieve.Stays = true
		f.Cure = append(f.Cure, relieve)
	}
}

// tolerationCure lets the pods of a set go to a node under memory pressure.
func tolerationCure(set *appsv1.StatefulSet, pod *corev1.Pod, nodes []*corev1.Node) []Cure {
	if !slices.ContainsFunc(nodes, func(node *corev1.Node) bool { return pressed(pod, node) }) {
		return nil
	}
	path, value := "tolerations/-", `{"key":"`+corev1.TaintNodeMemoryPressure+`","operator":"Exists","effect":"NoSchedule"}`
	if len(set.Spec.Template.Spec.Tolerations) == 0 {
		path, value = strings.TrimSuffix(path, "/-"), "["+value+"]"
	}
	return []Cure{stuck.Typed(loosened(set, pod, `{"op":"add","path":"/spec/template/spec/`+path+`","value":`+value+`}`),
		"the node stays low on memory and its kubelet may evict pods", stuck.OthersWait(set))}
}
