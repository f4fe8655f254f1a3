package snapshot

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	groupv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumegroupsnapshot/v1"
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
)

// inGroup reports whether a snapshot was made for a group (pkg/utils/vgs.go:IsVolumeGroupSnapshotMember).
func inGroup(snapshot *volumesnapshotv1.VolumeSnapshot) bool {
	return slices.ContainsFunc(snapshot.OwnerReferences, func(o metav1.OwnerReference) bool { return o.Kind == store.VolumeGroupSnapshot.String() })
}

// groupWith returns the name of the group whose snapshots have this handle, or "".
func (s sync) groupWith(handle string) string {
	for content := range store.All[*groupv1.VolumeGroupSnapshotContent](s.api.View()) {
		if content.Status != nil && content.Status.VolumeGroupSnapshotHandle != nil && *content.Status.VolumeGroupSnapshotHandle == handle {
			return content.Spec.VolumeGroupSnapshotRef.Name
		}
	}
	return ""
}

// createMembers makes a snapshot with its content for each claim of a group, once the storage has taken them
// (groupsnapshot_controller_helper.go:createSnapshotsForGroupSnapshotContent).
func (s sync) createMembers(group *groupv1.VolumeGroupSnapshot, content *groupv1.VolumeGroupSnapshotContent) error {
	if content.Status == nil || content.Status.VolumeGroupSnapshotHandle == nil {
		return nil
	}
	for _, info := range content.Status.VolumeSnapshotInfoList {
		if err := s.createMember(group, content, info); err != nil {
			return err
		}
	}
	return nil
}

func (s sync) createMember(group *groupv1.VolumeGroupSnapshot, of *groupv1.VolumeGroupSnapshotContent, info groupv1.VolumeSnapshotInfo) error {
	hash := fmt.Sprintf("%x", sha256.Sum256([]byte(string(group.UID)+info.VolumeHandle)))
	if _, there := store.Get[*volumesnapshotv1.VolumeSnapshot](s.api.View(), group.Namespace, "snapshot-"+hash); there {
		return nil
	}
	member := &volumesnapshotv1.VolumeSnapshot{ObjectMeta: metav1.ObjectMeta{
		Namespace: group.Namespace, Name: "snapshot-" + hash, Finalizers: []string{MemberFinalizer},
		OwnerReferences: []metav1.OwnerReference{{
			APIVersion: groupv1.SchemeGroupVersion.String(), Kind: store.VolumeGroupSnapshot.String(), Name: group.Name, UID: group.UID,
		}},
	}}
	content := &volumesnapshotv1.VolumeSnapshotContent{
		ObjectMeta: metav1.ObjectMeta{Name: "snapcontent-" + hash, Annotations: map[string]string{GroupHandle: *of.Status.VolumeGroupSnapshotHandle}},
		Spec: volumesnapshotv1.VolumeSnapshotContentSpec{
			VolumeSnapshotRef: corev1.ObjectReference{Kind: store.VolumeSnapshot.String(), Namespace: member.Namespace, Name: member.Name},
			DeletionPolicy:    of.Spec.DeletionPolicy, Driver: of.Spec.Driver,
			Source: volumesnapshotv1.VolumeSnapshotContentSource{VolumeHandle: &info.VolumeHandle},
		},
	}
	member.Spec.Source.PersistentVolumeClaimName = new("")
	for volume := range store.All[*corev1.PersistentVolume](s.api.View()) {
		if csi := volume.Spec.CSI; csi != nil && csi.Driver == of.Spec.Driver && csi.VolumeHandle == info.VolumeHandle && volume.Spec.ClaimRef != nil {
			member.Spec.Source.PersistentVolumeClaimName = new(volume.Spec.ClaimRef.Name)
			content.Spec.SourceVolumeMode = volume.Spec.VolumeMode
		}
	}
	return s.bindMember(member, content, of, info)
}

// bindMember stores a snapshot and its content, each of which names the other.
func (s sync) bindMember(member *volumesnapshotv1.VolumeSnapshot, content *volumesnapshotv1.VolumeSnapshotContent, of *groupv1.VolumeGroupSnapshotContent, info groupv1.VolumeSnapshotInfo) error {
	created, err := s.api.Create(member)
	if err != nil {
		return updateError(member.Name, err)
	}
	content.Spec.VolumeSnapshotRef.UID = created.GetUID()
	stored, err := s.api.Create(content)
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return updateError(content.Name, err)
	}
	bound := created.(*volumesnapshotv1.VolumeSnapshot).DeepCopy()
	bound.Status = &volumesnapshotv1.VolumeSnapshotStatus{BoundVolumeSnapshotContentName: &content.Name}
	if _, err = s.api.UpdateStatus(bound); err != nil {
		return updateError(member.Name, err)
	}
	taken := stored.(*volumesnapshotv1.VolumeSnapshotContent).DeepCopy()
	taken.Status = &volumesnapshotv1.VolumeSnapshotContentStatus{
		SnapshotHandle: &info.SnapshotHandle, VolumeGroupSnapshotHandle: of.Status.VolumeGroupSnapshotHandle,
		CreationTime: info.CreationTime, RestoreSize: info.RestoreSize, ReadyToUse: info.ReadyToUse,
	}
	_, err = s.api.UpdateStatus(taken)
	return err
}

// protectGroupContent keeps the content of a group until the storage has deleted the snapshots
// (groupsnapshot_controller_helper.go:syncGroupSnapshotContent).
func (s sync) protectGroupContent(content *groupv1.VolumeGroupSnapshotContent) error {
	if content.Spec.VolumeGroupSnapshotRef.UID == "" || content.DeletionTimestamp != nil || slices.Contains(content.Finalizers, GroupContentFinalizer) {
		return nil
	}
	next := content.DeepCopy()
	next.Finalizers = append(next.Finalizers, GroupContentFinalizer)
	_, err := s.api.Update(next)
	return err
}

// deleteGroup lets a group go with its snapshots, and with its content if that has the policy Delete
// (groupsnapshot_controller_helper.go:processGroupSnapshotWithDeletionTimestamp).
func (s sync) deleteGroup(group *groupv1.VolumeGroupSnapshot) error {
	if !slices.Contains(group.Finalizers, GroupFinalizer) {
		return nil
	}
	var members []*volumesnapshotv1.VolumeSnapshot
	for obj := range store.Dependents(s.api.View(), group.UID) {
		if member, is := obj.(*volumesnapshotv1.VolumeSnapshot); is {
			members = append(members, member)
		}
	}
	for _, member := range members {
		if s.restoring(member) {
			message := "Snapshot " + key(member) + " belonging to VolumeGroupSnapshot " + groupKey(group) + " is being used to restore a PVC"
			s.api.Event(group, corev1.EventTypeWarning, "SnapshotDeletePending", message)
			return errors.New(message + ": snapshot is in use, will retry deletion")
		}
	}
	content, ok := store.Get[*groupv1.VolumeGroupSnapshotContent](s.api.View(), "", groupBoundTo(group))
	goes := ok && content.Spec.VolumeGroupSnapshotRef.UID == group.UID && content.Spec.DeletionPolicy == volumesnapshotv1.VolumeSnapshotContentDelete
	if ok && !metav1.HasAnnotation(content.ObjectMeta, GroupBeingDeleted) {
		next := content.DeepCopy()
		metav1.SetMetaDataAnnotation(&next.ObjectMeta, GroupBeingDeleted, "yes")
		if _, err := s.api.Update(next); err != nil {
			return updateError(content.Name, err)
		}
	}
	if goes {
		if err := s.api.Delete(store.KeyOf(content), store.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
			return err
		}
	}
	for _, member := range members {
		if err := s.api.Delete(store.KeyOf(member), store.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
			return err
		}
	}
	if goes {
		return nil // the group outlives its content
	}
	next := group.DeepCopy()
	next.Finalizers = without(next.Finalizers, GroupFinalizer)
	_, err := s.api.Update(next)
	return err
}
