package propagation

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/addon/propagation/federation"
	"statefulsim/controller/store"
)

// Receipt is the answer to a delivery.
type Receipt struct {
	Serial   int
	Outcomes map[store.Key]Outcome
}

// Outcome is what has become of an item.
type Outcome struct {
	Failure, Message string // the failure as KubeFed's status names it, or ""
	Set              appsv1.StatefulSetStatus
}

// Member makes the calls of a hub to the API server of one cluster.
type Member struct {
	IsHub bool // the hub runs in this cluster, and never deletes a namespace here (kubefed pkg/controller/sync/resource.go:IsNamespaceInHostCluster)

	serial int
	copies []*written // in the order of their creation
}

// written is a copy as the hub last wrote it.
type written struct {
	Item
	stored store.Object
}

func (m *Member) written(key store.Key) *written {
	if at := slices.IndexFunc(m.copies, func(w *written) bool { return w.Key == key }); at >= 0 {
		return m.copies[at]
	}
	return nil
}

// Has reports whether the hub has written an object of the cluster, and so watches it.
func (m *Member) Has(key store.Key) bool { return m.written(key) != nil }

// Apply makes the cluster have what the hub wants. It returns false if there is no answer: the API server is down, or a later delivery came first.
func (m *Member) Apply(d Delivery, api *store.Client) (Receipt, bool) {
	if api.Down != nil || d.Serial < m.serial {
		return Receipt{}, false
	}
	m.serial = d.Serial
	receipt := Receipt{d.Serial, map[store.Key]Outcome{}}
	for _, item := range d.Items {
		var o Outcome
		if failure, err := m.put(item, api); err != nil {
			o.Failure, o.Message = failure, err.Error()
		}
		if stored, _ := api.View().Object(item.Key); item.Key.Kind == store.StatefulSet && stored != nil && m.Has(item.Key) {
			o.Set = stored.(*appsv1.StatefulSet).Status
		}
		receipt.Outcomes[item.Key] = o
	}
	for _, w := range slices.Backward(slices.Clone(m.copies)) {
		if _, wanted := receipt.Outcomes[w.Key]; !wanted && m.remove(w, slices.Contains(d.Orphaned, w.Key), api) == nil {
			m.copies = slices.DeleteFunc(m.copies, func(other *written) bool { return other == w })
		}
	}
	return receipt, true
}

// put creates or replaces a copy, unless neither side has changed since the last time (kubefed pkg/controller/sync/dispatch/managed.go).
func (m *Member) put(item Item, api *store.Client) (failure string, err error) {
	was := m.written(item.Key)
	has, there := api.View().Object(item.Key)
	switch {
	case item.Object == nil, there && has.GetDeletionTimestamp() != nil:
		return "", nil
	case there && item.By == federation.KubeFed && has.GetLabels()[item.By.Managed()] == "false":
		return "ManagedLabelFalse", fmt.Errorf("%v has the label %s: false", item.Key, item.By.Managed())
	case there && was == nil && !item.Adopts && item.Key.Kind != store.Namespace:
		return "AlreadyExists", fmt.Errorf("%v already exists, and the policy does not have conflictResolution: Overwrite", item.Key)
	case there && was != nil && unchanged(was.stored, has) && reflect.DeepEqual(was.Item, item):
		return "", nil
	}
	wanted, call, failure := item.Object, api.Create, "CreationFailed"
	if there {
		wanted, call, failure = retained(item, federation.From(has)), api.Update, "UpdateFailed"
	}
	stored, err := federation.Typed(wanted)
	if err == nil {
		stored, err = call(stored)
	}
	if err != nil {
		return failure, err
	}
	if was == nil {
		was = &written{}
		m.copies = append(m.copies, was)
	}
	*was = written{item, stored}
	return "", nil
}

// unchanged reports whether nobody has changed more than the status of a copy, as far as its kind shows that.
func unchanged(was, is store.Object) bool {
	if is.GetGeneration() == 0 {
		return was.GetResourceVersion() == is.GetResourceVersion()
	}
	return was.GetUID() == is.GetUID() && was.GetGeneration() == is.GetGeneration() && maps.Equal(was.GetLabels(), is.GetLabels())
}

// retained returns the object of an item with what the cluster's own controllers have set (kubefed pkg/controller/sync/dispatch/retain.go; for
// claims karmada pkg/resourceinterpreter/default/native/retain.go). The API server keeps the address of a Service by itself.
func retained(item Item, has *federation.Object) *federation.Object {
	o := item.Object.DeepCopy()
	o.SetFinalizers(has.GetFinalizers())
	if all := has.GetAnnotations(); all != nil {
		maps.Copy(all, o.GetAnnotations())
		o.SetAnnotations(all)
	}
	var fields []string
	if item.KeepsReplicas {
		fields = []string{"replicas"}
	} else if item.Key.Kind == store.PersistentVolumeClaim {
		fields = []string{"volumeName", "storageClassName"}
	}
	for _, field := range fields {
		value, found, _ := unstructured.NestedFieldNoCopy(has.Object, "spec", field)
		if spec, is := o.Object["spec"].(map[string]any); is && found {
			spec[field] = value
		}
	}
	return o
}

// remove deletes a copy, or only takes the hub's label from it.
func (m *Member) remove(w *written, stays bool, api *store.Client) error {
	has, there := api.View().Object(w.Key)
	switch {
	case !there || has.GetLabels()[w.By.Managed()] != "true":
		return nil
	case stays || w.Key.Kind == store.Namespace && (m.IsHub || w.Key.Name == corev1.NamespaceDefault):
		next := has.DeepCopyObject().(store.Object)
		delete(next.GetLabels(), w.By.Managed())
		_, err := api.Update(next)
		return err
	}
	return api.Delete(w.Key, store.DeleteOptions{})
}
