package printers

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/store"
)

func init() {
	register(claimCells, 1, "NAME", "STATUS", "VOLUME", "CAPACITY", "ACCESS MODES", "STORAGECLASS", "VOLUMEATTRIBUTESCLASS", "AGE", "VOLUMEMODE")
	register(volumeCells, 1, "NAME", "CAPACITY", "ACCESS MODES", "RECLAIM POLICY", "STATUS", "CLAIM", "STORAGECLASS", "VOLUMEATTRIBUTESCLASS", "REASON", "AGE", "VOLUMEMODE")
	register(classCells, 0, "NAME", "PROVISIONER", "RECLAIMPOLICY", "VOLUMEBINDINGMODE", "ALLOWVOLUMEEXPANSION", "AGE")
	register(attachmentCells, 0, "NAME", "ATTACHER", "PV", "NODE", "ATTACHED", "AGE")
}

// claimCells returns a claim's row: capacity and access modes are shown only once a volume is named, even if that is not bound
// yet.
// Source: pkg/printers/internalversion/printers.go:printPersistentVolumeClaim.
func claimCells(claim *corev1.PersistentVolumeClaim, now time.Time) []string {
	phase, capacity, modes := string(claim.Status.Phase), "", ""
	if claim.DeletionTimestamp != nil {
		phase = "Terminating"
	}
	if claim.Spec.VolumeName != "" {
		modes, capacity = accessModes(claim.Status.AccessModes), size(claim.Status.Capacity)
	}
	class, annotated := claim.Annotations[corev1.BetaStorageClassAnnotation]
	if !annotated {
		class = orEmpty(claim.Spec.StorageClassName)
	}
	return []string{
		claim.Name, phase, claim.Spec.VolumeName, capacity, modes, class, orUnset(claim.Spec.VolumeAttributesClassName),
		age(claim.CreationTimestamp, now), orUnset(claim.Spec.VolumeMode),
	}
}

// Source: pkg/printers/internalversion/printers.go:printPersistentVolume.
func volumeCells(volume *corev1.PersistentVolume, now time.Time) []string {
	phase, claim := string(volume.Status.Phase), ""
	if volume.DeletionTimestamp != nil {
		phase = "Terminating"
	}
	if ref := volume.Spec.ClaimRef; ref != nil {
		claim = ref.Namespace + "/" + ref.Name
	}
	class, annotated := volume.Annotations[corev1.BetaStorageClassAnnotation]
	if !annotated {
		class = volume.Spec.StorageClassName
	}
	return []string{
		volume.Name, size(volume.Spec.Capacity), accessModes(volume.Spec.AccessModes), string(volume.Spec.PersistentVolumeReclaimPolicy),
		phase, claim, class, orUnset(volume.Spec.VolumeAttributesClassName), volume.Status.Reason,
		age(volume.CreationTimestamp, now), orUnset(volume.Spec.VolumeMode),
	}
}

// size returns the storage in a list of resources, or "0" if it has none.
func size(resources corev1.ResourceList) string {
	storage := resources[corev1.ResourceStorage]
	return storage.String()
}

// accessModes returns the short forms of access modes, in Kubernetes' order.
// Source: pkg/apis/core/helper/helpers.go:GetAccessModesAsString.
func accessModes(modes []corev1.PersistentVolumeAccessMode) string {
	var short []string
	for _, m := range []struct {
		mode  corev1.PersistentVolumeAccessMode
		short string
	}{
		{corev1.ReadWriteOnce, "RWO"}, {corev1.ReadOnlyMany, "ROX"}, {corev1.ReadWriteMany, "RWX"}, {corev1.ReadWriteOncePod, "RWOP"},
	} {
		if slices.Contains(modes, m.mode) {
			short = append(short, m.short)
		}
	}
	return strings.Join(short, ",")
}

func orUnset[T ~string](s *T) string {
	if s == nil {
		return "<unset>"
	}
	return string(*s)
}

// Source: pkg/printers/internalversion/printers.go:printStorageClassInternal.
func classCells(class *storagev1.StorageClass, now time.Time) []string {
	policy, mode := string(corev1.PersistentVolumeReclaimDelete), string(storagev1.VolumeBindingImmediate)
	if class.ReclaimPolicy != nil {
		policy = string(*class.ReclaimPolicy)
	}
	if class.VolumeBindingMode != nil {
		mode = string(*class.VolumeBindingMode)
	}
	expansion := class.AllowVolumeExpansion != nil && *class.AllowVolumeExpansion
	return []string{class.Name, class.Provisioner, policy, mode, strconv.FormatBool(expansion), age(class.CreationTimestamp, now)}
}

// defaultClass returns the index of the storage class for claims without a class, or -1. If several claim to be the default, it
// is the latest, and among equally old ones the first by name.
// Source: pkg/printers/internalversion/printers.go:getEffectiveDefaultStorageClass.
func defaultClass(objects []store.Object) int {
	var chosen *storagev1.StorageClass
	at := -1
	for i, obj := range objects {
		class, is := obj.(*storagev1.StorageClass)
		if !is {
			return -1
		}
		if saysDefault(class) && (chosen == nil || before(class, chosen)) {
			chosen, at = class, i
		}
	}
	return at
}

// before orders default classes by precedence.
func before(a, b *storagev1.StorageClass) bool {
	return cmp.Or(b.CreationTimestamp.Compare(a.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name)) < 0
}

// Source: pkg/apis/storage/util/helpers.go:IsDefaultAnnotation.
func saysDefault(class *storagev1.StorageClass) bool {
	return class.Annotations["storageclass.kubernetes.io/is-default-class"] == "true" ||
		class.Annotations["storageclass.beta.kubernetes.io/is-default-class"] == "true"
}

// Source: pkg/printers/internalversion/printers.go:printVolumeAttachment.
func attachmentCells(attachment *storagev1.VolumeAttachment, now time.Time) []string {
	return []string{
		attachment.Name, attachment.Spec.Attacher, orEmpty(attachment.Spec.Source.PersistentVolumeName), attachment.Spec.NodeName,
		strconv.FormatBool(attachment.Status.Attached), age(attachment.CreationTimestamp, now),
	}
}
