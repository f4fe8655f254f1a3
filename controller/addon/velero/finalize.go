package velero

import (
	"time"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
)

// operationsEvery is how often unfinished operations are checked (pkg/controller/backup_operations_controller.go).
const operationsEvery = 10 * time.Second

// opened returns the bucket and the archive of a backup.
func (s *Server) opened(b *velerov1.Backup, api *store.Client) (Bucket, *velerov1.BackupStorageLocation, *archive, error) {
	location, found := store.Get[*velerov1.BackupStorageLocation](api.View(), b.Namespace, b.Spec.StorageLocation)
	if !found {
		return nil, nil, nil, errNoLocation(b.Spec.StorageLocation)
	}
	bucket := s.bucket(location)
	content, err := read(bucket, location, b.Name)
	return bucket, location, content, err
}

// await waits for snapshots to become ready, and for a data mover to upload them. Then the backup is finalized.
func (s *Server) await(b *velerov1.Backup, api *store.Client) (again time.Duration, err error) {
	bucket, _, content, err := s.opened(b, api)
	if err != nil {
		return 0, err
	}
	l, open, done := &log{to: s.host, about: b}, 0, 0
	late := !api.Now.Before(b.Status.StartTimestamp.Add(b.Spec.ItemOperationTimeout.Duration))
	for _, o := range content.Operations {
		switch ended, err := o.ended(api.View(), bucket); {
		case err != nil:
			l.fail("%s: %v", o.Snapshot, err)
		case ended:
			done++
		case late:
			l.fail("%s: Asynchronous action timed out", o.Snapshot)
		default:
			open++
		}
	}
	if open > 0 {
		return operationsEvery, nil
	}
	_, err = update(api, b, func(b *velerov1.Backup) {
		b.Status.BackupItemOperationsCompleted, b.Status.BackupItemOperationsFailed = done, l.errors
		b.Status.Errors += l.errors
		b.Status.Phase = phaseAfter(b.Status.Errors, velerov1.BackupPhaseFinalizing, velerov1.BackupPhaseFinalizingPartiallyFailed)
	})
	return 0, err
}

// phaseAfter returns a phase, or the other one if there were errors.
func phaseAfter[T any](errors int, good, bad T) T {
	if errors > 0 {
		return bad
	}
	return good
}

// ended reports whether a snapshot is ready, and its upload has ended if there is one.
func (o *operation) ended(view *store.View, bucket Bucket) (bool, error) {
	snapshot, content := cutOf(view, o.Snapshot)
	switch {
	case snapshot == nil:
		return false, errGone
	case content != nil && content.Status != nil && content.Status.Error != nil && content.Status.Error.Message != nil:
		return true, said(*content.Status.Error.Message)
	case snapshot.Status == nil || snapshot.Status.ReadyToUse == nil || !*snapshot.Status.ReadyToUse:
		return false, nil
	case o.Upload != "":
		return bucket.Save(o.Upload, Source{Place: Place{Claim: o.Claim}, Snapshot: o.Handle})
	}
	return true, nil
}

// finalize removes the snapshot objects and completes the backup (pkg/controller/backup_finalizer_controller.go). The data of a snapshot
// stays, whatever the policy of its class, unless a data mover has copied it.
func (s *Server) finalize(b *velerov1.Backup, api *store.Client) error {
	bucket, location, content, err := s.opened(b, api)
	if err != nil {
		return err
	}
	for _, o := range content.Operations {
		policy := volumesnapshotv1.VolumeSnapshotContentRetain
		if o.Upload != "" {
			policy = volumesnapshotv1.VolumeSnapshotContentDelete
		}
		if err := drop(api, o.Snapshot, policy); err != nil {
			(&log{to: s.host, about: b}).warn("delete %s: %v", o.Snapshot, err)
		}
	}
	b = b.DeepCopy()
	b.Status.Phase = phaseAfter(b.Status.Errors, velerov1.BackupPhaseCompleted, velerov1.BackupPhasePartiallyFailed)
	b.Status.CompletionTimestamp = timeOf(api)
	b.Status.CSIVolumeSnapshotsCompleted = 0
	for _, o := range content.Operations {
		if o.Upload == "" {
			b.Status.CSIVolumeSnapshotsCompleted++
		}
	}
	if err := writeMetadata(bucket, location, b); err != nil {
		return err
	}
	_, err = api.UpdateStatus(b)
	return err
}
