package velero

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
)

// restore is a restore in progress.
type restore struct {
	task
	log
	*Server
	*velerov1.Restore
	backup     *velerov1.Backup
	location   *velerov1.BackupStorageLocation
	bucket     Bucket
	content    *archive
	labels     labelled
	seen       map[store.Key]bool // objects of the backup that were restored or left out
	namespaces map[string]bool    // whether objects can be restored into a namespace
	anew       map[string]bool    // volumes that their claims get anew
	loads      []*load
	downloads  []*download
	claims     []store.Key // claims that were created and may not be bound yet
	pods       []store.Key // pods that were created
	stopped    bool        // a hook has failed that stops all others
	binding    bool        // the last phase has begun
	fatal      error
}

func (s *Server) newRestore(r *velerov1.Restore, b *velerov1.Backup, location *velerov1.BackupStorageLocation) *restore {
	selectors, err := labelledBy(r.Spec.LabelSelector, r.Spec.OrLabelSelectors)
	run := &restore{Server: s, Restore: r, log: log{to: s.host, about: r}, backup: b, location: location, bucket: s.bucket(location), labels: selectors, fatal: err,
		seen: map[store.Key]bool{}, anew: map[string]bool{}, namespaces: map[string]bool{}}
	run.steps = []step{run.start}
	return run
}

// first has the resources that are restored before all others, in this order (pkg/cmd/server/config/config.go:defaultRestorePriorities).
var first = []string{"customresourcedefinitions.apiextensions.k8s.io", "namespaces", "storageclasses.storage.k8s.io", "volumesnapshotclasses.snapshot.storage.k8s.io",
	"volumesnapshotcontents.snapshot.storage.k8s.io", "volumesnapshots.snapshot.storage.k8s.io", "persistentvolumes", "persistentvolumeclaims",
	"clusterroles.rbac.authorization.k8s.io", "roles.rbac.authorization.k8s.io", "serviceaccounts", "clusterrolebindings.rbac.authorization.k8s.io",
	"rolebindings.rbac.authorization.k8s.io", "secrets", "configmaps", "limitranges", "priorityclasses.scheduling.k8s.io", "pods", "replicasets.apps", "endpoints", "services"}

// inOrder sorts objects as they are restored: those of first, and then the others by the name of their resource.
func inOrder(a, b store.Key) int {
	rank := func(key store.Key) int {
		if at := slices.Index(first, key.Kind.GroupResource().String()); at >= 0 {
			return at
		}
		return len(first)
	}
	return cmp.Or(rank(a)-rank(b), strings.Compare(a.Kind.GroupResource().String(), b.Kind.GroupResource().String()),
		strings.Compare(a.Namespace, b.Namespace), strings.Compare(a.Name, b.Name))
}

// start reads the backup and restores what the spec selects.
func (r *restore) start(*store.Client) time.Duration {
	if r.fatal == nil {
		r.content, r.fatal = read(r.bucket, r.location, r.backup.Name)
	}
	if r.fatal != nil {
		return 0
	}
	var keys []store.Key
	for i := range r.content.Items {
		if key, known := r.content.Items[i].key(); known && r.selects(key) {
			if obj, ok := r.content.object(key); ok && r.labels.matches(obj) {
				keys = append(keys, key)
			}
		}
	}
	slices.SortFunc(keys, inOrder)
	for _, key := range slices.Compact(keys) {
		r.do(func(api *store.Client) { r.item(key, false, api) })
	}
	r.awaitLoads()
	return 0
}

// selects reports whether a restore considers an object of the backup by itself. Without a namespace, it does so only if all namespaces are
// restored, or if the spec asks for it (pkg/restore/restore.go:getOrderedResourceCollection).
func (r *restore) selects(key store.Key) bool {
	spec := &r.Spec
	if !(names{spec.IncludedResources, spec.ExcludedResources}).include(r.called(key.Kind)) {
		return false
	}
	from := names{spec.IncludedNamespaces, spec.ExcludedNamespaces}
	switch wanted := spec.IncludeClusterResources; {
	case key.Namespace != "":
		return from.include(named(key.Namespace))
	case key.Kind == store.Namespace:
		return from.include(named(key.Name))
	case wanted != nil:
		return *wanted
	}
	return from.all()
}

// target returns the namespace into which objects of a namespace are restored.
func (r *restore) target(namespace string) string {
	if to, mapped := r.Spec.NamespaceMapping[namespace]; mapped {
		return to
	}
	return namespace
}

// item restores an object of the backup. Objects that another one needs are restored with it: must includes them whatever the filters say
// (pkg/restore/restore.go:restoreItem).
func (r *restore) item(key store.Key, must bool, api *store.Client) {
	obj, found := r.content.object(key)
	if !found {
		r.warn("unable to restore additional item %s: it is not in the backup", key)
		return
	}
	if r.seen[key] || !must && !r.allows(key) || completed(obj) {
		return
	}
	r.seen[key] = true
	if key.Kind == store.Namespace {
		r.ensure(key.Name)
		return
	}
	if key.Namespace != "" {
		r.ensure(key.Namespace)
	}
	r.do(func(api *store.Client) {
		if key.Namespace != "" && !r.namespaces[r.target(key.Namespace)] {
			return
		}
		prepared, err := r.prepare(obj, api)
		if err != nil {
			r.fail("error preparing %s: %v", key, err)
			return
		}
		if prepared {
			r.do(func(api *store.Client) { r.apply(obj, api) })
		}
	})
}

// allows reports whether the filters let an object be restored that another one needs.
func (r *restore) allows(key store.Key) bool {
	spec := &r.Spec
	if !(names{spec.IncludedResources, spec.ExcludedResources}).include(r.called(key.Kind)) {
		return false
	}
	if key.Namespace != "" {
		return names{spec.IncludedNamespaces, spec.ExcludedNamespaces}.include(named(key.Namespace))
	}
	return spec.IncludeClusterResources == nil || *spec.IncludeClusterResources
}

// ensure creates the namespace into which objects are restored, as it was backed up. One that is being deleted has to be gone first
// (pkg/util/kube/utils.go:EnsureNamespaceExistsAndIsReady).
func (r *restore) ensure(namespace string) {
	name := r.target(namespace)
	if _, known := r.namespaces[name]; known {
		return
	}
	r.poll(time.Second, terminatingTimeout, func(api *store.Client) bool {
		live, exists := store.Get[*corev1.Namespace](api.View(), "", name)
		if exists && live.DeletionTimestamp != nil {
			return false
		}
		r.namespaces[name] = exists || r.create(namespace, name, api)
		return true
	}, func(*store.Client) {
		r.namespaces[name] = false
		r.fail("timed out waiting for terminating namespace %s to disappear before restoring: context deadline exceeded", name)
	})
}

// create creates a namespace with the labels and annotations that it had. It reports whether it exists.
func (r *restore) create(from, name string, api *store.Client) bool {
	made := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}
	if saved, found := r.content.object(store.Key{Kind: store.Namespace, Name: from}); found {
		made.Labels, made.Annotations = saved.GetLabels(), saved.GetAnnotations()
	}
	_, err := api.Create(made)
	if err != nil && !apierrors.IsAlreadyExists(err) {
		r.fail("error creating namespace %s: %v", name, err)
		return false
	}
	return true
}

// end uploads the result and continues with the next phase (pkg/controller/restore_controller.go:runValidatedRestore).
func (r *restore) end(live *velerov1.Restore, api *store.Client) error {
	_, err := update(api, live, func(now *velerov1.Restore) {
		status := &now.Status
		if r.fatal != nil {
			status.Phase, status.FailureReason, status.CompletionTimestamp = velerov1.RestorePhaseFailed, "restore execution failed: error downloading backup: "+r.fatal.Error(), timeOf(api)
			r.info("%s", status.FailureReason)
			return
		}
		status.Warnings, status.Errors = r.warnings, r.errors
		status.Progress = &velerov1.RestoreProgress{TotalItems: len(r.seen), ItemsRestored: len(r.seen)}
		status.Phase = phaseAfter(r.errors, velerov1.RestorePhaseFinalizing, velerov1.RestorePhaseFinalizingPartiallyFailed)
		if status.RestoreItemOperationsAttempted = len(r.downloads); len(r.downloads) > 0 {
			status.Phase = phaseAfter(r.errors, velerov1.RestorePhaseWaitingForPluginOperations, velerov1.RestorePhaseWaitingForPluginOperationsPartiallyFailed)
		}
	})
	return err
}
