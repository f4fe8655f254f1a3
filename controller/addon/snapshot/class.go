package snapshot

import (
	"errors"
	"fmt"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"statefulsim/controller/store"
)

// classify checks that the class of a snapshot exists, or gives it the default class
// (snapshot_controller_base.go:checkAndUpdateSnapshotClass).
func (s sync) classify(snapshot *volumesnapshotv1.VolumeSnapshot) (*volumesnapshotv1.VolumeSnapshot, error) {
	if name := snapshot.Spec.VolumeSnapshotClassName; name != nil {
		_, err := s.class(*name)
		if err != nil {
			s.fail(snapshot, false, "GetSnapshotClassFailed", fmt.Sprintf("Failed to get snapshot class with error %v", err))
		}
		return snapshot, err
	}
	classified, err := s.setDefaultClass(snapshot)
	if err != nil {
		s.fail(snapshot, false, "SetDefaultSnapshotClassFailed", fmt.Sprintf("Failed to set default snapshot class with error %v", err))
		return snapshot, err
	}
	return classified, nil
}

func (s sync) class(name string) (*volumesnapshotv1.VolumeSnapshotClass, error) {
	class, ok := store.Get[*volumesnapshotv1.VolumeSnapshotClass](s.cache, "", name)
	if !ok {
		return nil, apierrors.NewNotFound(volumesnapshotv1.Resource("volumesnapshotclass"), name)
	}
	return class, nil
}

// setDefaultClass finds the only default class for the driver of the claim's volume. A snapshot of an existing content, or in a group, needs none
// (snapshot_controller.go:SetDefaultSnapshotClass).
func (s sync) setDefaultClass(snapshot *volumesnapshotv1.VolumeSnapshot) (*volumesnapshotv1.VolumeSnapshot, error) {
	if snapshot.Spec.Source.VolumeSnapshotContentName != nil || inGroup(snapshot) {
		return snapshot, nil
	}
	volume, err := s.volumeOf(snapshot)
	if err != nil {
		return nil, err
	}
	if volume.Spec.CSI == nil {
		return nil, fmt.Errorf("snapshotting non-CSI volumes is not supported, snapshot:%s", key(snapshot))
	}
	var defaults []string
	for class := range store.All[*volumesnapshotv1.VolumeSnapshotClass](s.cache) {
		if class.Annotations[DefaultClass] == "true" && class.Driver == volume.Spec.CSI.Driver {
			defaults = append(defaults, class.Name)
		}
	}
	switch len(defaults) {
	case 0:
		return nil, errors.New("cannot find default snapshot class") // upstream's message, which sim why reads
	case 1:
		next := snapshot.DeepCopy()
		next.Spec.VolumeSnapshotClassName = &defaults[0]
		return keep(s, s.api.Update, next)
	}
	return nil, fmt.Errorf("%d default snapshot classes were found", len(defaults))
}

// volumeOf returns the volume of the claim that a snapshot is taken of (snapshot_controller.go:getVolumeFromVolumeSnapshot).
func (s sync) volumeOf(snapshot *volumesnapshotv1.VolumeSnapshot) (*corev1.PersistentVolume, error) {
	claim, err := s.claimOf(snapshot)
	if err != nil {
		return nil, err
	}
	return s.volumeBehind(claim, "a snapshot")
}

// volumeBehind returns the volume of a claim that is to be copied.
func (s sync) volumeBehind(claim *corev1.PersistentVolumeClaim, what string) (*corev1.PersistentVolume, error) {
	if claim.Status.Phase != corev1.ClaimBound {
		return nil, fmt.Errorf("the PVC %s is not yet bound to a PV, will not attempt to take %s", claim.Name, what)
	}
	volume, ok := store.Get[*corev1.PersistentVolume](s.api.View(), "", claim.Spec.VolumeName)
	if !ok {
		return nil, fmt.Errorf("failed to retrieve PV %s from the API server: %q", claim.Spec.VolumeName,
			apierrors.NewNotFound(corev1.Resource("persistentvolumes"), claim.Spec.VolumeName))
	}
	ref := volume.Spec.ClaimRef
	if ref == nil || ref.Name != claim.Name || ref.Namespace != claim.Namespace || ref.UID != "" && ref.UID != claim.UID {
		return nil, errors.New("claim in dataSource not bound or invalid")
	}
	return volume, nil
}

// claimOf returns the claim that a snapshot is taken of.
func (s sync) claimOf(snapshot *volumesnapshotv1.VolumeSnapshot) (*corev1.PersistentVolumeClaim, error) {
	name := snapshot.Spec.Source.PersistentVolumeClaimName
	if name == nil {
		return nil, errors.New("the snapshot source PVC name is not specified")
	}
	claim, ok := store.Get[*corev1.PersistentVolumeClaim](s.cache, snapshot.Namespace, *name)
	if !ok {
		return nil, fmt.Errorf("failed to retrieve PVC %s from the lister: %q", *name, apierrors.NewNotFound(corev1.Resource("persistentvolumeclaim"), *name))
	}
	return claim, nil
}
