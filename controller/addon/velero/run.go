package velero

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
)

// backup is a backup in progress.
type backup struct {
	task
	log
	*Server
	*velerov1.Backup
	location *velerov1.BackupStorageLocation
	bucket   Bucket
	selects  *selection
	content  archive
	seen     map[store.Key]bool // objects that were backed up or left out
	claims   map[store.Key]bool // claims whose files are copied
	copies   []*copying
	hooked   velerov1.HookStatus
	fatal    error
}

func (s *Server) newBackup(b *velerov1.Backup, location *velerov1.BackupStorageLocation) *backup {
	selects, err := selectionOf(&b.Spec)
	r := &backup{Server: s, Backup: b, log: log{to: s.host, about: b}, location: location, bucket: s.bucket(location), selects: selects, fatal: err,
		content: archive{Volumes: map[string]method{}}, seen: map[store.Key]bool{}, claims: map[store.Key]bool{}}
	r.steps = []step{r.start}
	return r
}

// start lists the objects and backs them up in blocks (pkg/backup/backup.go:BackupWithResolvers).
func (r *backup) start(api *store.Client) time.Duration {
	if r.fatal == nil {
		var old []string
		if old, r.fatal = r.bucket.List(metadataName(r.location, r.Name)); len(old) > 0 {
			r.fatal = errExists
		}
	}
	if r.fatal != nil {
		return 0
	}
	r.selects.view = api.View()
	keys := r.selects.list(api.View())
	r.info("Collected %d items matching the backup spec from the Kubernetes API", len(keys))
	blocks := map[store.Key]bool{} // objects that are in a block
	for _, key := range keys {
		if !blocks[key] {
			r.do(func(api *store.Client) {
				if block := r.block(api.View(), key, blocks); len(block) > 0 {
					r.backUpBlock(block)
				}
			})
		}
	}
	r.then(r.awaitFilesOf(nil))
	return 0
}

// block returns an object with all that has to be backed up between the same hooks.
func (r *backup) block(view *store.View, key store.Key, taken map[store.Key]bool) (block []store.Object) {
	obj, found := view.Object(key)
	if !found || taken[key] || !r.selects.takes(obj) {
		return nil
	}
	taken[key] = true
	block = append(block, obj)
	for _, other := range related(view, obj, r.Spec.VolumeGroupSnapshotLabelKey) {
		block = append(block, r.block(view, other, taken)...)
	}
	return block
}

// backUpBlock runs the pre hooks of all pods in a block, backs up its objects, and runs the post hooks (pkg/backup/backup.go:backupItemBlock).
func (r *backup) backUpBlock(block []store.Object) {
	var hooked []*corev1.Pod
	for _, obj := range block {
		if pod, is := obj.(*corev1.Pod); is {
			r.hooks(pod, pre, func(err error) {
				if err != nil { // the pod is left out, but its volumes are not, and its post hooks do not run
					r.fail("Error running pre hooks for pod %s: %v", pod.Name, err)
					r.seen[store.KeyOf(pod)] = true
					return
				}
				hooked = append(hooked, pod)
			})
		}
	}
	for _, obj := range block {
		r.do(func(api *store.Client) { r.item(store.KeyOf(obj), api) })
	}
	r.do(func(*store.Client) {
		for _, pod := range hooked {
			r.then(r.awaitFilesOf(pod))
		}
		for _, pod := range hooked {
			r.hooks(pod, post, func(err error) {
				if err != nil {
					r.fail("Error running post hooks for pod %s: %v", pod.Name, err)
				}
			})
		}
	})
}

// item backs up an object, after the objects that it needs and the data of its volumes (pkg/backup/item_backupper.go:backupItemInternal).
func (r *backup) item(key store.Key, api *store.Client) {
	obj, found := api.View().Object(key)
	if !found || r.seen[key] || !r.selects.takes(obj) {
		return
	}
	r.seen[key] = true
	switch obj := obj.(type) {
	case *corev1.Pod:
		volumes := filesOf(obj, r.Spec.DefaultVolumesToFsBackup)
		for _, needed := range related(api.View(), obj, "") {
			r.do(func(api *store.Client) { r.item(needed, api) })
		}
		r.do(func(api *store.Client) { r.saveFiles(obj, volumes, api); r.add(obj) })
	case *corev1.PersistentVolumeClaim:
		r.claim(obj, api)
	default:
		r.add(obj)
		r.definitionOf(key.Kind, api)
	}
}

func (r *backup) add(obj store.Object) {
	if err := r.content.add(obj); err != nil {
		r.fail("Error backing up item %s: %v", obj.GetName(), err)
	}
}

// end uploads the archive and continues with the next phase (pkg/controller/backup_controller.go:runBackup).
func (r *backup) end(api *store.Client) error {
	live, found := store.Get[*velerov1.Backup](api.View(), r.Namespace, r.Name)
	if !found {
		return nil
	}
	b := live.DeepCopy()
	status := &b.Status
	status.Warnings, status.Errors, status.HookStatus = r.warnings, r.errors, &r.hooked
	status.Progress = &velerov1.BackupProgress{TotalItems: len(r.content.Items), ItemsBackedUp: len(r.content.Items)}
	status.BackupItemOperationsAttempted = len(r.content.Operations)
	for _, o := range r.content.Operations {
		if o.Upload == "" {
			status.CSIVolumeSnapshotsAttempted++
		}
	}
	status.Phase = phaseAfter(r.errors, velerov1.BackupPhaseFinalizing, velerov1.BackupPhaseFinalizingPartiallyFailed)
	if len(r.content.Operations) > 0 {
		status.Phase = phaseAfter(r.errors, velerov1.BackupPhaseWaitingForPluginOperations, velerov1.BackupPhaseWaitingForPluginOperationsPartiallyFailed)
	}
	if r.fatal == nil {
		r.fatal = write(r.bucket, r.location, b, &r.content)
	}
	if r.fatal != nil {
		status.Phase, status.FailureReason, status.CompletionTimestamp = velerov1.BackupPhaseFailed, "backup execution failed: "+r.fatal.Error(), timeOf(api)
		r.info("%s", status.FailureReason)
	}
	_, err := api.UpdateStatus(b)
	return err
}
