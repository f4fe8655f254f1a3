// Package admission decides what the API server accepts beyond validation. It fills in priorities, service accounts and default
// requests, and rejects objects that refer to something missing or exceed a limit. Its functions keep no state. Their errors
// have the wording of Kubernetes' admission plugins; the API server puts the object's name in front.
package admission

import (
	"cmp"
	"fmt"
	"iter"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// DefaultAccount is the ServiceAccount of pods that name none. A controller creates one in each namespace.
const DefaultAccount = "default"

// Account gives a new pod its service account, which has to exist.
// Source: plugin/pkg/admission/serviceaccount/admission.go:Admit.
func Account(pod *corev1.Pod, exists func(name string) bool) error {
	pod.Spec.ServiceAccountName = cmp.Or(pod.Spec.ServiceAccountName, DefaultAccount)
	pod.Spec.DeprecatedServiceAccount = pod.Spec.ServiceAccountName
	if name := pod.Spec.ServiceAccountName; name != DefaultAccount && !exists(name) {
		// Upstream's message, which sim why reads.
		return fmt.Errorf("error looking up service account %s/%s: serviceaccount %q not found", pod.Namespace, name, name)
	}
	return nil
}

// Priority gives a new pod the priority of its class, or of the default class if it names none. A class that it names has to
// exist.
// Source: plugin/pkg/admission/priority/admission.go:admitPod, establishPriority.
func Priority(pod *corev1.Pod, classes iter.Seq[*schedulingv1.PriorityClass]) error {
	name, value, policy := pod.Spec.PriorityClassName, int32(0), new(corev1.PreemptLowerPriority)
	class := classOf(name, classes)
	switch {
	case class != nil:
		name, value, policy = class.Name, class.Value, class.PreemptionPolicy
	case name != "":
		return fmt.Errorf("no PriorityClass with name %v was found", name) // upstream's message, which sim why reads
	}
	if given := pod.Spec.Priority; given != nil && *given != value {
		return fmt.Errorf("the integer value of priority (%d) must not be provided in pod spec; priority admission controller computed %d from the given PriorityClass name", *given, value)
	}
	pod.Spec.PriorityClassName, pod.Spec.Priority = name, &value
	if policy == nil {
		return nil
	}
	if given := pod.Spec.PreemptionPolicy; given != nil && *given != *policy {
		return fmt.Errorf("the string value of PreemptionPolicy (%s) must not be provided in pod spec; priority admission controller computed %s from the given PriorityClass name", *given, *policy)
	}
	pod.Spec.PreemptionPolicy = new(*policy)
	return nil
}

// classOf returns the class with that name, or for "" the default one. Of several defaults it returns the one with the lowest
// value.
func classOf(name string, classes iter.Seq[*schedulingv1.PriorityClass]) (found *schedulingv1.PriorityClass) {
	for class := range classes {
		switch {
		case name != "" && class.Name == name:
			return class
		case name == "" && class.GlobalDefault && (found == nil || found.Value > class.Value):
			found = class
		}
	}
	return found
}

// OneDefault rejects a second default PriorityClass.
// Source: plugin/pkg/admission/priority/admission.go:validatePriorityClass.
func OneDefault(class *schedulingv1.PriorityClass, classes iter.Seq[*schedulingv1.PriorityClass]) error {
	if other := classOf("", classes); class.GlobalDefault && other != nil && other.Name != class.Name {
		return fmt.Errorf("PriorityClass %v is already marked as default. Only one default can exist", other.Name)
	}
	return nil
}

// The limits of priorities: users can define classes up to the first, and system classes begin at the second.
// Source: pkg/apis/scheduling/types.go.
const (
	HighestUserPriority    = 1_000_000_000
	SystemCriticalPriority = 2 * HighestUserPriority
)

// SystemClasses returns the priority classes that every cluster has.
// Source: pkg/apis/scheduling/v1/helpers.go:systemPriorityClasses.
func SystemClasses() []*schedulingv1.PriorityClass {
	system := func(name string, value int32, description string) *schedulingv1.PriorityClass {
		return &schedulingv1.PriorityClass{ObjectMeta: metav1.ObjectMeta{Name: name}, Value: value, Description: description,
			PreemptionPolicy: new(corev1.PreemptLowerPriority)}
	}
	return []*schedulingv1.PriorityClass{
		system("system-node-critical", SystemCriticalPriority+1000,
			"Used for system critical pods that must not be moved from their current node."),
		system("system-cluster-critical", SystemCriticalPriority,
			"Used for system critical pods that must run in the cluster, but can be moved to another node if necessary."),
	}
}
