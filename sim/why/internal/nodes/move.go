package nodes

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/scheduler"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/stuck"
)

// mostCleared is on how many nodes moveCure looks for pods to move.
const mostCleared = 10

// moveCure frees one of some nodes for a pod, by moving pods that can run elsewhere. The node is cordoned meanwhile,
// or the scheduler might put them back.
func moveCure(s *Snapshot, pod *corev1.Pod, nodes []*corev1.Node) []Cure {
	for _, node := range nodes[:min(len(nodes), mostCleared)] {
		others := toMove(s, pod, node)
		if len(others) == 0 {
			continue
		}
		line := kubecmd.On(node).Cordon()
		for _, other := range others {
			line = line.Then(kubecmd.On(other).Delete(), untilReplaced(s, other))
		}
		note := "restarts " + words.And(stuck.NamesOf(others)) + " on another node, which frees " + node.Name
		return []Cure{stuck.Typed(line.Then(kubecmd.On(node).Uncordon()), note)}
	}
	return nil
}

// toMove returns the pods without which a pod fits on a node, or nil unless all of them fit elsewhere.
func toMove(s *Snapshot, pod *corev1.Pod, node *corev1.Node) (needed []*corev1.Pod) {
	type key struct{}
	trial := stuck.Cached(s, key{}, func() *scheduler.Trial { return scheduler.NewTrial(s.View) })
	fits := func() bool { return len(trial.Refused(pod, node.Name)) == 0 }
	candidates := record.Only(slices.Collect(store.PodsOn(s.View, node.Name)), func(other *corev1.Pod) bool {
		return movable(s, other)
	})
	for _, other := range candidates {
		trial.Remove(other)
	}
	defer func() { // other pods use the same trial
		trial.Remove(pod)
		for _, other := range candidates {
			trial.Remove(other)
			trial.Put(other, node.Name)
		}
	}()
	if !fits() {
		return nil
	}
	for _, other := range candidates {
		trial.Put(other, node.Name)
		if !fits() {
			trial.Remove(other)
			needed = append(needed, other)
		}
	}
	trial.Put(pod, node.Name)
	for _, other := range needed {
		successor := *other
		successor.Spec.NodeName = ""
		if trial.Place(&successor) == "" {
			return nil
		}
	}
	return needed
}

// movable reports whether a pod comes back after its deletion, leaves no files behind, and is not held by a PDB.
func movable(s *Snapshot, pod *corev1.Pod) bool {
	onNode := func(v corev1.Volume) bool { return v.EmptyDir != nil || v.HostPath != nil }
	if !snapshot.Settled(pod) || untilReplaced(s, pod) == nil || slices.ContainsFunc(pod.Spec.Volumes, onNode) {
		return false
	}
	for pdb := range store.In[*policyv1.PodDisruptionBudget](s.View, pod.Namespace) {
		selector, err := metav1.LabelSelectorAsSelector(pdb.Spec.Selector)
		if err == nil && pdb.Status.DisruptionsAllowed == 0 && selector.Matches(labels.Set(pod.Labels)) {
			return false
		}
	}
	return CanMove(s, pod)
}

// untilReplaced returns the command that waits for the successor of a deleted pod, or nil if it gets none elsewhere.
func untilReplaced(s *Snapshot, pod *corev1.Pod) kubecmd.Line {
	switch owner := workload(s, pod).(type) {
	case *appsv1.StatefulSet:
		return kubecmd.On(pod).Wait(kubecmd.Patiently, kubecmd.Created, kubecmd.Ready)
	case *appsv1.Deployment:
		asBefore := kubecmd.Has(fmt.Sprint(owner.Status.ReadyReplicas), "status", "readyReplicas")
		return kubecmd.On(owner).Wait(kubecmd.Patiently, asBefore)
	}
	return nil
}
