package velero

import (
	"encoding/json"
	"reflect"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// apply creates a prepared object. One that exists stays as it is, unless the policy says otherwise (pkg/restore/restore.go:restoreItem).
func (r *restore) apply(obj store.Object, api *store.Client) {
	if namespace := obj.GetNamespace(); namespace != "" {
		obj.SetNamespace(r.target(namespace))
	}
	reset(obj)
	r.label(obj)
	key := store.KeyOf(obj)
	if live, exists := api.View().Object(key); exists {
		r.exists(obj, live, api)
		return
	}
	made, err := api.Create(obj.DeepCopyObject().(store.Object))
	live, exists := api.View().Object(key)
	switch {
	case err == nil:
		if key.Kind == kinds.Definitions {
			r.awaitDefinition(key)
		}
		if key.Kind == store.PersistentVolumeClaim {
			r.claims = append(r.claims, key)
		}
		if key.Kind == store.Pod {
			r.pods = append(r.pods, key)
			for _, l := range r.loads {
				if l.pod == key {
					l.uid = made.GetUID()
				}
			}
		}
	case apierrors.IsAlreadyExists(err) && exists:
		r.exists(obj, live, api)
	default:
		r.fail("error restoring %s: %v", key, err)
	}
}

// reset removes what only the API server and the controllers write. Without owner references, a StatefulSet has to adopt its pods
// (pkg/restore/restore.go:resetMetadata).
func reset(obj store.Object) {
	obj.SetGenerateName("")
	obj.SetUID("")
	obj.SetResourceVersion("")
	obj.SetGeneration(0)
	obj.SetCreationTimestamp(metav1.Time{})
	obj.SetDeletionTimestamp(nil)
	obj.SetDeletionGracePeriodSeconds(nil)
	obj.SetOwnerReferences(nil)
}

// label marks an object as restored.
func (r *restore) label(obj store.Object) {
	labels := obj.GetLabels()
	if labels == nil {
		labels = map[string]string{}
	}
	labels[velerov1.BackupNameLabel], labels[velerov1.RestoreNameLabel] = labelValue(r.backup.Name), labelValue(r.Name)
	obj.SetLabels(labels)
}

// exists handles an object that the cluster has. The data of a volume is never changed.
func (r *restore) exists(obj, live store.Object, api *store.Client) {
	now := live.DeepCopyObject().(store.Object)
	reset(now)
	before := plain(now)
	r.label(now)
	same := reflect.DeepEqual(plain(obj), plain(now))
	kind, policy := store.KindOf(obj), r.Spec.ExistingResourcePolicy
	switch {
	case policy == velerov1.PolicyTypeUpdate:
		r.overwrite(before, plain(obj), live, api)
	case same:
		r.info("Restore of %s skipped: it already exists in the cluster and is the same as the backed up version", obj.GetName())
	case kind == store.ServiceAccount: // its secrets are merged
	case policy == velerov1.PolicyTypeNone:
		r.warn("could not restore, %s %q already exists. Warning: the in-cluster version is different than the backed-up version", kind, obj.GetName())
	default:
		r.warn("could not restore, %s:%s already exists. Warning: the in-cluster version is different than the backed-up version", kind, obj.GetName())
	}
}

// plain returns an object as JSON, without its status.
func plain(obj store.Object) map[string]any {
	document, err := store.Document(obj)
	if err != nil {
		return nil
	}
	delete(document, "status")
	return document
}

// overwrite changes an object to its state in the backup. If the API server refuses that, it changes only the labels
// (pkg/restore/restore.go:processUpdateResourcePolicy).
func (r *restore) overwrite(from, to map[string]any, live store.Object, api *store.Client) {
	key := store.KeyOf(live)
	err := patch(api, key, from, to)
	if err == nil {
		return
	}
	r.warn("%v", err)
	next := live.DeepCopyObject().(store.Object)
	r.label(next)
	if _, err := api.Update(next); err != nil {
		r.fail("%v", err)
	}
}

// patch applies the difference between two states of an object.
func patch(api *store.Client, key store.Key, from, to map[string]any) error {
	before, err := json.Marshal(from)
	if err != nil {
		return err
	}
	after, err := json.Marshal(to)
	if err != nil {
		return err
	}
	difference, err := jsonpatch.CreateMergePatch(before, after)
	if err == nil {
		_, err = api.Patch(key, types.MergePatchType, difference)
	}
	return err
}
