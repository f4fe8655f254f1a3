package failures

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/scheduler"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/whatif/harm"
)

// doubtfulPods returns a restart for each workload with a running pod that may not come back: the scheduler would not place it again, its
// set has a newer template, or its claim is being deleted. Only the restart decides, since the pod may preempt others.
func doubtfulPods(view *store.View) (all []Failure) {
	trial, seen := scheduler.NewTrial(view), map[measure.Ref]bool{}
	nodes := slices.Collect(store.All[*corev1.Node](view))
	for pod := range store.All[*corev1.Pod](view) {
		of := measure.OwnerOf(pod, view)
		own, there := store.Get[*corev1.Node](view, "", pod.Spec.NodeName)
		if holdsDeletedClaim(pod, view) {
			all = append(all, Failure{Restart, pod.Namespace + "/" + pod.Name})
			continue
		}
		runs := there && condition.NodeReady(own) && condition.PodReady(pod) && pod.DeletionTimestamp == nil
		if !runs || seen[of] || slices.Contains([]string{"Pod", "DaemonSet", "Job"}, of.Kind) {
			continue
		}
		again := *pod
		again.Spec.NodeName = ""
		fits := func(node *corev1.Node) bool { return trial.Refused(&again, node.Name) == nil }
		trial.Remove(pod)
		if outdated(pod, of, view) || !fits(own) && !slices.ContainsFunc(nodes, fits) {
			seen[of], all = true, append(all, Failure{Restart, pod.Namespace + "/" + pod.Name})
		}
		trial.Put(pod, own.Name)
	}
	return all
}

func holdsDeletedClaim(pod *corev1.Pod, view *store.View) bool {
	return pod.Spec.NodeName != "" && pod.DeletionTimestamp == nil && slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
		if v.PersistentVolumeClaim == nil {
			return false
		}
		claim, there := store.Get[*corev1.PersistentVolumeClaim](view, pod.Namespace, v.PersistentVolumeClaim.ClaimName)
		return there && claim.DeletionTimestamp != nil
	})
}

func outdated(pod *corev1.Pod, of measure.Ref, view *store.View) bool {
	set, there := store.Get[*appsv1.StatefulSet](view, of.Namespace, of.Name)
	return there && of.Kind == "StatefulSet" && set.Status.UpdateRevision != "" &&
		pod.Labels[appsv1.StatefulSetRevisionLabel] != set.Status.UpdateRevision
}

// strandedVolumes returns the bound volumes that no node can use. Those of pods are left out, since these show in other ways.
func strandedVolumes(view *store.View) (all []harm.Harm) {
	used, nodes := map[store.Key]bool{}, slices.Collect(store.All[*corev1.Node](view))
	for pod := range store.All[*corev1.Pod](view) {
		for _, v := range pod.Spec.Volumes {
			if v.PersistentVolumeClaim != nil && !condition.PodTerminal(pod) {
				used[store.Key{Kind: store.PersistentVolumeClaim, Namespace: pod.Namespace, Name: v.PersistentVolumeClaim.ClaimName}] = true
			}
		}
	}
	for claim := range store.All[*corev1.PersistentVolumeClaim](view) {
		volume, bound := store.Get[*corev1.PersistentVolume](view, "", claim.Spec.VolumeName)
		if !bound || used[store.KeyOf(claim)] || slices.ContainsFunc(nodes, func(n *corev1.Node) bool { return pv.Reaches(volume, n) }) {
			continue
		}
		of := harm.Subject{Namespace: claim.Namespace, Kind: "PersistentVolumeClaim", Name: claim.Name}
		all = append(all, harm.Harm{Cause: harm.Cause{Kind: harm.StrandedVolume, Of: of, Place: harm.PlaceOf(volume)}, Effect: harm.Short, Lasts: true})
	}
	return all
}
