package velero

import (
	"encoding/json"
	"path"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
)

// locationPeriod is how often the server checks a location, and looks for backups there (pkg/cmd/server/config/config.go:
// defaultStoreValidationFrequency, defaultBackupSyncPeriod).
const locationPeriod = time.Minute

// checkLocation reports whether the server can use a bucket, and makes its backups known to the cluster
// (pkg/controller/backup_storage_location_controller.go, backup_sync_controller.go). It writes the time of a check only if something has changed.
func (s *Server) checkLocation(location *velerov1.BackupStorageLocation, api *store.Client) (again time.Duration, err error) {
	phase, message := velerov1.BackupStorageLocationPhaseAvailable, ""
	var stored []string
	if location.Spec.ObjectStorage == nil {
		phase, message = velerov1.BackupStorageLocationPhaseUnavailable, "spec.objectStorage is missing"
	} else if stored, err = s.bucket(location).List(backupsIn(location)); err != nil {
		phase, message = velerov1.BackupStorageLocationPhaseUnavailable, "BackupStorageLocation \""+location.Name+"\" is unavailable: "+err.Error()
	}
	if location.Status.Phase != phase || location.Status.Message != message {
		if _, err := update(api, location, func(l *velerov1.BackupStorageLocation) {
			l.Status.Phase, l.Status.Message, l.Status.LastValidationTime = phase, message, timeOf(api)
		}); err != nil {
			return 0, err
		}
	}
	if phase == velerov1.BackupStorageLocationPhaseAvailable {
		if err := s.sync(location, stored, api); err != nil {
			return 0, err
		}
	}
	return s.tick(api.Now, api.Now, locationPeriod), nil
}

// sync adds the finished backups of a bucket that the cluster does not know, and removes those whose content is gone from the bucket.
func (s *Server) sync(location *velerov1.BackupStorageLocation, stored []string, api *store.Client) error {
	var there []string
	for _, name := range stored {
		if path.Base(name) == path.Base(metadataName(location, "")) {
			there = append(there, strings.TrimPrefix(path.Dir(name), backupsIn(location)))
		}
	}
	for _, name := range there {
		if _, known := store.Get[*velerov1.Backup](api.View(), location.Namespace, name); known {
			continue
		}
		text, err := s.bucket(location).Get(metadataName(location, name))
		if err != nil {
			return err
		}
		b := &velerov1.Backup{}
		if json.Unmarshal(text, b) != nil || !over(b) {
			continue
		}
		if err := adopt(b, location, api); err != nil {
			return err
		}
	}
	for b := range store.In[*velerov1.Backup](api.View(), location.Namespace) {
		done := b.Status.Phase == velerov1.BackupPhaseCompleted || b.Status.Phase == velerov1.BackupPhasePartiallyFailed
		if done && b.Spec.StorageLocation == location.Name && !slices.Contains(there, b.Name) {
			if err := api.Delete(store.KeyOf(b), store.DeleteOptions{}); err != nil {
				return err
			}
		}
	}
	return nil
}

// over reports whether a backup has ended.
func over(b *velerov1.Backup) bool {
	switch b.Status.Phase {
	case velerov1.BackupPhaseCompleted, velerov1.BackupPhasePartiallyFailed, velerov1.BackupPhaseFailed:
		return true
	}
	return false
}

// adopt creates the object of a backup that was found in a bucket.
func adopt(b *velerov1.Backup, location *velerov1.BackupStorageLocation, api *store.Client) error {
	status := b.Status
	b.ObjectMeta = metav1.ObjectMeta{Namespace: location.Namespace, Name: b.Name, Labels: b.Labels, Annotations: b.Annotations}
	b.Spec.Hooks, b.Spec.StorageLocation = velerov1.BackupHooks{}, location.Name
	metav1.SetMetaDataLabel(&b.ObjectMeta, velerov1.StorageLocationLabel, labelValue(location.Name))
	created, err := api.Create(b)
	if err == nil {
		_, err = update(api, created.(*velerov1.Backup), func(b *velerov1.Backup) { b.Status = status })
	}
	return err
}
