package velero

import (
	"fmt"
	"maps"
	"slices"
	"time"

	volumegroupsnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumegroupsnapshot/v1"
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
)

// group has all claims of a group cut at one instant, and passes on the snapshot of this claim. The first claim of the group makes the group's
// snapshot, and the others find theirs (pkg/backup/actions/csi/pvc_action.go:getVolumeSnapshotReference).
func (r *backup) group(claim *corev1.PersistentVolumeClaim, cut func(store.Key, error)) {
	by := r.Spec.VolumeGroupSnapshotLabelKey
	r.do(func(api *store.Client) {
		if snapshot := r.ofGroup(api.View(), claim); snapshot != nil {
			cut(store.KeyOf(snapshot), nil)
			return
		}
		class, err := r.groupClass(api.View(), claim)
		if err != nil {
			cut(store.Key{}, err)
			return
		}
		value := claim.Labels[by]
		made, err := api.Create(&volumegroupsnapshotv1.VolumeGroupSnapshot{
			ObjectMeta: metav1.ObjectMeta{GenerateName: "velero-" + value + "-", Namespace: claim.Namespace,
				Labels: map[string]string{velerov1.BackupNameLabel: labelValue(r.Name), velerov1.BackupUIDLabel: string(r.UID), by: value}},
			Spec: volumegroupsnapshotv1.VolumeGroupSnapshotSpec{VolumeGroupSnapshotClassName: &class,
				Source: volumegroupsnapshotv1.VolumeGroupSnapshotSource{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{by: value}}}},
		})
		if err != nil {
			cut(store.Key{}, fmt.Errorf("failed to create VolumeGroupSnapshot: %w", err))
			return
		}
		r.poll(time.Second, r.Spec.CSISnapshotTimeout.Duration, func(api *store.Client) bool {
			return r.take(made.(*volumegroupsnapshotv1.VolumeGroupSnapshot), claim, cut, api)
		},
			func(*store.Client) {
				cut(store.Key{}, fmt.Errorf("timeout waiting for VolumeSnapshots associated with VGS %s", made.GetName()))
			})
	})
}

// groupClass returns the class for the driver of a claim's volume.
func (r *backup) groupClass(view *store.View, claim *corev1.PersistentVolumeClaim) (string, error) {
	if name := claim.Annotations[velerov1.VolumeGroupSnapshotClassAnnotationPVC]; name != "" {
		return name, nil
	}
	volume, err := volumeOf(view, claim)
	if err != nil {
		return "", err
	}
	driver := volume.Spec.CSI.Driver
	if name := r.Annotations[velerov1.VolumeGroupSnapshotClassAnnotationBackupPrefix+driver]; name != "" {
		return name, nil
	}
	var found []string
	for class := range store.All[*volumegroupsnapshotv1.VolumeGroupSnapshotClass](view) {
		if class.Driver == driver && class.Labels[velerov1.VolumeGroupSnapshotClassDefaultLabel] == "true" {
			found = append(found, class.Name)
		}
	}
	switch len(found) {
	case 0:
		return "", fmt.Errorf("no VolumeGroupSnapshotClass found for driver %q for PVC %s", driver, claim.Name)
	case 1:
		return found[0], nil
	}
	return "", fmt.Errorf("multiple VolumeGroupSnapshotClasses found for driver %q with label %s=true", driver, velerov1.VolumeGroupSnapshotClassDefaultLabel)
}

// ofGroup returns the snapshot of a claim that this backup already has, or nil.
func (r *backup) ofGroup(view *store.View, claim *corev1.PersistentVolumeClaim) *volumesnapshotv1.VolumeSnapshot {
	for snapshot := range store.In[*volumesnapshotv1.VolumeSnapshot](view, claim.Namespace) {
		if of := snapshot.Spec.Source.PersistentVolumeClaimName; of != nil && *of == claim.Name && snapshot.Labels[velerov1.BackupUIDLabel] == string(r.UID) {
			return snapshot
		}
	}
	return nil
}

// The finalizers that keep a member in its group.
const (
	inGroup  = "snapshot.storage.kubernetes.io/volumesnapshot-in-group-protection"
	asSource = "snapshot.storage.kubernetes.io/volumesnapshot-as-source-protection"
)

// take takes over the snapshots of a group once all exist, and removes the group's objects. It reports whether that is done.
func (r *backup) take(group *volumegroupsnapshotv1.VolumeGroupSnapshot, claim *corev1.PersistentVolumeClaim, cut func(store.Key, error), api *store.Client) bool {
	live, found := store.Get[*volumegroupsnapshotv1.VolumeGroupSnapshot](api.View(), group.Namespace, group.Name)
	if !found || live.Status == nil || live.Status.BoundVolumeGroupSnapshotContentName == nil {
		return false
	}
	var members []*volumesnapshotv1.VolumeSnapshot
	for snapshot := range store.In[*volumesnapshotv1.VolumeSnapshot](api.View(), group.Namespace) {
		if snapshot.Status != nil && snapshot.Status.VolumeGroupSnapshotName != nil && *snapshot.Status.VolumeGroupSnapshotName == group.Name {
			members = append(members, snapshot)
		}
	}
	wanted := 0
	for range grouped(api.View(), claim, r.Spec.VolumeGroupSnapshotLabelKey) {
		wanted++
	}
	if len(members) < wanted {
		return false
	}
	for _, member := range members {
		next := member.DeepCopy()
		next.OwnerReferences, next.Labels = nil, maps.Clone(next.Labels)
		next.Finalizers = slices.DeleteFunc(next.Finalizers, func(f string) bool { return f == inGroup || f == asSource })
		metav1.SetMetaDataLabel(&next.ObjectMeta, velerov1.BackupNameLabel, labelValue(r.Name))
		metav1.SetMetaDataLabel(&next.ObjectMeta, velerov1.BackupUIDLabel, string(r.UID))
		if _, err := api.Update(next); err != nil {
			return false
		}
	}
	if err := dropGroup(api, live); err != nil {
		r.info("delete VolumeGroupSnapshot %s: %v", live.Name, err)
	}
	if snapshot := r.ofGroup(api.View(), claim); snapshot != nil {
		cut(store.KeyOf(snapshot), nil)
	} else {
		cut(store.Key{}, fmt.Errorf("failed to get VolumeSnapshot for PVC %s/%s created by VolumeGroupSnapshot %s", claim.Namespace, claim.Name, live.Name))
	}
	return true
}

// dropGroup deletes the objects of a group, but not its snapshots.
func dropGroup(api *store.Client, group *volumegroupsnapshotv1.VolumeGroupSnapshot) error {
	content, found := store.Get[*volumegroupsnapshotv1.VolumeGroupSnapshotContent](api.View(), "", *group.Status.BoundVolumeGroupSnapshotContentName)
	if found {
		next := content.DeepCopy()
		next.Spec.DeletionPolicy = volumesnapshotv1.VolumeSnapshotContentRetain
		if _, err := api.Update(next); err != nil {
			return err
		}
	}
	if err := api.Delete(store.KeyOf(group), store.DeleteOptions{}); err != nil || !found {
		return err
	}
	return api.Delete(store.KeyOf(content), store.DeleteOptions{})
}
