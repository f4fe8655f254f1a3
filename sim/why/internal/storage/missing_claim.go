package storage

import (
	snapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	csi "statefulsim/controller/addon/snapshot"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why/internal/stuck"
)

// MissingClaims are cures that create the claims again which a pod lacks, with their data.
func MissingClaims(s *Snapshot, pod *corev1.Pod, f *Finding) (cures []Cure) {
	for _, name := range snapshot.ClaimsOf(pod) {
		if _, there := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name); there {
			continue
		}
		if c := FromSnapshot(s, pod.Namespace, name, f); c != nil {
			cures = append(cures, *c)
		}
	}
	return cures
}

// FromSnapshot creates a claim that somebody has deleted again, with the newest snapshot that was taken of it; nil if
// there is none.
func FromSnapshot(s *Snapshot, namespace, name string, f *Finding) *Cure {
	var newest *snapshotv1.VolumeSnapshot
	for snap := range store.In[*snapshotv1.VolumeSnapshot](s.View, namespace) {
		of := snap.Spec.Source.PersistentVolumeClaimName
		if of != nil && *of == name && csi.Ready(snap) && snap.Status.CreationTime != nil && (newest == nil || newest.Status.CreationTime.Before(snap.Status.CreationTime)) {
			newest = snap
		}
	}
	was := ClaimAsItWas(s, namespace, name)
	if newest == nil || was == nil {
		return nil
	}
	again := &corev1.PersistentVolumeClaim{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: store.PersistentVolumeClaim.String()}, Spec: *was.Spec.DeepCopy()}
	again.Name, again.Namespace, again.Labels = was.Name, was.Namespace, was.Labels
	again.Spec.VolumeName, again.Spec.DataSourceRef = "", nil
	again.Spec.DataSource = &corev1.TypedLocalObjectReference{APIGroup: new("snapshot.storage.k8s.io"), Kind: "VolumeSnapshot", Name: newest.Name}
	file := stuck.AddFile(f, name, again)
	c := stuck.Applying(kubecmd.Apply(file), file, "the claim as it was before the deletion, but restored from snapshot "+newest.Name+", taken at "+s.Instant(s.Since(newest.Status.CreationTime.Time)))
	return &c
}

// ClaimAsItWas returns a claim, or what it was before it was deleted; nil if there was none.
func ClaimAsItWas(s *Snapshot, namespace, name string) *corev1.PersistentVolumeClaim {
	if claim, there := store.Get[*corev1.PersistentVolumeClaim](s.View, namespace, name); there {
		return claim
	}
	was, _ := s.LastDeleted(store.PersistentVolumeClaim, namespace, name)
	claim, _ := was.(*corev1.PersistentVolumeClaim)
	return claim
}
