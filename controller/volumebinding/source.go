package volumebinding

import (
	"errors"
	"fmt"
	"strconv"

	snapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// Source is what the storage copies into a new volume: the snapshot or the volume with that handle. The zero value means that the
// volume is empty.
type Source struct {
	Snapshot, Volume string
	Claim            string // whose data it is, as in "default/data-db-0"; "" if nothing says it
	zone             string // a copy of a volume must be in the same zone; "" means any
}

// errPopulated means that the provisioner leaves a claim to the populator for its data source.
//
//lint:ignore ST1005 the provisioner writes it so
var errPopulated = errors.New("Assuming an external populator will provision the volume")

// allowModeChange is the annotation on a VolumeSnapshotContent that lets its data be restored with the other volumeMode.
const allowModeChange = "snapshot.storage.kubernetes.io/allow-volume-mode-change"

// source returns what a claim's volume is copied from, or why the provisioner does not ask the storage for it yet
// (external-provisioner pkg/controller/controller.go:prepareProvision).
func (s sync) source(claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass) (from Source, err error) {
	if claim.Spec.Selector != nil {
		return Source{}, errors.New("claim Selector is not supported")
	}
	ref := claim.Spec.DataSource
	if ref == nil {
		return Source{}, nil
	}
	switch ref.Kind {
	case "VolumeSnapshot":
		if ref.APIGroup == nil || *ref.APIGroup != snapshotv1.GroupName {
			return Source{}, errPopulated
		}
		from, err = s.snapshotSource(claim, class, ref.Name)
	case "PersistentVolumeClaim":
		from, err = s.claimSource(claim, class, ref.Name)
	default:
		return Source{}, errPopulated
	}
	if err != nil {
		// Upstream's message, which sim why reads.
		return Source{}, fmt.Errorf("error getting handle for DataSource Type %s by Name %s: %w", ref.Kind, ref.Name, err)
	}
	return from, nil
}

// snapshotSource checks a snapshot, which is read from the API server (controller.go:getSnapshotSource).
func (s sync) snapshotSource(claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass, name string) (Source, error) {
	snapshot, found := store.Get[*snapshotv1.VolumeSnapshot](s.api.View(), claim.Namespace, name)
	switch {
	case !found:
		return Source{}, fmt.Errorf("error getting snapshot %s from api server: %w", name,
			fmt.Errorf("volumesnapshots.%s %q not found", snapshotv1.GroupName, name))
	case snapshot.DeletionTimestamp != nil && !has(snapshot, snapshotInUse): // otherwise the copy had begun before
		return Source{}, fmt.Errorf("snapshot %s is being deleted", name)
	case snapshot.Status == nil || snapshot.Status.BoundVolumeSnapshotContentName == nil:
		return Source{}, fmt.Errorf("snapshot %s not bound", name)
	}
	bound := *snapshot.Status.BoundVolumeSnapshotContentName
	content, found := store.Get[*snapshotv1.VolumeSnapshotContent](s.api.View(), "", bound)
	switch {
	case !found:
		return Source{}, fmt.Errorf("error getting snapshotcontent %s for snapshot %s", bound, name)
	case content.Spec.VolumeSnapshotRef.UID != snapshot.UID:
		return Source{}, fmt.Errorf("snapshotcontent %s for snapshot %s is bound to a different snapshot", bound, name)
	case content.Spec.Driver != pv.DriverOf(class.Provisioner):
		return Source{}, fmt.Errorf("snapshotcontent %s for snapshot %s is not handled by CSI driver of StorageClass %s", bound, name, class.Name)
	case snapshot.Status.ReadyToUse == nil || !*snapshot.Status.ReadyToUse:
		return Source{}, fmt.Errorf("snapshot %s is not Ready", name)
	case content.Status == nil || content.Status.SnapshotHandle == nil:
		return Source{}, fmt.Errorf("snapshot handle %s is not available", name)
	}
	from := Source{Snapshot: *content.Status.SnapshotHandle}
	if of := snapshot.Spec.Source.PersistentVolumeClaimName; of != nil {
		from.Claim = claim.Namespace + "/" + *of
	}
	if size, least := requested(claim), snapshot.Status.RestoreSize; least != nil && size < least.Value() {
		return Source{}, fmt.Errorf("requested volume size %d is less than the size %d for the source snapshot %s", size, least.Value(), name)
	}
	return from, checkSnapshotMode(claim, content)
}

func requested(claim *corev1.PersistentVolumeClaim) int64 {
	return claim.Spec.Resources.Requests.Storage().Value()
}

// checkSnapshotMode applies the provisioner's flag --prevent-volume-mode-conversion, which is on.
func checkSnapshotMode(claim *corev1.PersistentVolumeClaim, content *snapshotv1.VolumeSnapshotContent) error {
	before, after := content.Spec.SourceVolumeMode, claim.Spec.VolumeMode
	if before == nil || after == nil || *before == *after {
		return nil
	}
	refused := fmt.Sprintf("requested volume %s/%s modifies the mode of the source volume but does not have permission to do so. ", claim.Namespace, claim.Name)
	says, annotated := content.Annotations[allowModeChange]
	if !annotated {
		return fmt.Errorf("%s%s annotation is not present on snapshotcontent %s", refused, allowModeChange, content.Name)
	}
	switch allowed, err := strconv.ParseBool(says); {
	case err != nil:
		return fmt.Errorf("%sfailed to convert %s annotation value to boolean with error: %w", refused, allowModeChange, err)
	case !allowed:
		return fmt.Errorf("%s%s is set to false on snapshotcontent %s", refused, allowModeChange, content.Name)
	}
	return nil
}

// errBadSource is what the provisioner says about a volume that is not what its claim promises. Its log has the details.
var errBadSource = errors.New("claim in dataSource not bound or invalid")

// claimSource checks the claim that another one is a clone of (controller.go:getPVCSource).
func (s sync) claimSource(claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass, name string) (Source, error) {
	original, found := s.claim(claim.Namespace, name)
	switch {
	case !found:
		return Source{}, fmt.Errorf("error getting PVC %s (namespace %q) from api server: %w", name, claim.Namespace,
			fmt.Errorf("persistentvolumeclaim %q not found", name))
	case original.Status.Phase != corev1.ClaimBound:
		return Source{}, fmt.Errorf("%w.  Got %v", fmt.Errorf("the PVC DataSource %s must have a status of Bound", name), original.Status)
	case original.DeletionTimestamp != nil:
		return Source{}, fmt.Errorf("the PVC DataSource %s is currently being deleted", name)
	case original.Spec.StorageClassName == nil:
		return Source{}, fmt.Errorf("the source PVC (%s) storageclass cannot be empty", name)
	case claim.Spec.StorageClassName == nil:
		return Source{}, fmt.Errorf("the requested PVC (%s) storageclass cannot be empty", claim.Name)
	case requested(claim) < requested(original):
		return Source{}, fmt.Errorf("error, new PVC request must be greater than or equal in size to the specified PVC data source, requested %d but source is %d",
			requested(claim), requested(original))
	}
	volume, found := store.Get[*corev1.PersistentVolume](s.api.View(), "", original.Spec.VolumeName)
	if !found || volume.Spec.CSI == nil || volume.Spec.CSI.Driver != pv.DriverOf(class.Provisioner) ||
		volume.Spec.ClaimRef == nil || volume.Spec.ClaimRef.UID != original.UID || volume.Status.Phase != corev1.VolumeBound {
		return Source{}, errBadSource
	}
	if pv.ModesDiffer(claim, volume) {
		modes := "Source is Block, but new PVC requested Filesystem"
		if claim.Spec.VolumeMode != nil && *claim.Spec.VolumeMode == corev1.PersistentVolumeBlock {
			modes = "Source is Filesystem, but new PVC requested Block"
		}
		return Source{}, errors.New("the source PVC and destination PVCs must have the same volume mode for cloning.  " + modes)
	}
	return Source{Volume: volume.Spec.CSI.VolumeHandle, Claim: claim.Namespace + "/" + name, zone: zoneOf(volume)}, nil
}
