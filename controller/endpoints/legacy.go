package endpoints

//lint:file-ignore SA1019 Kubernetes still fills Endpoints.

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
)

// LegacyName is the name of the controller of v1 Endpoints.
const LegacyName = "endpoint-controller"

const legacyManagedBy = "endpoints.kubernetes.io/managed-by"

// Legacy fills the v1 Endpoints of Services that have a selector (pkg/controller/endpoint/endpoints_controller.go). Its keys are Services.
// Left out: the limit of 1,000 addresses, the annotation with the time of the last change, Events about failed writes, and checkLeftoverEndpoints.
type Legacy struct {
	kind   store.Kind
	labels bool
}

// NewLegacy returns the controller of a minor version of Kubernetes. Since 1.33 it puts its name on what it writes.
func NewLegacy(minor int) *Legacy {
	sample := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Endpoints"}}
	return &Legacy{kind: store.KindOf(sample), labels: minor >= 33}
}

// Keys returns a Service that has changed, the Services that select a pod whose address has to change, and one whose Endpoints were deleted.
// Like upstream, it does not notice that somebody has changed Endpoints.
func (l *Legacy) Keys(change store.Change, cache *store.View) (keys []store.Key) {
	switch key := change.Key(); {
	case key.Kind == store.Service:
		return []store.Key{key}
	case key.Kind == l.kind && change.New == nil:
		key.Kind = store.Service
		if _, exists := cache.Object(key); exists {
			return []store.Key{key}
		}
	case key.Kind == store.Pod:
		before, _ := change.Old.(*corev1.Pod)
		after, _ := change.New.(*corev1.Pod)
		if before != nil && after != nil && !endpointChanged(before, after) && !membershipChanged(before, after) {
			return nil
		}
		for svc := range store.In[*corev1.Service](cache, key.Namespace) {
			if before != nil && selects(svc, before.Labels) || after != nil && selects(svc, after.Labels) {
				keys = append(keys, store.KeyOf(svc))
			}
		}
	}
	return keys
}

// Reconcile writes the Endpoints of a Service, or deletes them if it is gone (syncService).
func (l *Legacy) Reconcile(key store.Key, cache *store.View, api *store.Client) (time.Duration, error) {
	svc, exists := store.Get[*corev1.Service](cache, key.Namespace, key.Name)
	key.Kind = l.kind
	if !exists {
		if err := api.Delete(key, store.DeleteOptions{}); !apierrors.IsNotFound(err) {
			return 0, err
		}
		return 0, nil
	}
	if svc.Spec.Type == corev1.ServiceTypeExternalName || svc.Spec.Selector == nil {
		return 0, nil
	}
	next := &corev1.Endpoints{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}}
	// Upstream compares with its cache, and tries again until that has its own last write. Reading the server is assumed to end the same.
	stored, exists := api.View().Object(key)
	if exists {
		text, _ := json.Marshal(stored) // it came from JSON
		_ = json.Unmarshal(text, next)  // a manifest may have a wrong type in the subsets, which are replaced
	}
	subsets, labels := subsetsOf(svc, cache), l.labelsOf(svc)
	if exists && maps.Equal(labels, next.Labels) && equality.Semantic.DeepEqual(subsets, next.Subsets) {
		return 0, nil
	}
	next.APIVersion, next.Kind, next.Labels, next.Subsets = "v1", "Endpoints", labels, subsets
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(next)
	if err != nil {
		return 0, err
	}
	if exists {
		_, err = api.Update(&unstructured.Unstructured{Object: content})
	} else if _, err = api.Create(&unstructured.Unstructured{Object: content}); apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return 0, nil
	}
	return 0, err
}

func (l *Legacy) labelsOf(svc *corev1.Service) map[string]string {
	labels := map[string]string{}
	maps.Copy(labels, svc.Labels)
	delete(labels, corev1.IsHeadlessService)
	if svc.Spec.ClusterIP == "" || svc.Spec.ClusterIP == corev1.ClusterIPNone {
		labels[corev1.IsHeadlessService] = ""
	}
	if l.labels {
		labels[legacyManagedBy] = LegacyName
	}
	return labels
}

// subsetsOf returns the addresses of a Service's pods. Ports that have the same addresses share a subset
// (pkg/api/v1/endpoints/util.go:RepackSubsets). Upstream orders ports and subsets by a hash; here they are in the order in which they are found.
func subsetsOf(svc *corev1.Service, cache *store.View) []corev1.EndpointSubset {
	var byPort []corev1.EndpointSubset
	add := func(ports []corev1.EndpointPort, address corev1.EndpointAddress, ready bool) {
		at := slices.IndexFunc(byPort, func(s corev1.EndpointSubset) bool { return slices.Equal(s.Ports, ports) })
		if at < 0 {
			at, byPort = len(byPort), append(byPort, corev1.EndpointSubset{Ports: ports})
		}
		if s := &byPort[at]; ready {
			s.Addresses = append(s.Addresses, address)
		} else {
			s.NotReadyAddresses = append(s.NotReadyAddresses, address)
		}
	}
	for pod := range store.In[*corev1.Pod](cache, svc.Namespace) {
		if !selects(svc, pod.Labels) || !belongs(pod) || pod.DeletionTimestamp != nil && !svc.Spec.PublishNotReadyAddresses {
			continue
		}
		e, ok := endpointOf(pod, nil, svc)
		if !ok {
			continue
		}
		address := corev1.EndpointAddress{IP: e.Addresses[0], Hostname: deref(e.Hostname), NodeName: e.NodeName, TargetRef: e.TargetRef}
		ready := svc.Spec.PublishNotReadyAddresses || condition.PodReady(pod)
		if len(svc.Spec.Ports) == 0 && svc.Spec.ClusterIP == corev1.ClusterIPNone {
			add(nil, address, ready)
		}
		for _, p := range ports(svc, pod) {
			add([]corev1.EndpointPort{{Name: *p.Name, Port: *p.Port, Protocol: *p.Protocol, AppProtocol: p.AppProtocol}}, address, ready)
		}
	}
	var packed []corev1.EndpointSubset
	byIP := func(a, b corev1.EndpointAddress) int { return cmp.Compare(a.IP, b.IP) }
	same := func(a, b corev1.EndpointAddress) bool { return a.TargetRef.UID == b.TargetRef.UID }
	for _, s := range byPort {
		slices.SortStableFunc(s.Addresses, byIP)
		slices.SortStableFunc(s.NotReadyAddresses, byIP)
		at := slices.IndexFunc(packed, func(p corev1.EndpointSubset) bool {
			return slices.EqualFunc(p.Addresses, s.Addresses, same) && slices.EqualFunc(p.NotReadyAddresses, s.NotReadyAddresses, same)
		})
		if at < 0 {
			packed = append(packed, s)
		} else {
			packed[at].Ports = append(packed[at].Ports, s.Ports...)
		}
	}
	return packed
}
