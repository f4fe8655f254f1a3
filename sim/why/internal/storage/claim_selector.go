package storage

import (
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/stuck"
)

// selects explains a claim that is to take a volume which exists, and asks a provisioner for a new one.
func selects(s *Snapshot, claim *corev1.PersistentVolumeClaim, failed *record.Event, f *Finding) bool {
	if claim.Spec.Selector == nil {
		return false
	}
	class := "the class " + pv.ClassOf(claim)
	if is, known := store.Get[*storagev1.StorageClass](s.View, "", pv.ClassOf(claim)); known && is.Annotations["storageclass.kubernetes.io/is-default-class"] == "true" {
		class = "the default class"
	}
	f.Rule = "A claim with a selector binds only to an existing volume: no provisioner creates one for it. This claim has " + class + ", whose provisioner cannot help."
	f.Source = "kubernetes.io/docs/concepts/storage/persistent-volumes/#selector"
	f.Details, f.From = []string{failed.Detail}, append(f.From, failed.Seq)
	remake := `delete the claim and recreate it with the class of the volumes that it selects: storageClassName: "" if they have none`
	if !selectable(s, claim) {
		remake = "first give a PersistentVolume the labels that the claim selects: none has them. Then " + remake
	}
	f.Cure = []Cure{stuck.Manual(remake)}
	return true
}

// selectable reports whether some volume has the labels that a claim selects.
func selectable(s *Snapshot, claim *corev1.PersistentVolumeClaim) bool {
	selector, err := metav1.LabelSelectorAsSelector(claim.Spec.Selector)
	for volume := range store.All[*corev1.PersistentVolume](s.View) {
		if err == nil && selector.Matches(labels.Set(volume.Labels)) {
			return true
		}
	}
	return false
}
