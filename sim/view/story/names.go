package story

import (
	"cmp"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
)

// The simulated databases use the label roleLabel to show their roles. Its value is primaryRole for the primary.
const (
	roleLabel   = "role"
	primaryRole = "primary"
)

// CompareNames compares names by the text before a trailing number, and then by the value of the number.
func CompareNames(a, b string) int {
	headA, numberA := splitNumber(a)
	headB, numberB := splitNumber(b)
	return cmp.Or(strings.Compare(headA, headB), cmp.Compare(len(numberA), len(numberB)), strings.Compare(numberA, numberB))
}

// splitNumber splits off the digits at the end of a name.
func splitNumber(name string) (head, digits string) {
	i := len(name)
	for i > 0 && '0' <= name[i-1] && name[i-1] <= '9' {
		i--
	}
	return name[:i], name[i:]
}

// revision returns the hash of a pod's ControllerRevision, without the name of its set.
func revision(pod *corev1.Pod) string {
	return revisionHash(pod.Labels[appsv1.ControllerRevisionHashLabelKey])
}

// revisionHash removes the name of the set from the name of a ControllerRevision.
func revisionHash(name string) string { return name[strings.LastIndexByte(name, '-')+1:] }

// restartsOf counts the restarts of a pod's containers.
func restartsOf(pod *corev1.Pod) (n int32) {
	for i := range pod.Status.ContainerStatuses {
		n += pod.Status.ContainerStatuses[i].RestartCount
	}
	return n
}

// podState derives the state of a pod from what kubectl shows. everReady says whether the pod has been Ready since its containers started.
func podState(pod *corev1.Pod, everReady bool) State {
	status := condition.PodStatus(pod)
	switch {
	case pod.DeletionTimestamp != nil, status == "Completed", status == "Succeeded":
		return Ending
	case pod.Spec.NodeName == "":
		return Waiting
	case condition.PodReady(pod) && pod.Labels[roleLabel] == primaryRole:
		return Primary
	case condition.PodReady(pod):
		return Serving
	case troubled(status):
		return Failed
	case everReady:
		return Unready
	}
	return Starting
}

// troubled reports whether a status shown by kubectl means that something went wrong. Every other status is part of the normal start of a pod.
func troubled(status string) bool {
	switch status {
	case "Pending", "Running", "NotReady", "ContainerCreating", "PodInitializing":
		return false
	}
	done, isInit := strings.CutPrefix(status, "Init:")
	return !isInit || !strings.Contains(done, "/")
}
