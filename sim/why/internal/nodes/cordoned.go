package nodes

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/stuck"
)

// UnfinishedDrains reports the budgets that keep pods on the nodes which a dump has as cordoned. A dump does not show a drain, only what one
// leaves behind.
func UnfinishedDrains(s *Snapshot, earlier Earlier) (found []Finding) {
	if s.Rec.Scenario.From == nil {
		return nil
	}
	for node := range store.All[*corev1.Node](s.View) {
		was, _ := store.Get[*corev1.Node](s.Rec.Frames[0].Store, "", node.Name)
		if !node.Spec.Unschedulable || was == nil || !was.Spec.Unschedulable || !condition.NodeReady(node) ||
			beingDrained(s, node) {
			continue
		}
		for pod := range store.PodsOn(s.View, node.Name) {
			owner, budgets := metav1.GetControllerOfNoCopy(pod), BudgetsOf(s, pod)
			stays := owner != nil && owner.Kind == store.DaemonSet.String() || pod.DeletionTimestamp != nil || pod.Status.Phase != corev1.PodRunning
			known := slices.ContainsFunc(budgets, func(pdb *policyv1.PodDisruptionBudget) bool {
				return earlier.Of(stuck.ObjectOf(pdb)) != nil || stuck.Explains(found, stuck.ObjectOf(pdb))
			})
			if !stays && !known && (len(budgets) > 1 || len(budgets) == 1 && protects(budgets[0], pod)) {
				found = append(found, unfinishedDrain(s, earlier, pod, budgets)...)
			}
		}
	}
	return found
}

// protects reports whether a budget would refuse a drain the eviction of its pod (pkg/registry/core/pod/storage/eviction.go:Create).
func protects(pdb *policyv1.PodDisruptionBudget, pod *corev1.Pod) bool {
	always := pdb.Spec.UnhealthyPodEvictionPolicy != nil && *pdb.Spec.UnhealthyPodEvictionPolicy == policyv1.AlwaysAllow
	enough := pdb.Status.CurrentHealthy >= pdb.Status.DesiredHealthy && pdb.Status.DesiredHealthy > 0
	return pdb.Status.DisruptionsAllowed == 0 && (condition.PodReady(pod) || !always && !enough)
}

func unfinishedDrain(
	s *Snapshot, earlier Earlier, pod *corev1.Pod, budgets []*policyv1.PodDisruptionBudget,
) (found []Finding) {
	node, first := pod.Spec.NodeName, &record.Event{}
	if len(budgets) > 1 {
		found = rivals(s, pod, budgets, first)
	} else {
		if c := meta.FindStatusCondition(budgets[0].Status.Conditions, policyv1.DisruptionAllowedCondition); c != nil {
			first.At = s.Since(c.LastTransitionTime.Time)
		}
		found = refused(s, earlier, &Drain{Node: node, Pod: pod, first: first})
	}
	if len(found) == 0 {
		return nil
	}
	f := &found[0]
	f.Details = append(f.Details, node+" is cordoned and still has "+snapshot.NameOf(pod)+", so a drain of it cannot end; the dump does not show whether one runs")
	drain := stuck.Typed(kubecmd.Written(lang.Kubectl{Line: "drain " + node + " --ignore-daemonsets --delete-emptydir-data",
		Do: cmdline.Drain{Objects: cmdline.Objects(kubecmd.Nodes(node)), GracePeriod: -1, IgnoreDaemonSets: true, DeleteEmptyDir: true}}))
	for i, c := range f.Cure {
		if c.Typed() && c.Triable() && !c.Shell().Deletes(store.Pod, pod.Name) {
			f.Cure[i] = drain.After(c)
		}
	}
	// A manual fix, such as a new node, has no place for the drain after it. It is tried with the pod that needs it.
	f.Cure = slices.DeleteFunc(f.Cure, func(c Cure) bool { return c.Triable() && !c.Typed() })
	uncordon := kubecmd.Nodes(node).Uncordon()
	giveUp := stuck.Naming(uncordon, "to give up the drain instead: "+s.Command(uncordon))
	giveUp.Stays = true
	f.Cure = append(f.Cure, giveUp)
	return found
}
