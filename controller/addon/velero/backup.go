package velero

import (
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// The server's defaults (pkg/cmd/server/config/config.go).
const (
	usualTTL             = 30 * 24 * time.Hour
	usualSnapshotTimeout = 10 * time.Minute
	usualItemTimeout     = 4 * time.Hour
	usualFilesTimeout    = 4 * time.Hour
	terminatingTimeout   = 10 * time.Minute
	usualLocation        = "default"
)

// restarted is why a backup or a restore fails when the server that carried it out has ended (pkg/cmd/server/server.go:markInProgressCRsFailed).
const restarted = `found a %s with status "InProgress" during the server starting, mark it as "Failed"`

// backUp takes a backup through its phases.
func (s *Server) backUp(b *velerov1.Backup, api *store.Client) (again time.Duration, err error) {
	switch b.Status.Phase {
	case "", velerov1.BackupPhaseNew:
		return 0, s.queue(b, api)
	case velerov1.BackupPhaseQueued:
		return 0, s.dequeue(b, api)
	case velerov1.BackupPhaseReadyToStart:
		return 0, s.begin(b, api)
	case velerov1.BackupPhaseInProgress:
		run := s.backups[store.KeyOf(b)]
		if run == nil {
			_, err = update(api, b, func(b *velerov1.Backup) {
				b.Status.Phase, b.Status.FailureReason = velerov1.BackupPhaseFailed, fmt.Sprintf(restarted, "backup")
				b.Status.CompletionTimestamp = timeOf(api)
			})
			return 0, err
		}
		if again = run.proceed(api); again > 0 {
			return again, nil
		}
		delete(s.backups, store.KeyOf(b))
		return 0, run.end(api)
	case velerov1.BackupPhaseWaitingForPluginOperations, velerov1.BackupPhaseWaitingForPluginOperationsPartiallyFailed:
		return s.await(b, api)
	case velerov1.BackupPhaseFinalizing, velerov1.BackupPhaseFinalizingPartiallyFailed:
		return 0, s.finalize(b, api)
	}
	return s.expire(b, api)
}

// queue puts a new backup at the end of the queue (pkg/controller/backup_queue_controller.go).
func (s *Server) queue(b *velerov1.Backup, api *store.Client) error {
	last := 0
	for other := range store.In[*velerov1.Backup](api.View(), b.Namespace) {
		last = max(last, other.Status.QueuePosition)
	}
	_, err := update(api, b, func(b *velerov1.Backup) {
		b.Status.Phase, b.Status.QueuePosition = velerov1.BackupPhaseQueued, last+1
	})
	return err
}

// dequeue lets a backup begin if it is the first in the queue and no other runs. Later phases do not count as running.
func (s *Server) dequeue(b *velerov1.Backup, api *store.Client) error {
	var behind []*velerov1.Backup
	for other := range store.In[*velerov1.Backup](api.View(), b.Namespace) {
		switch phase := other.Status.Phase; {
		case phase == velerov1.BackupPhaseInProgress || phase == velerov1.BackupPhaseReadyToStart,
			phase == velerov1.BackupPhaseQueued && other.Status.QueuePosition < b.Status.QueuePosition:
			return nil
		case phase == velerov1.BackupPhaseQueued && other.Name != b.Name:
			behind = append(behind, other)
		}
	}
	if _, err := update(api, b, func(b *velerov1.Backup) {
		b.Status.Phase, b.Status.QueuePosition = velerov1.BackupPhaseReadyToStart, 0
	}); err != nil {
		return err
	}
	for _, other := range behind {
		if _, err := update(api, other, func(b *velerov1.Backup) { b.Status.QueuePosition-- }); err != nil {
			return err
		}
	}
	return nil
}

// begin completes and validates the spec, and starts the backup (pkg/controller/backup_controller.go:prepareBackupRequest).
func (s *Server) begin(b *velerov1.Backup, api *store.Client) error {
	view, next := api.View(), b.DeepCopy()
	complete(view, next)
	stored, err := api.Update(next)
	if err != nil {
		return err
	}
	location, problems := locationFor(view, next)
	problems = append(problems, problemsOf(next)...)
	ready, err := update(api, stored.(*velerov1.Backup), func(b *velerov1.Backup) {
		b.Status.Version, b.Status.FormatVersion = 1, "1.1.0"
		b.Status.Expiration = &metav1.Time{Time: api.Now.Add(b.Spec.TTL.Duration)}
		if b.Status.ValidationErrors = problems; len(problems) > 0 {
			b.Status.Phase = velerov1.BackupPhaseFailedValidation
			return
		}
		b.Status.Phase, b.Status.StartTimestamp = velerov1.BackupPhaseInProgress, timeOf(api)
	})
	if err == nil && len(problems) == 0 {
		s.backups[store.KeyOf(b)] = s.newBackup(ready, location)
	}
	return err
}

// complete sets the defaults of a backup's spec.
func complete(view *store.View, b *velerov1.Backup) {
	spec := &b.Spec
	orElse(&spec.TTL, usualTTL)
	orElse(&spec.CSISnapshotTimeout, usualSnapshotTimeout)
	orElse(&spec.ItemOperationTimeout, usualItemTimeout)
	if spec.VolumeGroupSnapshotLabelKey == "" {
		spec.VolumeGroupSnapshotLabelKey = velerov1.DefaultVGSLabelKey
	}
	if spec.StorageLocation == "" {
		spec.StorageLocation = usualLocation
		for location := range store.In[*velerov1.BackupStorageLocation](view, b.Namespace) {
			if location.Spec.Default {
				spec.StorageLocation = location.Name
				break
			}
		}
	}
	for namespace := range store.All[*corev1.Namespace](view) {
		if namespace.Labels[velerov1.ExcludeFromBackupLabel] == "true" && !slices.Contains(spec.ExcludedNamespaces, namespace.Name) {
			spec.ExcludedNamespaces = append(spec.ExcludedNamespaces, namespace.Name)
		}
	}
	if len(spec.IncludedNamespaces) == 0 {
		spec.IncludedNamespaces = []string{"*"}
	}
	b.Labels = maps.Clone(b.Labels)
	metav1.SetMetaDataLabel(&b.ObjectMeta, velerov1.StorageLocationLabel, labelValue(spec.StorageLocation))
}

func orElse(d *metav1.Duration, usual time.Duration) {
	if d.Duration == 0 {
		d.Duration = usual
	}
}

// locationFor returns the location of a backup, or why it cannot be used.
func locationFor(view *store.View, b *velerov1.Backup) (location *velerov1.BackupStorageLocation, problems []string) {
	name := b.Spec.StorageLocation
	location, found := store.Get[*velerov1.BackupStorageLocation](view, b.Namespace, name)
	if !found {
		return nil, []string{fmt.Sprintf("an existing backup storage location was not specified at backup creation time and the default %s was not found. "+
			"Please address this issue (see `velero backup-location -h` for options) and create a new backup. Error: %s %q not found",
			name, kinds.BackupStorageLocation.GroupResource(), name)}
	}
	if location.Spec.AccessMode == velerov1.BackupStorageLocationAccessModeReadOnly {
		problems = append(problems, "backup can't be created because backup storage location "+name+" is currently in read-only mode")
	}
	if location.Status.Phase != velerov1.BackupStorageLocationPhaseAvailable {
		problems = append(problems, "backup can't be created because BackupStorageLocation "+name+" is in Unavailable status.")
	}
	return location, problems
}

// problemsOf returns what is wrong with the filters of a backup.
func problemsOf(b *velerov1.Backup) (problems []string) {
	spec := &b.Spec
	if byScope(spec) && (len(spec.IncludedResources)+len(spec.ExcludedResources) > 0 || spec.IncludeClusterResources != nil) {
		problems = append(problems, "include-resources, exclude-resources and include-cluster-resources are old filter parameters.\n"+
			"include-cluster-scoped-resources, exclude-cluster-scoped-resources, include-namespace-scoped-resources and exclude-namespace-scoped-resources are new filter parameters.\n"+
			"They cannot be used together")
	}
	for _, problem := range (names{spec.IncludedResources, spec.ExcludedResources}).problems() {
		problems = append(problems, "Invalid included/excluded resource lists: "+problem)
	}
	for _, problem := range (names{spec.IncludedNamespaces, spec.ExcludedNamespaces}).problems() {
		problems = append(problems, "Invalid included/excluded namespace lists: "+problem)
	}
	if spec.OrLabelSelectors != nil && spec.LabelSelector != nil {
		problems = append(problems, "encountered labelSelector as well as orLabelSelectors in backup spec, only one can be specified")
	}
	if _, err := selectionOf(spec); err != nil {
		problems = append(problems, err.Error())
	}
	return problems
}

// update changes the status of an object. change gets a copy.
func update[T interface {
	store.Object
	DeepCopy() T
}](api *store.Client, obj T, change func(T)) (T, error) {
	next := obj.DeepCopy()
	change(next)
	written, err := api.UpdateStatus(next)
	if err != nil {
		return obj, err
	}
	return written.(T), nil
}

func timeOf(api *store.Client) *metav1.Time { return &metav1.Time{Time: api.Now} }
