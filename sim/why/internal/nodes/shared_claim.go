package nodes

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why/internal/stuck"
)

// SharedClaim explains a pod that waits for a claim which its set's template gives to every pod, and which another pod of the set has. It reports whether that is so.
func SharedClaim(s *Snapshot, pod *corev1.Pod, claim string, f *Finding) bool {
	set := s.SetOf(pod)
	shared, there := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, claim)
	if set == nil || !there || !slices.ContainsFunc(s.Users(shared), func(other *corev1.Pod) bool {
		return other != pod && other.Spec.NodeName != "" && s.SetOf(other) == set
	}) {
		return false
	}
	next := stuck.AsManifest(set)
	volumes := next.Spec.Template.Spec.Volumes
	at := slices.IndexFunc(volumes, func(v corev1.Volume) bool {
		return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim
	})
	if at < 0 {
		return false
	}
	own := corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: volumes[at].Name},
		Spec: corev1.PersistentVolumeClaimSpec{AccessModes: shared.Spec.AccessModes, Resources: shared.Spec.Resources, StorageClassName: shared.Spec.StorageClassName}}
	next.Spec.VolumeClaimTemplates, next.Spec.Template.Spec.Volumes = append(next.Spec.VolumeClaimTemplates, own), slices.Delete(volumes, at, at+1)
	f.Rule += " The template of " + set.Name + " gives this one claim to all of its pods. Only volumeClaimTemplates give each pod its own."
	anew := stuck.Remade(stuck.AsManifest(set), next)
	f.Needs(anew.Files)
	f.Cure = []Cure{
		anew.Cure(kubecmd.On(set).Delete(), nil, "the same StatefulSet, but with "+own.Name+" in its volumeClaimTemplates instead of its volumes",
			"each pod starts with an empty volume: the data stays on the claim "+claim+", so copy it from there"),
		stuck.Typed(kubecmd.On(set).Scale(1), "if one pod is enough and no autoscaler adds others"),
	}
	return true
}
