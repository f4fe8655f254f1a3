package rules

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// ByHand are volumes without a class that somebody has written for claims without one. They are used only in a cluster that has no default StorageClass: otherwise each such
// claim asks that class for a new volume (https://kubernetes.io/docs/concepts/storage/persistent-volumes/#class-1).
type ByHand struct {
	Volumes []string
	claims  []string // with their namespaces
}

// unclassed reports whether a claim says nothing of its class.
func unclassed(claim *corev1.PersistentVolumeClaim) bool {
	_, says := claim.Annotations[corev1.BetaStorageClassAnnotation]
	return claim.Spec.StorageClassName == nil && !says
}

// Unprovisioned finds them. If they are not enough for all such claims, the cluster has to have a default class, and nobody uses them. A claim that selects volumes by label is told
// to name the class.
func (m *Manifests) Unprovisioned() (found ByHand) {
	if m.hasDefaultClass() {
		return ByHand{}
	}
	for _, p := range m.pairs(true) {
		switch {
		case !unclassed(p.claim):
		case p.volume.Object == nil, p.claim.Spec.Selector != nil:
			return ByHand{}
		default:
			found.Volumes = append(found.Volumes, p.volume.Object.GetName())
			found.claims = append(found.claims, trace.Name(p.claim.Namespace, p.claim.Name))
		}
	}
	return found
}

// Bind gives the claims those volumes, as in such a cluster.
func (b ByHand) Bind(objects []scenarios.Manifest) {
	for _, o := range objects {
		switch object := o.Object.(type) {
		case *corev1.PersistentVolumeClaim:
			if slices.Contains(b.claims, trace.Name(object.Namespace, object.Name)) {
				object.Spec.StorageClassName = new(string)
			}
		case *appsv1.StatefulSet:
			for i := range object.Spec.VolumeClaimTemplates {
				template := &object.Spec.VolumeClaimTemplates[i]
				if slices.Contains(b.claims, trace.Name(object.Namespace, template.Name+"-"+identity.PodName(object, identity.Start(object)))) {
					template.Spec.StorageClassName = new(string)
				}
			}
		}
	}
}

// String says what is assumed.
func (b ByHand) String() string {
	return "the cluster has no default StorageClass, so claims without a class bind to the volumes without one (" + strings.Join(b.Volumes, ", ") + "); a cluster with a default class does not use these volumes"
}
