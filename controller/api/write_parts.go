package api

import (
	"cmp"
	"maps"
	"net/http"
	"reflect"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	metavalidation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/api/managed"
	"statefulsim/controller/store"
)

// The subresources scale, resize, finalize, eviction and binding.

// scaled returns an object with the replicas and the preconditions of a Scale.
// Source: pkg/registry/apps/statefulset/storage/storage.go:scaleUpdatedObjectInfo.
func (w *writing) scaled(live, asked store.Object) (store.Object, error) {
	replicas := asked.(*autoscalingv1.Scale).Spec.Replicas
	if errs := apivalidation.ValidateNonnegativeField(int64(replicas), field.NewPath("spec", "replicas")); len(errs) > 0 {
		return nil, apierrors.NewInvalid(scale.GVK.GroupKind(), w.Name, errs)
	}
	obj := managed.Copy(live)
	obj.SetResourceVersion(asked.GetResourceVersion())
	obj.SetUID(cmp.Or(asked.GetUID(), live.GetUID()))
	if u, is := obj.(*unstructured.Unstructured); is {
		u = u.DeepCopy()
		return u, unstructured.SetNestedField(u.Object, int64(replicas), w.replicasPath()...)
	}
	reflect.ValueOf(obj).Elem().FieldByName("Spec").FieldByName("Replicas").Set(reflect.ValueOf(&replicas))
	return obj, nil
}

func (w *writing) replicasPath() []string {
	return store.FieldsOf(cmp.Or(w.Version.Scale.Spec, ".spec.replicas"))
}

// scaleConfiguration turns an applied Scale into the configuration of the whole object.
func (w *writing) scaleConfiguration(asked *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	config := &unstructured.Unstructured{}
	config.SetGroupVersionKind(w.GVK)
	config.SetName(asked.GetName())
	config.SetNamespace(asked.GetNamespace())
	config.SetResourceVersion(asked.GetResourceVersion())
	replicas, has, err := unstructured.NestedInt64(asked.Object, "spec", "replicas")
	if has {
		err = unstructured.SetNestedField(config.Object, replicas, w.replicasPath()...)
	}
	return config, err
}

// saveResources resizes a pod. The writer becomes a manager of fields even if the resources stay as they are.
func (w *writing) saveResources(pod *corev1.Pod) (store.Object, error) {
	client := w.writer()
	saved, err := client.UpdateResources(pod)
	if err != nil || reflect.DeepEqual(saved.GetManagedFields(), pod.ManagedFields) {
		return saved, err
	}
	saved = saved.DeepCopyObject().(store.Object)
	saved.SetManagedFields(pod.ManagedFields)
	return client.Update(saved)
}

// saveFinalizers stores the finalizers in a namespace's spec, and its metadata, which has finalizers too.
func (w *writing) saveFinalizers(namespace *corev1.Namespace) (store.Object, error) {
	client, spec := w.writer(), namespace.Spec
	saved, err := client.Update(namespace)
	if _, exists := client.View().Object(w.Key()); err != nil || !exists {
		return saved, err
	}
	namespace = managed.Copy(saved).(*corev1.Namespace)
	namespace.Spec = spec
	return client.UpdateFinalizers(namespace)
}

// evict deletes a pod if its disruption budget allows that.
// Source: pkg/registry/core/pod/storage/eviction.go:Create.
func (w *writing) evict(obj store.Object) (Answer, error) {
	if obj.GetName() != w.Name {
		return Answer{}, apierrors.NewBadRequest("name in URL does not match name in Eviction object")
	}
	if _, err := w.live(); err != nil {
		return Answer{}, err
	}
	asked := cmp.Or(obj.(*policyv1.Eviction).DeleteOptions, &metav1.DeleteOptions{})
	if err := invalidOptions("DeleteOptions", metavalidation.ValidateDeleteOptions(asked)); err != nil {
		return Answer{}, err
	}
	if !w.dryRun() {
		w.options.DryRun = asked.DryRun
	}
	options, err := w.deletion(w.Key(), asked)
	if err == nil {
		err = w.writer().Evict(w.Namespace, w.Name, options)
	}
	return succeeded(http.StatusCreated, metav1.Status{Code: http.StatusCreated}), err
}

// bind puts a pod on a node, and gives it the annotations and labels of the Binding.
// Source: pkg/registry/core/pod/storage/storage.go:BindingREST.Create, pkg/apis/core/validation/validation.go:ValidatePodBinding.
func (w *writing) bind(binding *corev1.Binding) (Answer, error) {
	var errs field.ErrorList
	if kind := binding.Target.Kind; kind != "" && kind != "Node" {
		errs = append(errs, field.NotSupported(field.NewPath("target", "kind"), kind, []string{"Node", "<empty>"}))
	}
	if binding.Target.Name == "" {
		errs = append(errs, field.Required(field.NewPath("target", "name"), ""))
	}
	switch {
	case w.Name != "" && binding.Name != w.Name:
		return Answer{}, apierrors.NewBadRequest("name in URL does not match name in Binding object")
	case len(errs) > 0:
		return Answer{}, errs.ToAggregate() // without a Status, and so a 500, as in Kubernetes
	}
	client := w.writer()
	bound, err := client.Bind(store.Key{Kind: store.Pod, Namespace: w.Namespace, Name: binding.Name}, binding.UID, binding.Target.Name)
	if err == nil && len(binding.Annotations)+len(binding.Labels) > 0 {
		pod := managed.Copy(bound)
		pod.SetAnnotations(overlaid(pod.GetAnnotations(), binding.Annotations))
		pod.SetLabels(overlaid(pod.GetLabels(), binding.Labels))
		_, err = client.Update(pod)
	}
	return succeeded(http.StatusCreated, metav1.Status{Code: http.StatusCreated}), err
}

func overlaid(base, over map[string]string) map[string]string {
	all := map[string]string{}
	maps.Copy(all, base)
	maps.Copy(all, over)
	return all
}
