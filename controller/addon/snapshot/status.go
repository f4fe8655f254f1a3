package snapshot

import (
	"errors"
	"time"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
)

// fail records an error in the status of a snapshot and as an Event, unless the same error is there already
// (snapshot_controller.go:updateSnapshotErrorStatusWithEvent).
func (s sync) fail(snapshot *volumesnapshotv1.VolumeSnapshot, unready bool, reason, message string) {
	if status := snapshot.Status; status != nil && status.Error != nil && status.Error.Message != nil && *status.Error.Message == message {
		return
	}
	next := snapshot.DeepCopy()
	if next.Status == nil {
		next.Status = &volumesnapshotv1.VolumeSnapshotStatus{}
	}
	next.Status.Error = &volumesnapshotv1.VolumeSnapshotError{Time: new(metav1.NewTime(s.api.Now)), Message: &message}
	if unready {
		next.Status.ReadyToUse = new(false)
	}
	_, _ = keep(s, s.api.UpdateStatus, next) // whatever caused this is retried, with the status
	s.warn(snapshot, reason, message)
}

func (s sync) warn(snapshot *volumesnapshotv1.VolumeSnapshot, reason, message string) {
	s.api.Event(snapshot, corev1.EventTypeWarning, reason, message)
}

// follow copies the status of a content to its snapshot (snapshot_controller.go:updateSnapshotStatus).
func (s sync) follow(snapshot *volumesnapshotv1.VolumeSnapshot, content *volumesnapshotv1.VolumeSnapshotContent) error {
	live, ok := store.Get[*volumesnapshotv1.VolumeSnapshot](s.api.View(), snapshot.Namespace, snapshot.Name)
	if !ok {
		return apierrors.NewNotFound(volumesnapshotv1.Resource("volumesnapshots"), snapshot.Name)
	}
	next := live.DeepCopy()
	next.Status = merged(live.Status, content)
	if content.Status != nil && content.Status.VolumeGroupSnapshotHandle != nil {
		group := s.groupWith(*content.Status.VolumeGroupSnapshotHandle)
		if group == "" {
			return errors.New("updateSnapshotStatus: cannot find the group snapshot for VolumeSnapshot [" + key(snapshot) + "], will not update snapshot status")
		}
		next.Status.VolumeGroupSnapshotName = &group
	}
	if !cut(live) && cut(next) {
		s.api.Event(snapshot, corev1.EventTypeNormal, "SnapshotCreated", "Snapshot "+key(snapshot)+" was successfully created by the CSI driver.")
	}
	if !Ready(live) && Ready(next) {
		s.api.Event(snapshot, corev1.EventTypeNormal, "SnapshotReady", "Snapshot "+key(snapshot)+" is ready to use.")
	}
	if _, err := keep(s, s.api.UpdateStatus, next); err != nil {
		return updateError(key(snapshot), err)
	}
	return nil
}

// merged returns the status of a snapshot with what is new in its content. What was known once does not change, except readyToUse and the error.
func merged(old *volumesnapshotv1.VolumeSnapshotStatus, content *volumesnapshotv1.VolumeSnapshotContent) *volumesnapshotv1.VolumeSnapshotStatus {
	from := content.Status
	if from == nil {
		from = &volumesnapshotv1.VolumeSnapshotContentStatus{}
	}
	status := old.DeepCopy()
	if status == nil {
		status = &volumesnapshotv1.VolumeSnapshotStatus{}
	}
	if status.BoundVolumeSnapshotContentName == nil {
		status.BoundVolumeSnapshotContentName = &content.Name
	}
	if status.CreationTime == nil && from.CreationTime != nil {
		status.CreationTime = new(metav1.NewTime(time.Unix(0, *from.CreationTime).UTC()))
	}
	if size := from.RestoreSize; size != nil && (status.RestoreSize == nil || status.RestoreSize.IsZero()) {
		status.RestoreSize = resource.NewQuantity(*size, resource.BinarySI)
	}
	status.ReadyToUse = new(ContentReady(content))
	status.Error = from.Error.DeepCopy()
	return status
}

// updateError is how the controller reports a failed write (snapshot_controller.go:newControllerUpdateError).
func updateError(name string, err error) error {
	return errors.New("snapshot controller failed to update " + name + " on API server: " + err.Error())
}
