package snapshot

import (
	"errors"
	"slices"

	groupv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumegroupsnapshot/v1"
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
)

// deletable reports whether a snapshot is being deleted and waits for this controller (pkg/utils/util.go:IsSnapshotDeletionCandidate).
func deletable(snapshot *volumesnapshotv1.VolumeSnapshot) bool {
	return snapshot.DeletionTimestamp != nil &&
		(slices.Contains(snapshot.Finalizers, SourceFinalizer) || slices.Contains(snapshot.Finalizers, BoundFinalizer))
}

// delete lets a snapshot go, with its content if that has the policy Delete
// (snapshot_controller.go:processSnapshotWithDeletionTimestamp, checkandRemoveSnapshotFinalizersAndCheckandDeleteContent).
func (s sync) delete(snapshot *volumesnapshotv1.VolumeSnapshot) error {
	if !deletable(snapshot) {
		return nil
	}
	name := BoundTo(snapshot)
	if name == "" {
		name = contentName(snapshot)
	}
	content, ok := s.content(name)
	ok = ok && PointsTo(content, snapshot)
	if ok && s.restoring(snapshot) {
		s.warn(snapshot, "SnapshotDeletePending", "Snapshot is being used to restore a PVC")
		return errors.New("snapshot " + key(snapshot) + " is in use (being used to restore a PVC), will retry deletion")
	}
	if group := snapshot.Status; group != nil && group.VolumeGroupSnapshotName != nil {
		if _, there := store.Get[*groupv1.VolumeGroupSnapshot](s.cache, snapshot.Namespace, *group.VolumeGroupSnapshotName); there {
			message := "deletion of the individual volume snapshot " + key(snapshot) + " is not allowed as it belongs to group snapshot " +
				snapshot.Namespace + "/" + *group.VolumeGroupSnapshotName +
				". Deleting the group snapshot will trigger the deletion of all the individual volume snapshots that are part of the group."
			s.warn(snapshot, "SnapshotDeletePending", message)
			return errors.New(message)
		}
	}
	removed := []string{SourceFinalizer, MemberFinalizer, BoundFinalizer}
	if ok {
		if err := s.markDeleted(content); err != nil {
			return err
		}
		if content.Spec.DeletionPolicy == volumesnapshotv1.VolumeSnapshotContentDelete {
			removed = removed[:2] // the snapshot outlives its content
			if err := s.api.Delete(store.KeyOf(content), store.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
				s.warn(snapshot, "SnapshotContentObjectDeleteError", "Failed to delete snapshot content API object")
				return err
			}
		}
	}
	return s.release(snapshot, removed)
}

// release removes finalizers of a snapshot that is being deleted. Its claim goes first: nobody would release that later
// (snapshot_controller.go:removeSnapshotFinalizer).
func (s sync) release(snapshot *volumesnapshotv1.VolumeSnapshot, finalizers []string) error {
	if err := s.releaseClaim(snapshot, snapshot.Name); err != nil {
		s.warn(snapshot, "ErrorPVCFinalizer", "Error check and remove PVC Finalizer for VolumeSnapshot")
		return err
	}
	next := snapshot.DeepCopy()
	next.Finalizers = without(next.Finalizers, finalizers...)
	if _, err := keep(s, s.api.Update, next); err != nil {
		return updateError(snapshot.Name, err)
	}
	return nil
}

// restoring reports whether a claim waits for a volume from the snapshot (snapshot_controller.go:isVolumeBeingCreatedFromSnapshot).
func (s sync) restoring(snapshot *volumesnapshotv1.VolumeSnapshot) bool {
	for claim := range store.In[*corev1.PersistentVolumeClaim](s.cache, snapshot.Namespace) {
		from := claim.Spec.DataSource
		if from != nil && from.Name == snapshot.Name && from.Kind == store.VolumeSnapshot.String() &&
			from.APIGroup != nil && *from.APIGroup == volumesnapshotv1.GroupName && claim.Status.Phase == corev1.ClaimPending {
			return true
		}
	}
	return false
}

// syncContent protects the content of a snapshot, and marks it once that is being deleted. A content whose snapshot is missing is left alone:
// somebody may have copied it from another cluster, and its data is not to be deleted (snapshot_controller.go:syncContent).
func (s sync) syncContent(content *volumesnapshotv1.VolumeSnapshotContent) error {
	ref := content.Spec.VolumeSnapshotRef
	if ref.UID == "" {
		return nil
	}
	if content.DeletionTimestamp == nil && !slices.Contains(content.Finalizers, ContentFinalizer) {
		_, err := s.patch(content, func(next *volumesnapshotv1.VolumeSnapshotContent) {
			next.Finalizers = append(next.Finalizers, ContentFinalizer)
		})
		return err
	}
	snapshot, ok := store.Get[*volumesnapshotv1.VolumeSnapshot](s.cache, ref.Namespace, ref.Name)
	if ok && snapshot.UID == ref.UID && deletable(snapshot) {
		return s.markDeleted(content)
	}
	return nil
}

// markDeleted marks the content of a snapshot that is being deleted, so that the sidecar may delete the data.
func (s sync) markDeleted(content *volumesnapshotv1.VolumeSnapshotContent) error {
	if metav1.HasAnnotation(content.ObjectMeta, BeingDeleted) {
		return nil
	}
	_, err := s.patch(content, func(next *volumesnapshotv1.VolumeSnapshotContent) {
		metav1.SetMetaDataAnnotation(&next.ObjectMeta, BeingDeleted, "yes")
	})
	return err
}
