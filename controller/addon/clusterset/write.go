package clusterset

import (
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/endpoints"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// writer writes the objects of imports, and remembers which are wanted.
type writer struct {
	api    *store.Client
	wanted map[store.Key]bool
	errs   []error
}

// write makes the cluster have these imports and no others. A cluster imports only into the namespaces that it has (KEP-1645, "Importing Services").
func write(api *store.Client, imports []*merged) error {
	w := &writer{api: api, wanted: map[store.Key]bool{}}
	for _, m := range imports {
		if namespace, there := store.Get[*corev1.Namespace](api.View(), "", m.namespace); there && namespace.DeletionTimestamp == nil {
			w.imports(m)
		}
	}
	for _, kind := range []store.Kind{store.EndpointSlice, store.Service, serviceImport} {
		for o := range api.View().Objects(kind) {
			if key := store.KeyOf(o); !w.wanted[key] && o.GetLabels()[endpoints.LabelImport] != "" {
				w.errs = append(w.errs, api.Delete(key, store.DeleteOptions{}))
			}
		}
	}
	for export := range api.View().Resources(serviceExport) {
		w.report(export, imports)
	}
	return errors.Join(w.errs...)
}

// put creates or updates an object. It returns the stored one, or nil.
func (w *writer) put(o store.Object) store.Object {
	call := w.api.Create
	if _, there := w.api.View().Object(store.KeyOf(o)); there {
		call = w.api.Update
	}
	w.wanted[store.KeyOf(o)] = true
	stored, err := call(o)
	w.errs = append(w.errs, err)
	return stored
}

func (m *merged) meta(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: m.namespace, Name: name, Labels: map[string]string{endpoints.LabelImport: m.name}}
}

// imports writes a ServiceImport, the Service derived from it, and a copy of each exported EndpointSlice.
func (w *writer) imports(m *merged) {
	derived := &corev1.Service{ObjectMeta: m.meta(endpoints.Derived(m.namespace, m.name)), Spec: corev1.ServiceSpec{Ports: slices.Clone(m.ports)}}
	if headless(m.oldest()) {
		derived.Spec.ClusterIP = corev1.ClusterIPNone
	}
	if was, there := store.Get[*corev1.Service](w.api.View(), derived.Namespace, derived.Name); there && headless(was) != headless(derived) {
		w.errs = append(w.errs, w.api.Delete(store.KeyOf(was), store.DeleteOptions{})) // the address of a Service cannot change
	}
	derived, _ = w.put(derived).(*corev1.Service)
	if derived == nil {
		return
	}
	var clusters []any
	for _, e := range m.exports {
		clusters = append(clusters, map[string]any{"cluster": e.Cluster})
		for _, slice := range e.Slices {
			w.put(m.imported(slice, e.Cluster, derived))
		}
	}
	if stored, is := w.put(m.serviceImport(derived)).(*unstructured.Unstructured); is {
		w.setStatus(stored, map[string]any{"clusters": clusters})
	}
}

// imported returns the copy of an exported slice.
func (m *merged) imported(slice *discoveryv1.EndpointSlice, cluster string, derived *corev1.Service) *discoveryv1.EndpointSlice {
	copied := slice.DeepCopy()
	copied.ObjectMeta = m.meta("imported-" + cluster + "-" + slice.Name)
	copied.Labels[endpoints.LabelSourceCluster], copied.Labels[discoveryv1.LabelServiceName], copied.Labels[discoveryv1.LabelManagedBy] = cluster, derived.Name, Name
	copied.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(derived, store.Service.GroupVersionKind())}
	return copied
}

func (m *merged) serviceImport(derived *corev1.Service) *unstructured.Unstructured {
	ports := []any{}
	for _, p := range m.ports {
		ports = append(ports, map[string]any{"name": p.Name, "port": int64(p.Port), "protocol": string(p.Protocol)})
	}
	spec := map[string]any{"type": typeOf(derived), "ports": ports, "sessionAffinity": string(m.oldest().Spec.SessionAffinity)}
	if !headless(derived) {
		spec["ips"] = []any{derived.Spec.ClusterIP}
	}
	return store.AsResource(&kinds.Other{TypeMeta: metav1.TypeMeta{APIVersion: kinds.ClusterSetGroup + "/v1alpha1", Kind: "ServiceImport"}, ObjectMeta: m.meta(m.name), Body: map[string]any{"spec": spec}})
}

// report sets the conditions of a ServiceExport, and records a Warning when one of them turns bad.
func (w *writer) report(export *unstructured.Unstructured, imports []*merged) {
	service, valid := exportable(w.api.View(), export)
	verdicts := []verdict{valid}
	if at := slices.IndexFunc(imports, func(m *merged) bool { return m.namespace == export.GetNamespace() && m.name == export.GetName() }); at >= 0 && service != nil {
		verdicts = append(verdicts, imports[at].conflict)
	}
	var conditions []any
	for _, v := range verdicts {
		conditions = append(conditions, map[string]any{"type": v.kind, "status": v.status, "reason": v.reason, "message": v.message})
	}
	if last := verdicts[len(verdicts)-1]; w.setStatus(export, map[string]any{"conditions": conditions}) && (service == nil || last.kind == "Conflict" && last.status == "True") {
		w.api.Event(export, corev1.EventTypeWarning, last.reason, last.message)
	}
}

func (w *writer) setStatus(o *unstructured.Unstructured, status map[string]any) (changed bool) {
	next, before := o.DeepCopy(), w.api.Revision()
	next.Object["status"] = status
	_, err := w.api.UpdateStatus(next)
	w.errs = append(w.errs, err)
	return w.api.Revision() != before
}
