package velero

import (
	"time"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// expirePeriod is how often the server looks for expired backups (pkg/controller/gc_controller.go).
const expirePeriod = time.Hour

// notCollected is the label of an expired backup that stays, with the reason.
const notCollected = "velero.io/gc-failure"

// expire deletes a backup whose time is over, with its snapshots, its content in the bucket and its restores
// (pkg/controller/gc_controller.go, backup_deletion_controller.go).
func (s *Server) expire(b *velerov1.Backup, api *store.Client) (again time.Duration, err error) {
	if b.Status.Expiration == nil {
		return 0, nil
	}
	if expires := b.Status.Expiration.Time; expires.After(api.Now) {
		return s.tick(api.Now, expires, expirePeriod), nil
	}
	location, found := store.Get[*velerov1.BackupStorageLocation](api.View(), b.Namespace, b.Spec.StorageLocation)
	why := ""
	switch {
	case !found:
		why = "BSLNotFound"
	case location.Status.Phase != velerov1.BackupStorageLocationPhaseAvailable:
		return s.tick(api.Now, api.Now, locationPeriod), nil
	case location.Spec.AccessMode == velerov1.BackupStorageLocationAccessModeReadOnly:
		why = "BSLReadOnly"
	}
	if why != "" {
		next := b.DeepCopy()
		metav1.SetMetaDataLabel(&next.ObjectMeta, notCollected, why)
		if _, err := api.Update(next); err != nil {
			return 0, err
		}
		return s.tick(api.Now, api.Now, expirePeriod), nil
	}
	return 0, s.remove(b, location, api)
}

// remove deletes a backup with everything that belongs to it.
func (s *Server) remove(b *velerov1.Backup, location *velerov1.BackupStorageLocation, api *store.Client) error {
	bucket := s.bucket(location)
	if b.Status.Phase != velerov1.BackupPhaseDeleting {
		deleting, err := update(api, b, func(b *velerov1.Backup) { b.Status.Phase = velerov1.BackupPhaseDeleting })
		if err != nil {
			return err
		}
		b = deleting
	}
	if content, err := read(bucket, location, b.Name); err == nil {
		if err := dispose(content, bucket, api); err != nil {
			return err
		}
	}
	if err := bucket.Delete(backupsIn(location) + b.Name + "/"); err != nil {
		return err
	}
	for r := range store.In[*velerov1.Restore](api.View(), b.Namespace) {
		if r.Spec.BackupName == b.Name {
			if err := api.Delete(store.KeyOf(r), store.DeleteOptions{}); err != nil {
				return err
			}
		}
	}
	return api.Delete(store.KeyOf(b), store.DeleteOptions{})
}

// dispose deletes the data of a backup's volumes: copies of files, and snapshots. For a snapshot it makes a content that owns it, and deletes
// that (internal/delete/actions/csi/volumesnapshotcontent_action.go).
func dispose(content *archive, bucket Bucket, api *store.Client) error {
	for _, f := range content.Files {
		if err := bucket.Delete(f.Copy); err != nil {
			return err
		}
	}
	for _, o := range content.Operations {
		if o.Upload != "" {
			if err := bucket.Delete(o.Upload); err != nil {
				return err
			}
		}
	}
	for _, i := range content.Items {
		key, known := i.key()
		if !known || key.Kind != kinds.VolumeSnapshotContent {
			continue
		}
		if obj, ok := content.object(key); ok {
			if err := deleteSnapshot(obj.(*volumesnapshotv1.VolumeSnapshotContent), api); err != nil {
				return err
			}
		}
	}
	return nil
}

// deleteSnapshot has the storage delete a snapshot that no object in the cluster stands for: it creates a content with the policy Delete, and
// deletes that.
func deleteSnapshot(content *volumesnapshotv1.VolumeSnapshotContent, api *store.Client) error {
	if content.Status == nil || content.Status.SnapshotHandle == nil {
		return nil
	}
	made, err := api.Create(&volumesnapshotv1.VolumeSnapshotContent{
		ObjectMeta: metav1.ObjectMeta{Name: "vsc-" + string(content.UID), Finalizers: content.Finalizers},
		Spec: volumesnapshotv1.VolumeSnapshotContentSpec{
			DeletionPolicy: volumesnapshotv1.VolumeSnapshotContentDelete, Driver: content.Spec.Driver,
			Source:            volumesnapshotv1.VolumeSnapshotContentSource{SnapshotHandle: content.Status.SnapshotHandle},
			VolumeSnapshotRef: corev1.ObjectReference{Kind: kinds.VolumeSnapshot.String(), Namespace: "ns-" + string(content.UID), Name: "name-" + string(content.UID)},
		},
	})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return err
	}
	if err == nil {
		err = api.Delete(store.KeyOf(made), store.DeleteOptions{})
	}
	return err
}
