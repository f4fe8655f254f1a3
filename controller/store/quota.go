package store

import (
	"iter"
	"time"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/controller/api/admission"
	"statefulsim/controller/kinds"
)

// review is the last check of a valid object; old is nil for a new one. Quotas that have room for the object are charged at
// once.
// Source: k8s.io/apiserver pkg/admission/plugin/resourcequota/admission.go:Validate,
// plugin/pkg/admission/limitranger/admission.go:Validate.
func (s *Store) review(now time.Time, obj, old Object) error {
	if class, is := obj.(*schedulingv1.PriorityClass); is {
		if err := admission.OneDefault(class, All[*schedulingv1.PriorityClass](s.view)); err != nil {
			return forbidden(obj, err)
		}
	}
	namespace := obj.GetNamespace()
	if s.view.Len(LimitRange) > 0 && (old == nil || KindOf(obj) != Pod) {
		if err := admission.WithinLimits(obj, In[*corev1.LimitRange](s.view, namespace)); err != nil {
			return forbidden(obj, err)
		}
	}
	if namespace == "" || old != nil && !rechargeable(obj) {
		return nil
	}
	return s.charge(now, obj, old)
}

// charge charges an object to the quotas of its namespace, or rejects it.
func (s *Store) charge(now time.Time, obj, old Object) error {
	if s.view.Len(ResourceQuota) == 0 {
		return nil
	}
	request := admission.Request{Object: obj, Resource: KindOf(obj).GroupResource(), Now: now}
	if old != nil {
		request.Old = old
	}
	charged, err := admission.Charge(In[*corev1.ResourceQuota](s.view, obj.GetNamespace()), request)
	if err != nil {
		return forbidden(obj, err)
	}
	for _, quota := range charged {
		was, _ := s.view.Object(KeyOf(quota))
		s.commit(ResourceQuota, was, quota)
	}
	return nil
}

// rechargeable reports whether an update can increase what an object counts for.
func rechargeable(obj Object) bool {
	kind := KindOf(obj)
	return kind == PersistentVolumeClaim || kind == Service
}

// QuotaStatus returns a quota's status, calculated from the objects in its namespace.
func QuotaStatus(view *View, quota *corev1.ResourceQuota, now time.Time) corev1.ResourceQuotaStatus {
	return admission.Counted(quota, view.inNamespace(quota.Namespace), now)
}

// inNamespace iterates over the objects of all registered kinds in a namespace, with their resources.
func (v *View) inNamespace(namespace string) iter.Seq2[schema.GroupResource, any] {
	return func(yield func(schema.GroupResource, any) bool) {
		for _, kind := range kinds.All() {
			if !kind.Namespaced() {
				continue
			}
			of := kind.GroupResource()
			for obj := range walk[Object](v.table(kind), nameKey(namespace, "")) {
				if !yield(of, obj) {
					return
				}
			}
		}
	}
}
