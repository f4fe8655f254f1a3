package dumpfile

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
)

// missingPods returns a doubt if a workload reports Ready pods and the dump has none of them. It does not compare
// their numbers, because kinds are listed one after the other while pods come and go.
func missingPods(d *lang.Dump) []Doubt {
	pods := map[string][]labels.Labels{}
	for pod := range lang.Dumped[*corev1.Pod](d) {
		pods[pod.Namespace] = append(pods[pod.Namespace], labels.Set(pod.Labels))
	}
	var workloads []string
	for _, obj := range d.Objects {
		ready, labelSelector := readyCountAndSelector(obj)
		if ready == 0 || labelSelector == nil {
			continue
		}
		selector, err := metav1.LabelSelectorAsSelector(labelSelector)
		if err == nil && !slices.ContainsFunc(pods[obj.GetNamespace()], selector.Matches) {
			workloads = append(workloads, obj.GetNamespace()+"/"+obj.GetName())
		}
	}
	if len(workloads) == 0 {
		return nil
	}
	of := firstAndMore(workloads, "workload")
	return []Doubt{{"the status of " + of + " reports Ready pods that the dump lacks", toAdd(d, "pods")}}
}

// readyCountAndSelector returns how many Ready pods the status of a workload reports, and its selector.
func readyCountAndSelector(obj kinds.Object) (int32, *metav1.LabelSelector) {
	switch o := obj.(type) {
	case *appsv1.StatefulSet:
		return o.Status.ReadyReplicas, o.Spec.Selector
	case *appsv1.Deployment:
		return o.Status.ReadyReplicas, o.Spec.Selector
	case *appsv1.DaemonSet:
		return o.Status.NumberReady, o.Spec.Selector
	}
	return 0, nil
}
