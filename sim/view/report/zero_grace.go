package report

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// zeroGrace returns the cause and the fix if a pod ran twice because it had no grace period, and otherwise "".
func zeroGrace(rec *record.Recording, v *record.Violation) string {
	if v.Invariant != "one-process-per-identity" {
		return ""
	}
	at := slices.IndexFunc(rec.Doubles, func(d record.Double) bool { return d.Cluster == v.Cluster && d.From == v.At })
	if at < 0 {
		return ""
	}
	old := replacedPod(rec, &rec.Doubles[at])
	if old == nil || old.Spec.TerminationGracePeriodSeconds == nil || *old.Spec.TerminationGracePeriodSeconds != 0 {
		return ""
	}
	return "Cause: " + old.Name + " has terminationGracePeriodSeconds: 0, so Kubernetes replaces the pod " +
		"without waiting for its containers to stop. Fix: remove the field, which gives the pod 30 s."
}

// replacedPod returns the predecessor of the pod whose process began a double; nil if no frame has it.
func replacedPod(rec *record.Recording, d *record.Double) *corev1.Pod {
	namespace, name := trace.SplitName(d.Pod)
	var young *corev1.Pod
	for _, frame := range slices.Backward(rec.Of(d.Cluster).Frames) {
		if frame.At > d.From {
			continue
		}
		switch pod, exists := store.Get[*corev1.Pod](frame.Store, namespace, name); {
		case !exists:
		case young == nil:
			young = pod
		case pod.UID != young.UID:
			return pod
		}
	}
	return nil
}
