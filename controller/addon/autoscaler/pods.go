package autoscaler

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	scheduling "k8s.io/component-helpers/scheduling/corev1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
)

// movable returns the pods that must leave a node before it is removed. It leaves out pods of DaemonSets and those that do not count.
func movable(node string, view *store.View, now time.Time) (pods []*corev1.Pod) {
	for pod := range store.PodsOn(view, node) {
		owner := metav1.GetControllerOfNoCopy(pod)
		_, mirror := pod.Annotations[corev1.MirrorPodAnnotationKey]
		if !mirror && !condition.PodTerminal(pod) && (owner == nil || owner.Kind != "DaemonSet") && !ignored(pod, now) {
			pods = append(pods, pod)
		}
	}
	return pods
}

// ignored reports whether a pod does not count: its priority is so low that it may be killed at any time, or it should have ended
// (pkg/core/utils/expendable.go, pkg/utils/drain/drain.go:IsPodLongTerminating).
func ignored(pod *corev1.Pod, now time.Time) bool {
	grace := int64(corev1.DefaultTerminationGracePeriodSeconds)
	if own := pod.Spec.TerminationGracePeriodSeconds; own != nil {
		grace = *own
	}
	return expendable(pod) || pod.DeletionTimestamp != nil && pod.DeletionTimestamp.Add(time.Duration(grace)*time.Second+longTerminating).Before(now)
}

func expendable(pod *corev1.Pod) bool { return scheduling.PodPriority(pod) < lowestPriority }

// replicated are the controllers that replace their pods elsewhere. Pods of all others prevent the removal of their node, unless
// they are marked as safe to evict (--skip-nodes-with-custom-controller-pods).
var replicated = map[string]bool{"ReplicationController": true, "Job": true, "ReplicaSet": true, "StatefulSet": true}

// budgets is how many more pods the PodDisruptionBudgets let go.
type budgets struct {
	view *store.View
	left map[*policyv1.PodDisruptionBudget]int32
}

func budgetsOf(view *store.View) budgets {
	b := budgets{view, map[*policyv1.PodDisruptionBudget]int32{}}
	for budget := range store.All[*policyv1.PodDisruptionBudget](view) {
		b.left[budget] = budget.Status.DisruptionsAllowed
	}
	return b
}

// of returns the budgets of a pod.
func (b budgets) of(pod *corev1.Pod) (all []*policyv1.PodDisruptionBudget) {
	for budget := range store.In[*policyv1.PodDisruptionBudget](b.view, pod.Namespace) {
		selector, err := metav1.LabelSelectorAsSelector(budget.Spec.Selector)
		if err == nil && selector.Matches(labels.Set(pod.Labels)) {
			all = append(all, budget)
		}
	}
	return all
}

// spend counts pods that will go.
func (b budgets) spend(pods []*corev1.Pod) {
	for _, pod := range pods {
		for _, budget := range b.of(pod) {
			b.left[budget]--
		}
	}
}

// keep returns why one of some pods prevents the removal of their node, or "".
func (b budgets) keep(pods []*corev1.Pod, now time.Time) string {
	for _, pod := range pods {
		if why := b.keeps(pod, now); why != "" {
			return why
		}
	}
	return ""
}

// keeps returns why a pod prevents the removal of its node, or "". The first rule that applies decides
// (pkg/simulator/drainability/rules/rules.go:Default).
func (b budgets) keeps(pod *corev1.Pod, now time.Time) string {
	own := b.of(pod)
	owner := metav1.GetControllerOfNoCopy(pod)
	switch {
	case pod.Annotations[safeToEvict] == "true", pod.Annotations[safeToEvict] == whenCompleted:
		return ""
	case owner == nil || !replicated[owner.Kind]:
		return fmt.Sprintf("%s/%s is not replicated", pod.Namespace, pod.Name)
	case pod.Namespace == metav1.NamespaceSystem && len(own) == 0:
		if now.After(pod.CreationTimestamp.Add(systemPods)) {
			return ""
		}
		return "non-daemonset, non-mirrored, non-pdb-assigned kube-system pod present: " + pod.Name
	case pod.Annotations[safeToEvict] == "false":
		return "pod annotated as not safe to evict present: " + pod.Name
	case keepsLocally(pod):
		return "pod with local storage present: " + pod.Name
	case slices.ContainsFunc(own, func(budget *policyv1.PodDisruptionBudget) bool { return b.left[budget] < 1 }):
		return fmt.Sprintf("not enough pod disruption budget to move %s/%s", pod.Namespace, pod.Name)
	}
	return ""
}

// keepsLocally reports whether a pod has volumes that are lost with its node and are not marked as safe to lose.
func keepsLocally(pod *corev1.Pod) bool {
	worthless := strings.Split(pod.Annotations[safeLocalVolume], ",")
	return slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
		local := v.HostPath != nil || v.EmptyDir != nil && v.EmptyDir.Medium != corev1.StorageMediumMemory
		return local && !slices.Contains(worthless, v.Name)
	})
}
