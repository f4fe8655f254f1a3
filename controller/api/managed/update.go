package managed

import (
	"cmp"
	"reflect"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"statefulsim/controller/store"
)

// Write is one write to an object. Its objects are Go structs of the API, or Unstructured. It never changes them.
type Write struct {
	Type        typed.ParseableType
	APIVersion  string
	Manager     string
	Subresource string
	Ignored     *fieldpath.Set // what the write cannot change, with all below it
	Now         time.Time
}

// ByComponent returns the managedFields of an object that a component of the cluster has changed.
func ByComponent(view *store.View, now time.Time, name, subresource string, old, obj store.Object) []metav1.ManagedFieldsEntry {
	kind := store.KindOf(old)
	gvk := kind.GroupVersionKind()
	if !kind.Registered() {
		gvk = obj.GetObjectKind().GroupVersionKind()
	}
	w := Write{Type: TypeOf(view, kind, gvk), APIVersion: gvk.GroupVersion().String(), Manager: name, Subresource: subresource, Now: now}
	had := old.GetManagedFields()
	if all := decode(had); w.record(&all, old, obj) {
		return all.encode()
	}
	return had
}

// Update returns the managedFields of an object that replaces another: the writer owns what it has changed. For a new object, live is empty.
func (w Write) Update(live, obj store.Object) []metav1.ManagedFieldsEntry {
	var all managers
	if sent := obj.GetManagedFields(); w.Subresource == "" {
		if sent != nil && len(sent) == 0 || len(sent) == 1 && reflect.ValueOf(sent[0]).IsZero() {
			return w.restart(live, obj)
		}
		all = decode(sent)
	}
	if len(all) == 0 {
		all = decode(live.GetManagedFields())
	}
	if len(all) > 0 || live.GetUID() == "" {
		w.record(&all, live, obj)
		return all.encode()
	}
	if all = w.assumed(live); len(all) > 0 && w.record(&all, live, obj) {
		return all.encode()
	}
	return nil // as upstream, an object without managers gets none before its first apply
}

// restart returns the managedFields after a client has cleared them.
func (w Write) restart(live, obj store.Object) []metav1.ManagedFieldsEntry {
	var all managers
	if live.GetUID() == "" {
		w.record(&all, live, obj)
	}
	return all.encode()
}

// record moves the fields that differ between two objects to the writer, and reports whether there are any. If an object does not fit its
// type, the managers stay as they are.
// Source: sigs.k8s.io/structured-merge-diff merge/update.go:Update.
func (w Write) record(all *managers, live, obj store.Object) bool {
	changed, removed := w.compare(live, obj)
	lost := changed.Union(removed)
	if lost.Empty() {
		return false
	}
	for _, m := range *all {
		if !m.set.Intersection(lost).Empty() {
			m.own(m.set.Difference(lost))
		}
	}
	if !changed.Empty() {
		m := all.find(w.entry(metav1.ManagedFieldsOperationUpdate))
		m.own(m.set.Union(changed))
		w.stamp(m)
		all.limit()
	}
	return true
}

// compare returns the fields that a write adds or modifies, and those that it removes.
func (w Write) compare(live, obj store.Object) (changed, removed *fieldpath.Set) {
	live, obj = differences(live, obj)
	before, err := w.typed(live)
	after, other := w.typed(obj)
	var c *typed.Comparison
	if err == nil && other == nil {
		c, err = before.Compare(after)
	}
	if c == nil || err != nil {
		return fieldpath.NewSet(), fieldpath.NewSet()
	}
	c = c.ExcludeFields(w.Ignored)
	return c.Modified.Union(c.Added).Difference(unowned), c.Removed.Difference(unowned)
}

func (w Write) typed(obj store.Object) (*typed.TypedValue, error) {
	if u, is := obj.(*unstructured.Unstructured); is {
		return w.fromDocument(u.Object, typed.AllowDuplicates)
	}
	return w.Type.FromStructured(obj, typed.AllowDuplicates)
}

func (w Write) entry(operation metav1.ManagedFieldsOperationType) metav1.ManagedFieldsEntry {
	return metav1.ManagedFieldsEntry{Manager: cmp.Or(w.Manager, "unknown"), Operation: operation, APIVersion: w.APIVersion, Subresource: w.Subresource}
}

// stamp gives a manager the time of the write. Those of the subresource scale have none (scalehandler.go:ToParent).
func (w Write) stamp(m *manager) {
	if w.Subresource != "scale" {
		m.Time = &metav1.Time{Time: w.Now.UTC().Truncate(time.Second)}
	}
}

// assumed returns the managers that a real cluster would have for an object that the simulated one has made: kubectl for a manifest, or the
// controller that owns it. The simulated cluster does not pay for managedFields until a client writes to the object.
func (w Write) assumed(live store.Object) managers {
	if _, applied := live.GetAnnotations()[corev1.LastAppliedConfigAnnotation]; applied {
		return w.allOf(live, "kubectl-client-side-apply")
	}
	if _, custom := live.(*unstructured.Unstructured); !custom && metav1.GetControllerOfNoCopy(live) != nil {
		return w.allOf(live, "kube-controller-manager")
	}
	return nil
}

// allOf returns one manager that has owned everything but the status since the object was created.
func (w Write) allOf(live store.Object, name string) (all managers) {
	w.Manager, w.Subresource, w.Ignored, w.Now = name, "", Fields("status"), live.GetCreationTimestamp().Time
	w.record(&all, emptyLike(live), live)
	return all
}
