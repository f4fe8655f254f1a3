package storage

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// Expanded reports whether a claim has the size that it requests.
func Expanded(claim *corev1.PersistentVolumeClaim) bool {
	return claim.Status.Capacity.Storage().Cmp(*claim.Spec.Resources.Requests.Storage()) >= 0
}

// NotExpanded reports claims that request a larger volume and do not get it. One whose file system grows at its next mount waits by design.
func NotExpanded(s *Snapshot) (found []Finding) {
	for claim := range store.All[*corev1.PersistentVolumeClaim](s.View) {
		if claim.Status.Phase != corev1.ClaimBound || claim.DeletionTimestamp != nil || Expanded(claim) ||
			condition.ResizeStatus(&claim.Status) == corev1.PersistentVolumeClaimNodeResizePending {
			continue
		}
		asked := s.Last("PersistentVolumeClaim", snapshot.NameOf(claim), func(e *record.Event) bool { return e.Verb == trace.VerbUpdate && e.Actor == "kubectl" })
		if asked == nil || !s.Impatient(asked.At) {
			continue
		}
		f := Finding{
			State: fmt.Sprintf("%s of %s", claim.Status.Capacity.Storage(), claim.Spec.Resources.Requests.Storage()), Since: asked.At, Forever: true,
			Goal:   stuck.ExpandedGoal{},
			Source: "kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims", From: []int{asked.Seq},
		}
		if stuck.BlameOutage(s, &f, stuck.CsiDriver, "The CSI driver expands volumes") ||
			expansionFailed(s, claim, asked, &f) {
			found = append(found, stuck.Complete(s, stuck.ObjectOf(claim), f))
		}
	}
	return found
}

// expansionFailed explains a claim whose expansion the driver has refused since it was requested.
func expansionFailed(s *Snapshot, claim *corev1.PersistentVolumeClaim, asked *record.Event, f *Finding) bool {
	failed := s.LastAbout("PersistentVolumeClaim", snapshot.NameOf(claim), trace.VerbEvent, "VolumeResizeFailed")
	if failed == nil || failed.Seq < asked.Seq {
		return false
	}
	f.Details, f.From = []string{failed.Detail}, append(f.From, failed.Seq)
	if !strings.Contains(failed.Detail, "offline expansion") && !strings.Contains(failed.Detail, "code = FailedPrecondition") {
		f.Rule = "The CSI driver refuses a volume of this size. The claim keeps its current size."
		f.Cure = []Cure{stuck.Manual("request a size that the driver accepts: you can lower the request, but it must stay above the current " + claim.Status.Capacity.Storage().String())}
		return true
	}
	f.Rule = "The CSI driver expands a volume only while no pod uses it."
	for _, pod := range s.Users(claim) {
		if set := s.SetOf(pod); set != nil {
			f.Cure = append(f.Cure, stuck.Manual("scale "+set.Name+" down until "+pod.Name+" is gone, wait for the claim's condition FileSystemResizePending, then scale back up",
				"deleting the pod is not enough: the set recreates it at once"))
		}
	}
	if f.Cure == nil {
		f.Cure = []Cure{stuck.Manual("stop the pods that use the claim until it has the condition FileSystemResizePending")}
	}
	return true
}
