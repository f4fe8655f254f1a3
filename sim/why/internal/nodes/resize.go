package nodes

import (
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why/internal/stuck"
)

// NotResized explains a pod that runs with other resources than its spec requests.
func NotResized(s *Snapshot, pod *corev1.Pod) *Finding {
	c := PendingResize(pod)
	if c == nil || pod.DeletionTimestamp != nil || !s.Impatient(s.Since(c.LastTransitionTime.Time)) {
		return nil
	}
	f := &Finding{
		Goal:  stuck.PodGoal{Needs: stuck.PodResized},
		State: snapshot.StateOf(pod) + ", resize " + map[bool]string{true: "in progress", false: c.Reason}[c.Reason == corev1.PodReasonError], Since: s.Since(c.LastTransitionTime.Time), Forever: true, Details: []string{"the kubelet says: " + c.Message},
		Rule:   "A pod keeps its resources until its node can grant what its spec requests. The other pods on " + pod.Spec.NodeName + " leave too little.",
		Source: "pkg/kubelet/allocation/allocation_manager.go:handlePodResourcesResize",
	}
	switch c.Reason {
	case corev1.PodReasonInfeasible:
		f.Rule = "A pod cannot be resized beyond the size of its node. " + pod.Spec.NodeName + " is too small even without other pods."
	case corev1.PodReasonError:
		f.Rule = "The kubelet does not lower a memory limit below current usage. The resize stays in progress until usage falls or the container restarts."
		f.Source = "pkg/kubelet/kuberuntime/kuberuntime_manager.go:validateMemoryResizeAction; kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/#limitations"
	}
	if seq := resizedBy(s, pod); seq != 0 {
		f.From = []int{seq}
	}
	if has := granted(pod); has != nil {
		f.Cure = append(f.Cure, stuck.Typed(resizeTo(pod, has), "abandons the resize: the pod keeps its current resources"))
	}
	switch c.Reason {
	case corev1.PodReasonError:
		return f
	case corev1.PodReasonDeferred:
		f.Cure = append(f.Cure, stuck.Manual("move another pod off "+pod.Spec.NodeName+": the kubelet then resizes the pod"))
	}
	if set := s.SetOf(pod); set != nil && larger(s, pod) {
		patch := resourcesOf(&corev1.Pod{Spec: set.Spec.Template.Spec}, pod)
		f.Cure = append(f.Cure, stuck.Typed(stuck.Retemplated(set, `"containers":[`+patch+`]`).Then(kubecmd.On(pod).Delete()),
			"the new pod is scheduled to a node that has room for it", stuck.OthersWait(set)))
	} else {
		f.Rule += " No other node on which the pod can run has room for that either."
	}
	return f
}

// PendingResize is the condition of a resize that does not go on, or nil.
func PendingResize(pod *corev1.Pod) *corev1.PodCondition {
	if c := condition.Pod(&pod.Status, corev1.PodResizePending); c != nil && c.Status == corev1.ConditionTrue {
		return c
	}
	if c := condition.Pod(&pod.Status, corev1.PodResizeInProgress); c != nil && c.Status == corev1.ConditionTrue && c.Reason == corev1.PodReasonError {
		return c
	}
	return nil
}

// granted is a pod with the resources that its containers have; nil if its status does not say.
func granted(pod *corev1.Pod) *corev1.Pod {
	has := pod.DeepCopy()
	for i := range has.Spec.Containers {
		c := &has.Spec.Containers[i]
		for j := range pod.Status.ContainerStatuses {
			if status := &pod.Status.ContainerStatuses[j]; status.Name == c.Name {
				if status.Resources == nil {
					return nil
				}
				c.Resources = *status.Resources.DeepCopy()
			}
		}
	}
	return has
}

// larger reports whether another node would take a pod with the resources that its spec requests.
func larger(s *Snapshot, pod *corev1.Pod) bool {
	wants := pod.DeepCopy()
	wants.Spec.NodeName, wants.Status = "", corev1.PodStatus{}
	for node := range store.All[*corev1.Node](s.View) {
		if node.Name != pod.Spec.NodeName && len(Refusals(s, wants, node)) == 0 {
			return true
		}
	}
	return false
}
