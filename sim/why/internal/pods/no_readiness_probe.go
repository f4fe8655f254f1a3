package pods

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/nodes"
)

// unasked says why a rolling update went on past pods that do not work: without a readinessProbe a container is Ready as soon as it runs
// (pkg/kubelet/prober/prober_manager.go:UpdatePodStatus). It is "" if the update stopped at the first one.
func unasked(s *Snapshot, set *appsv1.StatefulSet, blocker *corev1.Pod) string {
	for i := range blocker.Spec.Containers {
		if blocker.Spec.Containers[i].ReadinessProbe != nil || set.Spec.MinReadySeconds > 0 {
			return ""
		}
	}
	for _, pod := range s.PodsOf(set) {
		if identity.Ordinal(pod) <= identity.Ordinal(blocker) || snapshot.Settled(pod) || snapshot.Revision(pod) != set.Status.UpdateRevision {
			continue
		}
		ready := s.LastAbout("Pod", snapshot.NameOf(pod), trace.VerbUpdate, trace.ReasonReady)
		for _, e := range s.Life(pod) { // the first time is the one that counts
			if e.Verb == trace.VerbUpdate && e.Reason == trace.ReasonReady {
				ready = e
				break
			}
		}
		if ready != nil {
			return fmt.Sprintf("the update did not stop at %s: without a readinessProbe a container is Ready as soon as it runs, so %s was briefly Ready at %s. With a readinessProbe or minReadySeconds the update waits there",
				pod.Name, pod.Name, s.Instant(ready.At))
		}
	}
	return ""
}

// PastItsBudget says that the controller has replaced a pod whose budget now lacks pods. It deletes pods, and only evictions ask a budget
// (kubernetes.io/docs/concepts/workloads/pods/disruptions/#pod-disruption-budgets). It is "" if no budget is short.
func PastItsBudget(s *Snapshot, pod *corev1.Pod) string {
	deleted := s.Event(s.Before(pod))
	if pod.DeletionTimestamp != nil {
		_, seq := deletionOf(s, pod)
		deleted = s.Event(seq)
	}
	if deleted == nil || deleted.Verb != trace.VerbDelete || deleted.Actor != "statefulset-controller" {
		return ""
	}
	for _, pdb := range nodes.BudgetsOf(s, pod) {
		if status := pdb.Status; status.CurrentHealthy < status.DesiredHealthy {
			return fmt.Sprintf("the PodDisruptionBudget %s requires %s and has %d. A budget limits only evictions: the StatefulSet controller deleted %s without consulting it",
				pdb.Name, words.Count(int(status.DesiredHealthy), "healthy pod"), status.CurrentHealthy, pod.Name)
		}
	}
	return ""
}
