package snapshot

import (
	"errors"
	"fmt"
	"slices"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"statefulsim/controller/store"
)

// syncSnapshot decides what to do with a snapshot (snapshot_controller_base.go:syncSnapshotByKey, snapshot_controller.go:syncSnapshot).
func (s sync) syncSnapshot(snapshot *volumesnapshotv1.VolumeSnapshot) error {
	snapshot, err := s.classify(snapshot)
	if err != nil && (snapshot.DeletionTimestamp == nil || !apierrors.IsNotFound(err)) {
		return err
	}
	if err := s.releaseClaim(snapshot, ""); err != nil {
		s.warn(snapshot, "ErrorPVCFinalizer", "Error check and remove PVC Finalizer for VolumeSnapshot")
	}
	if snapshot.DeletionTimestamp != nil {
		return s.delete(snapshot)
	}
	if snapshot, err = s.protect(snapshot); err != nil {
		s.warn(snapshot, "SnapshotFinalizerError", "Failed to check and update snapshot: "+err.Error())
		return err
	}
	switch {
	case Ready(snapshot) && BoundTo(snapshot) != "":
		s.check(snapshot)
		return nil
	case snapshot.Spec.Source.VolumeSnapshotContentName != nil:
		return s.bind(snapshot)
	case inGroup(snapshot):
		content, ok := s.content(BoundTo(snapshot))
		if !ok {
			return errors.New("group snapshot member " + key(snapshot) + " has no content")
		}
		return s.follow(snapshot, content)
	}
	return s.create(snapshot)
}

// protect adds a snapshot's finalizers: one for claims that are made from it and, if its content is deleted with it, one to outlive that
// (snapshot_controller.go:checkandAddSnapshotFinalizers).
func (s sync) protect(snapshot *volumesnapshotv1.VolumeSnapshot) (*volumesnapshotv1.VolumeSnapshot, error) {
	content, err := s.contentFor(snapshot)
	if err != nil {
		return snapshot, err
	}
	next := snapshot.DeepCopy()
	if !slices.Contains(next.Finalizers, SourceFinalizer) {
		next.Finalizers = append(next.Finalizers, SourceFinalizer)
	}
	if content != nil && content.Spec.DeletionPolicy == volumesnapshotv1.VolumeSnapshotContentDelete && BoundTo(snapshot) != "" &&
		!slices.Contains(next.Finalizers, BoundFinalizer) {
		next.Finalizers = append(next.Finalizers, BoundFinalizer)
	}
	if len(next.Finalizers) == len(snapshot.Finalizers) {
		return snapshot, nil
	}
	if next, err = keep(s, s.api.Update, next); err != nil {
		return snapshot, updateError(key(snapshot), err)
	}
	return next, nil
}

// check reports what is wrong with the binding of a snapshot that was ready (snapshot_controller.go:syncReadySnapshot).
func (s sync) check(snapshot *volumesnapshotv1.VolumeSnapshot) {
	content, ok := s.content(BoundTo(snapshot))
	switch {
	case !ok:
		s.fail(snapshot, true, "SnapshotContentMissing", "VolumeSnapshotContent is missing")
	case !PointsTo(content, snapshot):
		s.fail(snapshot, true, "SnapshotMisbound", "VolumeSnapshotContent is not bound to the VolumeSnapshot correctly")
	}
}

// create makes the content for a snapshot of a claim, and then follows its status (snapshot_controller.go:syncUnreadySnapshot).
func (s sync) create(snapshot *volumesnapshotv1.VolumeSnapshot) error {
	content, err := s.contentFor(snapshot)
	if err != nil {
		return err
	}
	if content == nil {
		if content, err = s.createContent(snapshot); err != nil {
			s.fail(snapshot, true, "SnapshotContentCreationFailed", fmt.Sprintf("Failed to create snapshot content with error %v", err))
			return err
		}
	}
	return s.follow(snapshot, content)
}

// createContent makes the content for a snapshot, with the deletion policy that its class has now (snapshot_controller.go:createSnapshotContent).
func (s sync) createContent(snapshot *volumesnapshotv1.VolumeSnapshot) (*volumesnapshotv1.VolumeSnapshotContent, error) {
	if err := s.protectClaim(snapshot); err != nil {
		return nil, err
	}
	class, err := s.class(*snapshot.Spec.VolumeSnapshotClassName)
	if err != nil {
		return nil, fmt.Errorf("failed to get input parameters to create snapshot %s: %q", snapshot.Name, err)
	}
	volume, err := s.volumeOf(snapshot)
	if err != nil {
		return nil, fmt.Errorf("failed to get input parameters to create snapshot %s: %q", snapshot.Name, err)
	}
	if volume.Spec.CSI == nil {
		return nil, fmt.Errorf("cannot find CSI PersistentVolumeSource for volume %s", volume.Name)
	}
	content := &volumesnapshotv1.VolumeSnapshotContent{}
	content.Name = contentName(snapshot)
	content.Spec = volumesnapshotv1.VolumeSnapshotContentSpec{
		VolumeSnapshotRef: corev1.ObjectReference{
			APIVersion: volumesnapshotv1.SchemeGroupVersion.String(), Kind: store.VolumeSnapshot.String(),
			Namespace: snapshot.Namespace, Name: snapshot.Name, UID: snapshot.UID, ResourceVersion: snapshot.ResourceVersion,
		},
		Source:                  volumesnapshotv1.VolumeSnapshotContentSource{VolumeHandle: &volume.Spec.CSI.VolumeHandle},
		VolumeSnapshotClassName: &class.Name, DeletionPolicy: class.DeletionPolicy, Driver: class.Driver,
		SourceVolumeMode: volume.Spec.VolumeMode,
	}
	created, err := keep(s, s.api.Create, content)
	if err != nil && !apierrors.IsAlreadyExists(err) {
		s.warn(snapshot, "CreateSnapshotContentFailed", fmt.Sprintf("Error creating volume snapshot content object for snapshot %s: %v.", key(snapshot), err))
		return nil, updateError(key(snapshot), err)
	}
	s.api.Event(snapshot, corev1.EventTypeNormal, "CreatingSnapshot", "Waiting for a snapshot "+key(snapshot)+" to be created by the CSI driver.")
	return created, nil
}

// contentFor returns the content that a snapshot names, or that was made for it; nil if there is none yet
// (snapshot_controller.go:getPreprovisionedContentFromStore, getDynamicallyProvisionedContentFromStore).
func (s sync) contentFor(snapshot *volumesnapshotv1.VolumeSnapshot) (*volumesnapshotv1.VolumeSnapshotContent, error) {
	name, named := contentName(snapshot), snapshot.Spec.Source.VolumeSnapshotContentName
	if named != nil {
		name = *named
	}
	content, ok := s.content(name)
	if !ok {
		return nil, nil
	}
	ref, source := content.Spec.VolumeSnapshotRef, content.Spec.Source
	switch {
	case named != nil && source.SnapshotHandle == nil:
		s.fail(snapshot, true, "SnapshotContentMismatch", "VolumeSnapshotContent is dynamically provisioned while expecting a pre-provisioned one")
		return nil, fmt.Errorf("snapshot %s expects a pre-provisioned VolumeSnapshotContent %s but gets a dynamically provisioned one", key(snapshot), name)
	case named == nil && source.VolumeHandle == nil:
		s.fail(snapshot, true, "SnapshotContentMismatch",
			"VolumeSnapshotContent "+name+" is pre-provisioned while expecting a dynamically provisioned one")
		return nil, fmt.Errorf("snapshot %s expects a dynamically provisioned VolumeSnapshotContent %s but gets a pre-provisioned one", key(snapshot), name)
	case PointsTo(content, snapshot),
		named != nil && ref.UID == "" && ref.Name == snapshot.Name && ref.Namespace == snapshot.Namespace:
		return content, nil
	}
	message := "VolumeSnapshotContent [" + name + "] is bound to a different snapshot"
	s.fail(snapshot, true, "SnapshotContentMisbound", message)
	return nil, errors.New(message)
}

// bind binds a snapshot to the content that it names, which an administrator has made for it, and then follows its status
// (snapshot_controller.go:syncUnreadySnapshot, checkandBindSnapshotContent).
func (s sync) bind(snapshot *volumesnapshotv1.VolumeSnapshot) error {
	content, err := s.contentFor(snapshot)
	if err != nil {
		return err
	}
	if content == nil {
		s.fail(snapshot, true, "SnapshotContentMissing", "VolumeSnapshotContent is missing")
		return fmt.Errorf("snapshot %s requests an non-existing content %s", key(snapshot), *snapshot.Spec.Source.VolumeSnapshotContentName)
	}
	class := snapshot.Spec.VolumeSnapshotClassName
	if content.Spec.VolumeSnapshotRef.UID == "" || content.Spec.VolumeSnapshotClassName == nil && class != nil {
		content, err = s.patch(content, func(next *volumesnapshotv1.VolumeSnapshotContent) {
			next.Spec.VolumeSnapshotRef.UID = snapshot.UID
			if class != nil {
				next.Spec.VolumeSnapshotClassName = new(*class)
			}
		})
		if err != nil {
			s.fail(snapshot, true, "SnapshotBindFailed", fmt.Sprintf("Snapshot failed to bind VolumeSnapshotContent, %v", err))
			return err
		}
	}
	return s.follow(snapshot, content)
}
