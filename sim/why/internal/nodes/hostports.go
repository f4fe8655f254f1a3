package nodes

import (
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/scheduler"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why/internal/stuck"
)

// takenPorts are the ports of a node that a pod asks for and that others have there.
func takenPorts(s *Snapshot, pod *corev1.Pod, node *corev1.Node) (why []string) {
	for other := range havingPorts(s, pod, node) {
		why = append(why, fmt.Sprintf("its host port %d is taken by %s", scheduler.SharedPort(pod, other), snapshot.NameOf(other)))
	}
	return why
}

// havingPorts yields the pods on a node that have a port of it which another pod asks for.
func havingPorts(s *Snapshot, pod *corev1.Pod, node *corev1.Node) func(yield func(*corev1.Pod) bool) {
	return func(yield func(*corev1.Pod) bool) {
		for other := range store.PodsOn(s.View, node.Name) {
			if other.UID != pod.UID && !condition.PodTerminal(other) && scheduler.SharedPort(pod, other) > 0 && !yield(other) {
				return
			}
		}
	}
}

// portCure gives up the host ports that a pod cannot have on some nodes, or lets its set be content with fewer pods. The last pod of the set that has one of them
// makes way only if it can go elsewhere.
func portCure(s *Snapshot, set *appsv1.StatefulSet, pod *corev1.Pod, nodes []*corev1.Node) (cure []Cure) {
	var last *corev1.Pod
	taken := false
	for _, node := range nodes {
		for other := range havingPorts(s, pod, node) {
			taken = true
			if s.SetOf(other) == set && (last == nil || identity.Ordinal(other) > identity.Ordinal(last)) {
				last = other
			}
		}
	}
	if !taken {
		return nil
	}
	if ops := withoutHostPorts(&set.Spec.Template.Spec); ops != "" {
		others := stuck.OthersWait(set)
		if others == "" && set.Spec.UpdateStrategy.Type == appsv1.RollingUpdateStatefulSetStrategyType {
			others = "the rollout then restarts the other pods too"
		}
		cure = append(cure, stuck.Typed(loosened(set, pod, ops), "clients of the node's port then need a Service, for example of type NodePort", others))
	}
	if last == nil {
		return cure
	}
	cure = append(cure, fewerCure(s, set, pod)...)
	if expendable(s, last) && CanMove(s, last) {
		cure = append(cure, stuck.Typed(kubecmd.On(last).Delete(), "takes down the running pod "+last.Name+" so that "+pod.Name+" can have the port; another node has room for it now"))
	}
	return cure
}

// withoutHostPorts is a JSON patch that takes the host ports out of a set's template; "" if it has none. With the host's network each port of a container is one of the
// node, whatever the template says (pkg/apis/core/v1/defaults.go:defaultHostNetworkPorts).
func withoutHostPorts(spec *corev1.PodSpec) string {
	var ops []string
	if spec.HostNetwork {
		return ""
	}
	for i := range spec.Containers {
		for j, port := range spec.Containers[i].Ports {
			if port.HostPort > 0 {
				ops = append(ops, fmt.Sprintf(`{"op":"remove","path":"/spec/template/spec/containers/%d/ports/%d/hostPort"}`, i, j))
			}
		}
	}
	return strings.Join(ops, ",")
}

// CanMove reports whether another node would accept a pod that runs.
func CanMove(s *Snapshot, pod *corev1.Pod) bool {
	for node := range store.All[*corev1.Node](s.View) {
		if node.Name != pod.Spec.NodeName && len(Refusals(s, pod, node)) == 0 {
			return true
		}
	}
	return false
}
