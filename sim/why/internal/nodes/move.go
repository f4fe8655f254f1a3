package nodes

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"

	"statefulsim/controller/scheduler"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/software/profile"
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
		note := "restarts " + words.And(stuck.NamesOf(others)) + " on another node, which frees " + node.Name
		line := kubecmd.On(node).Cordon()
		for _, other := range others {
			line = line.Then(kubecmd.On(other).Delete(), untilReplaced(s, other))
			if owner := workload(s, other); servesAlone(owner) {
				note += "; " + stuck.ObjectOf(owner) + " has no other pod, and is down meanwhile"
			}
		}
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

// movable reports whether a pod comes back after its deletion, with all its data, and is not held by a PDB.
func movable(s *Snapshot, pod *corev1.Pod) bool {
	if !snapshot.Settled(pod) || untilReplaced(s, pod) == nil {
		return false
	}
	usedUp := func(pdb *policyv1.PodDisruptionBudget) bool { return pdb.Status.DisruptionsAllowed == 0 }
	return !slices.ContainsFunc(BudgetsOf(s, pod), usedUp) && !mayLoseData(pod) && CanMove(s, pod)
}

// mayLoseData reports whether a pod has a volume that does not follow it, or runs a known server without a PVC.
func mayLoseData(pod *corev1.Pod) bool {
	stays := func(v corev1.Volume) bool { return v.EmptyDir != nil || v.HostPath != nil || v.Ephemeral != nil }
	if slices.ContainsFunc(pod.Spec.Volumes, stays) {
		return true
	}
	w := &profile.Workload{Name: pod.Name, Namespace: pod.Namespace, Template: &corev1.PodTemplateSpec{Spec: pod.Spec}}
	isServer := func(c corev1.Container) bool { return profile.Builtin().Recognise(w, c.Name) != nil }
	return len(snapshot.ClaimsOf(pod)) == 0 && slices.ContainsFunc(pod.Spec.Containers, isServer)
}

// servesAlone reports whether a workload has only one Ready pod.
func servesAlone(owner store.Object) bool {
	set, isSet := owner.(*appsv1.StatefulSet)
	deployment, isDeployment := owner.(*appsv1.Deployment)
	return isSet && set.Status.ReadyReplicas == 1 || isDeployment && deployment.Status.ReadyReplicas == 1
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
