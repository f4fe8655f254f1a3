package api

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	"statefulsim/controller/store"
)

// Scale returns the subresource scale of a stored object. For a custom resource without replicas it returns a Scale of 0 and an error, since
// reading that fails but replacing it works. Source: pkg/registry/apps/statefulset/storage/storage.go:scaleFromStatefulSet.
func (r *Resource) Scale(obj store.Object) (*autoscalingv1.Scale, error) {
	s := &autoscalingv1.Scale{ObjectMeta: metav1.ObjectMeta{Name: obj.GetName(), Namespace: obj.GetNamespace(), UID: obj.GetUID(),
		ResourceVersion: obj.GetResourceVersion(), CreationTimestamp: obj.GetCreationTimestamp()}}
	s.SetGroupVersionKind(scale.GVK)
	set := func(wanted *int32, present int32, selector *metav1.LabelSelector) {
		s.Spec.Replicas, s.Status.Replicas = ptr.Deref(wanted, 1), present
		if parsed, err := metav1.LabelSelectorAsSelector(selector); err == nil {
			s.Status.Selector = parsed.String()
		}
	}
	switch o := r.Present(obj).(type) {
	case *appsv1.StatefulSet:
		set(o.Spec.Replicas, o.Status.Replicas, o.Spec.Selector)
	case *appsv1.Deployment:
		set(o.Spec.Replicas, o.Status.Replicas, o.Spec.Selector)
	case *appsv1.ReplicaSet:
		set(o.Spec.Replicas, o.Status.Replicas, o.Spec.Selector)
	case *corev1.ReplicationController:
		set(o.Spec.Replicas, o.Status.Replicas, nil)
		s.Status.Selector = labels.Set(o.Spec.Selector).String()
	case *unstructured.Unstructured:
		return s, r.fillScale(s, o.Object)
	}
	return s, nil
}

// fillScale reads a Scale at the paths that the definition names.
// Source: k8s.io/apiextensions-apiserver pkg/registry/customresource/etcd.go:scaleFromCustomResource.
func (r *Resource) fillScale(s *autoscalingv1.Scale, content map[string]any) error {
	wanted, found, err := unstructured.NestedInt64(content, store.FieldsOf(r.Version.Scale.Spec)...)
	if err != nil {
		return err
	}
	present, _, err := unstructured.NestedInt64(content, store.FieldsOf(r.Version.Scale.Status)...)
	if err != nil {
		return err
	}
	s.Spec.Replicas, s.Status.Replicas = int32(wanted), int32(present)
	if path, _, _ := unstructured.NestedString(r.declared(), "subresources", "scale", "labelSelectorPath"); path != "" {
		s.Status.Selector, _, err = unstructured.NestedString(content, store.FieldsOf(path)...)
	}
	if err == nil && !found {
		return apierrors.NewInternalError(fmt.Errorf("the spec replicas field %q does not exist", r.Version.Scale.Spec))
	}
	return err
}
