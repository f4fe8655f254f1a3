package velero

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"maps"
	"time"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// snapshotPoll is how often the server looks for the handle of a snapshot. So the volumes of a set are cut at least that far apart
// (pkg/util/csi/volume_snapshot.go:WaitUntilVSCHandleIsReady).
const snapshotPoll = 5 * time.Second

// podsWith returns the pods that mount a claim.
func podsWith(view *store.View, claim *corev1.PersistentVolumeClaim) iter.Seq[*corev1.Pod] {
	return func(yield func(*corev1.Pod) bool) {
		for pod := range store.In[*corev1.Pod](view, claim.Namespace) {
			if volumeWith(pod, claim.Name) != "" && !yield(pod) {
				return
			}
		}
	}
}

// volumeWith returns the name of a pod's volume with this claim, or "".
func volumeWith(pod *corev1.Pod, claim string) string {
	for i := range pod.Spec.Volumes {
		if source := pod.Spec.Volumes[i].PersistentVolumeClaim; source != nil && source.ClaimName == claim {
			return pod.Spec.Volumes[i].Name
		}
	}
	return ""
}

// grouped returns the claims of the namespace that have the same value of the label.
func grouped(view *store.View, claim *corev1.PersistentVolumeClaim, label string) iter.Seq[*corev1.PersistentVolumeClaim] {
	return func(yield func(*corev1.PersistentVolumeClaim) bool) {
		value := claim.Labels[label]
		if label == "" || value == "" {
			return
		}
		for other := range store.In[*corev1.PersistentVolumeClaim](view, claim.Namespace) {
			if other.Labels[label] == value && !yield(other) {
				return
			}
		}
	}
}

// claim backs up a claim with its volume, after a snapshot if it gets one (pkg/backup/actions/csi/pvc_action.go:Execute).
func (r *backup) claim(claim *corev1.PersistentVolumeClaim, api *store.Client) {
	volume, err := volumeOf(api.View(), claim)
	if err != nil { // a claim that is not bound makes a backup PartiallyFailed
		r.line(Error, []store.Key{store.KeyOf(claim)}, "Error backing up item %s: %v", claim.Name, err)
		return
	}
	switch wanted := r.Spec.SnapshotVolumes; {
	case r.hasFiles(api.View(), claim):
		r.info("Skipping snapshot of pv %s because it is backed up with PodVolumeBackup.", volume.Name)
		r.doubtHostPath(classOf(api.View(), claim), claim)
	case wanted != nil && !*wanted:
		r.fact(Info, Fact{Topic: SnapshotsOff}, []store.Key{store.KeyOf(claim)},
			"skipping snapshot action for pv %s possibly due to no volume policy setting or snapshotVolumes is false", volume.Name)
	case volume.Spec.CSI == nil || !pv.IsCSI(classOf(api.View(), claim).Provisioner):
		r.fact(Info, Fact{Topic: NotCSI}, []store.Key{store.KeyOf(claim)},
			"Skipping PVC %s/%s, associated PV %s is not a CSI volume", claim.Namespace, claim.Name, volume.Name)
	default:
		r.cut(claim, volume, api)
		return
	}
	r.add(claim)
	r.item(store.KeyOf(volume), api)
}

// classOf returns the class of a claim, or an empty one.
func classOf(view *store.View, claim *corev1.PersistentVolumeClaim) *storagev1.StorageClass {
	if class, found := store.Get[*storagev1.StorageClass](view, "", pv.ClassOf(claim)); found {
		return class
	}
	return &storagev1.StorageClass{}
}

// doubtHostPath says that the files of a local-path volume may not be copied. That provisioner makes hostPath volumes unless an annotation asks for local ones
// (rancher/local-path-provisioner README.md, "Volume Types"), and Velero skips those (pkg/podvolume/backupper.go:isHostPathVolume).
func (r *backup) doubtHostPath(class *storagev1.StorageClass, claim *corev1.PersistentVolumeClaim) {
	if class.Provisioner == "rancher.io/local-path" && cmp.Or(claim.Annotations["volumeType"], class.Annotations["defaultVolumeType"]) != "local" {
		r.line(Undecided, nil, "the type of the volumes of the StorageClass %s is not simulated. By default it is hostPath, and Velero skips their files. "+
			"Give the class the annotation defaultVolumeType: local before it makes them", class.Name)
	}
}

// volumeOf returns the volume of a bound claim (pkg/util/kube/pvc_pv.go:GetPVForPVC).
func volumeOf(view *store.View, claim *corev1.PersistentVolumeClaim) (*corev1.PersistentVolume, error) {
	if claim.Spec.VolumeName == "" {
		return nil, fmt.Errorf("PVC %s/%s has no volume backing this claim", claim.Namespace, claim.Name)
	}
	if claim.Status.Phase != corev1.ClaimBound {
		return nil, fmt.Errorf("PVC %s/%s is in phase %v and is not bound to a volume", claim.Namespace, claim.Name, claim.Status.Phase)
	}
	volume, found := store.Get[*corev1.PersistentVolume](view, "", claim.Spec.VolumeName)
	if !found {
		return nil, fmt.Errorf("persistentvolumes %q not found", claim.Spec.VolumeName)
	}
	return volume, nil
}

// cut takes a snapshot of a claim's volume, or uses the one that its group has, and waits until the storage has made it.
func (r *backup) cut(claim *corev1.PersistentVolumeClaim, volume *corev1.PersistentVolume, api *store.Client) {
	failed := func(err error) {
		var fact Fact
		if driver, is := errors.AsType[unclassed](err); is {
			fact = Fact{Topic: NoSnapshotClass, Driver: string(driver)}
		}
		r.fact(Error, fact, []store.Key{store.KeyOf(claim)}, "Error backing up item %s: %v", claim.Name, err)
	}
	if r.Spec.VolumeGroupSnapshotLabelKey != "" && claim.Labels[r.Spec.VolumeGroupSnapshotLabelKey] != "" {
		r.group(claim, func(snapshot store.Key, err error) {
			if err != nil {
				failed(err)
				return
			}
			r.awaitHandle(claim, volume, snapshot)
		})
		return
	}
	snapshot, err := r.snapshot(claim, api)
	if err != nil {
		failed(err)
		return
	}
	r.awaitHandle(claim, volume, snapshot)
}

// snapshot creates a VolumeSnapshot of a claim.
func (r *backup) snapshot(claim *corev1.PersistentVolumeClaim, api *store.Client) (key store.Key, err error) {
	if claim.Spec.StorageClassName == nil {
		return key, said("Cannot snapshot PVC " + claim.Namespace + "/" + claim.Name + ", PVC has no storage class.")
	}
	class, found := store.Get[*storagev1.StorageClass](api.View(), "", *claim.Spec.StorageClassName)
	if !found {
		return key, fmt.Errorf("error getting storage class: storageclasses.storage.k8s.io %q not found", *claim.Spec.StorageClassName)
	}
	with, err := snapshotClass(api.View(), class.Provisioner, r.Backup, claim)
	if err != nil {
		return key, fmt.Errorf("failed to get VolumeSnapshotClass for StorageClass %s: %w", class.Name, err)
	}
	labels := maps.Clone(claim.Labels)
	if labels == nil {
		labels = map[string]string{}
	}
	labels[velerov1.BackupNameLabel] = labelValue(r.Name)
	made, err := api.Create(&volumesnapshotv1.VolumeSnapshot{
		ObjectMeta: metav1.ObjectMeta{GenerateName: "velero-" + claim.Name + "-", Namespace: claim.Namespace, Labels: labels},
		Spec: volumesnapshotv1.VolumeSnapshotSpec{
			Source: volumesnapshotv1.VolumeSnapshotSource{PersistentVolumeClaimName: &claim.Name}, VolumeSnapshotClassName: &with,
		},
	})
	if err != nil {
		return key, fmt.Errorf("error creating volume snapshot: %w", err)
	}
	return store.KeyOf(made), nil
}

// snapshotClass returns the class for a driver: the one that the claim or the backup names, the one with Velero's label, the default, or the
// only one (pkg/util/csi/volume_snapshot.go:GetVolumeSnapshotClass).
func snapshotClass(view *store.View, driver string, b *velerov1.Backup, claim *corev1.PersistentVolumeClaim) (name string, err error) {
	var classes []*volumesnapshotv1.VolumeSnapshotClass
	for class := range store.All[*volumesnapshotv1.VolumeSnapshotClass](view) {
		if class.Driver == driver {
			classes = append(classes, class)
		}
	}
	wanted := func(name string) func(*volumesnapshotv1.VolumeSnapshotClass) bool {
		return func(class *volumesnapshotv1.VolumeSnapshotClass) bool { return name != "" && class.Name == name }
	}
	for _, is := range []func(*volumesnapshotv1.VolumeSnapshotClass) bool{
		wanted(claim.Annotations[velerov1.VolumeSnapshotClassDriverPVCAnnotation]),
		wanted(b.Annotations[velerov1.VolumeSnapshotClassDriverBackupAnnotationPrefix+"_"+driver]),
		func(class *volumesnapshotv1.VolumeSnapshotClass) bool {
			return metav1.HasLabel(class.ObjectMeta, velerov1.VolumeSnapshotClassSelectorLabel)
		},
		func(class *volumesnapshotv1.VolumeSnapshotClass) bool {
			return metav1.HasAnnotation(class.ObjectMeta, velerov1.VolumeSnapshotClassKubernetesAnnotation)
		},
		func(*volumesnapshotv1.VolumeSnapshotClass) bool { return len(classes) == 1 },
	} {
		for _, class := range classes {
			if is(class) {
				return class.Name, nil
			}
		}
	}
	return "", unclassed(driver)
}

// unclassed is a driver for which there is no VolumeSnapshotClass.
type unclassed string

func (driver unclassed) Error() string {
	return fmt.Sprintf("error getting VolumeSnapshotClass: failed to get VolumeSnapshotClass for provisioner %s: ensure that the desired VolumeSnapshotClass "+
		"has the %s label or %s annotation, and that its driver matches the StorageClass provisioner",
		string(driver), velerov1.VolumeSnapshotClassSelectorLabel, velerov1.VolumeSnapshotClassKubernetesAnnotation)
}

// awaitHandle waits until the storage has cut a snapshot, and then backs up the claim, its volume and the snapshot.
func (r *backup) awaitHandle(claim *corev1.PersistentVolumeClaim, volume *corev1.PersistentVolume, key store.Key) {
	var problem string
	r.poll(snapshotPoll, r.Spec.CSISnapshotTimeout.Duration, func(api *store.Client) bool {
		snapshot, content := cutOf(api.View(), key)
		switch {
		case snapshot == nil:
			r.fact(Error, Fact{Topic: SnapshotGone, Snapshot: key}, []store.Key{store.KeyOf(claim)},
				"Error backing up item %s: failed to get volumesnapshot %s/%s: volumesnapshots.snapshot.storage.k8s.io %[3]q not found",
				claim.Name, key.Namespace, key.Name)
			return true
		case content == nil || content.Status == nil:
			return false
		case content.Status.SnapshotHandle == nil:
			if e := content.Status.Error; e != nil && e.Message != nil {
				problem = *e.Message
			}
			return false
		}
		r.copied(claim, volume, snapshot, content)
		r.item(store.KeyOf(volume), api)
		return true
	}, func(api *store.Client) {
		why := "context deadline exceeded"
		if problem != "" {
			why = "CSI got timed out with error: " + problem
		}
		r.line(Error, []store.Key{store.KeyOf(claim)}, "Error backing up item %s: %s", claim.Name, why)
		if err := drop(api, key, volumesnapshotv1.VolumeSnapshotContentDelete); err != nil {
			r.info("Failed to delete volumesnapshot %s/%s: %v", key.Namespace, key.Name, err)
		}
	})
}

// cutOf returns a VolumeSnapshot with its content, or nil for what does not exist yet.
func cutOf(view *store.View, key store.Key) (snapshot *volumesnapshotv1.VolumeSnapshot, content *volumesnapshotv1.VolumeSnapshotContent) {
	snapshot, _ = store.Get[*volumesnapshotv1.VolumeSnapshot](view, key.Namespace, key.Name)
	if snapshot != nil && snapshot.Status != nil && snapshot.Status.BoundVolumeSnapshotContentName != nil {
		content, _ = store.Get[*volumesnapshotv1.VolumeSnapshotContent](view, "", *snapshot.Status.BoundVolumeSnapshotContentName)
	}
	return snapshot, content
}

// copied backs up a claim whose snapshot exists. The claim asks for the size that the snapshot needs.
func (r *backup) copied(claim *corev1.PersistentVolumeClaim, volume *corev1.PersistentVolume, snapshot *volumesnapshotv1.VolumeSnapshot, content *volumesnapshotv1.VolumeSnapshotContent) {
	saved := claim.DeepCopy()
	metav1.SetMetaDataAnnotation(&saved.ObjectMeta, velerov1.VolumeSnapshotLabel, snapshot.Name)
	metav1.SetMetaDataLabel(&saved.ObjectMeta, velerov1.VolumeSnapshotLabel, labelValue(snapshot.Name))
	metav1.SetMetaDataLabel(&saved.ObjectMeta, velerov1.BackupNameLabel, labelValue(r.Name))
	if size := content.Status.RestoreSize; size != nil && saved.Spec.Resources.Requests.Storage().CmpInt64(*size) < 0 {
		saved.Spec.Resources.Requests = maps.Clone(saved.Spec.Resources.Requests)
		saved.Spec.Resources.Requests[corev1.ResourceStorage] = *resource.NewQuantity(*size, resource.BinarySI)
	}
	o := operation{Claim: store.KeyOf(claim), Snapshot: store.KeyOf(snapshot), Handle: *content.Status.SnapshotHandle}
	if moves := r.Spec.SnapshotMoveData; moves != nil && *moves {
		o.Upload = filesName(r.location, claim.Namespace, r.Name, claim.Name)
		metav1.SetMetaDataAnnotation(&saved.ObjectMeta, velerov1.DataUploadNameAnnotation, o.Upload)
	} else {
		r.add(snapshot)
		r.add(content)
	}
	r.content.Operations = append(r.content.Operations, o)
	r.content.Volumes[volume.Name] = bySnapshot
	r.add(saved)
}

// drop deletes a VolumeSnapshot. The policy decides whether the storage deletes the data too.
func drop(api *store.Client, key store.Key, policy volumesnapshotv1.DeletionPolicy) error {
	_, content := cutOf(api.View(), key)
	if content != nil {
		next := content.DeepCopy()
		next.Spec.DeletionPolicy = policy
		if _, err := api.Update(next); err != nil {
			return err
		}
		if policy == volumesnapshotv1.VolumeSnapshotContentRetain {
			if err := api.Delete(store.KeyOf(content), store.DeleteOptions{}); err != nil {
				return err
			}
		}
	}
	return api.Delete(key, store.DeleteOptions{})
}
