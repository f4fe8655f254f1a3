package snapshot

import (
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
)

// BoundTo returns the name of the content that a snapshot is bound to, or "".
func BoundTo(snapshot *volumesnapshotv1.VolumeSnapshot) string {
	if snapshot.Status == nil || snapshot.Status.BoundVolumeSnapshotContentName == nil {
		return ""
	}
	return *snapshot.Status.BoundVolumeSnapshotContentName
}

// Ready reports whether volumes can be made from a snapshot.
func Ready(snapshot *volumesnapshotv1.VolumeSnapshot) bool {
	return snapshot.Status != nil && snapshot.Status.ReadyToUse != nil && *snapshot.Status.ReadyToUse
}

// ContentReady reports whether the storage has a complete copy.
func ContentReady(content *volumesnapshotv1.VolumeSnapshotContent) bool {
	return content.Status != nil && content.Status.ReadyToUse != nil && *content.Status.ReadyToUse
}

// cut reports whether the storage has taken the copy, complete or not.
func cut(snapshot *volumesnapshotv1.VolumeSnapshot) bool {
	return snapshot.Status != nil && snapshot.Status.CreationTime != nil
}

// PointsTo reports whether a content belongs to this snapshot, and not to another of the same name.
func PointsTo(content *volumesnapshotv1.VolumeSnapshotContent, snapshot *volumesnapshotv1.VolumeSnapshot) bool {
	ref := content.Spec.VolumeSnapshotRef
	return ref.Name == snapshot.Name && ref.Namespace == snapshot.Namespace && ref.UID == snapshot.UID
}

// contentName returns the name of the content that is made for a snapshot.
func contentName(snapshot *volumesnapshotv1.VolumeSnapshot) string {
	return "snapcontent-" + string(snapshot.UID)
}

func key(snapshot *volumesnapshotv1.VolumeSnapshot) string {
	return snapshot.Namespace + "/" + snapshot.Name
}
