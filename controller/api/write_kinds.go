package api

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/controller/store/validate"
)

// What writes do differently for some kinds. Source: the strategies and stores in pkg/registry.

// is reports whether the target is one of some built-in kinds.
func (w *writing) is(names ...string) bool { return !w.Custom && slices.Contains(names, w.GVK.Kind) }

// createsOnUpdate reports whether a PUT creates a missing object. A write of the status of a Service does that too.
func (w *writing) createsOnUpdate() bool {
	return w.is("Service") || w.Subresource == "" &&
		w.is("ClusterRole", "ClusterRoleBinding", "Endpoints", "Event", "Lease", "LimitRange", "Role", "RoleBinding", "RuntimeClass")
}

// needsVersion reports whether an update must name the resource version that it replaces.
func (w *writing) needsVersion() bool {
	return w.Subresource != "scale" && (w.Custom || w.GVK.Group == admissionv1.GroupName || w.is("APIService", "CSIDriver", "CSINode",
		"CSIStorageCapacity", "CustomResourceDefinition", "Lease", "PodDisruptionBudget", "RuntimeClass", "VolumeAttachment"))
}

// returnsDeleted reports whether a deletion answers with the object, not with a Status, when the object is gone at once.
func (w *writing) returnsDeleted() bool {
	return w.is("CSIDriver", "CSINode", "DeviceClass", "Namespace", "PersistentVolume", "PersistentVolumeClaim", "Pod", "PodTemplate", "ResourceClaim",
		"ResourceClaimTemplate", "ResourceQuota", "ResourceSlice", "Service", "ServiceAccount", "StorageClass", "VolumeAttachment", "VolumeAttributesClass")
}

// statusKeepsMetadata reports whether an update of the status leaves labels, annotations, finalizers and owners as they are.
func (w *writing) statusKeepsMetadata() bool {
	return w.is("CSINode", "FlowSchema", "PriorityLevelConfiguration", "ResourceClaim", "ServiceCIDR", "ValidatingAdmissionPolicy", "VolumeAttachment")
}

// storedWhole reports whether the store knows nothing of the kind but its metadata.
func (w *writing) storedWhole() bool {
	return !w.Kind.Registered() && !w.Custom && w.Kind != kinds.Definitions
}

// setDefaults sets the defaults that decoding sets. The writer becomes their manager.
func (w *writing) setDefaults(obj store.Object) {
	switch o := obj.(type) {
	case *corev1.Service: // the store chooses these later, and nobody manages them
		asked := o.Spec
		w.client.Default(o)
		o.Spec.ClusterIPs, o.Spec.IPFamilies, o.Spec.IPFamilyPolicy = asked.ClusterIPs, asked.IPFamilies, asked.IPFamilyPolicy
	case *appsv1.StatefulSet:
		w.client.Default(o)
		nameClaimTemplates(o, nil)
	case *corev1.Pod:
		w.client.Default(o)
		if ip := o.Status.PodIP; ip != "" && (len(o.Status.PodIPs) == 0 || o.Status.PodIPs[0].IP != ip) {
			o.Status.PodIPs = []corev1.PodIP{{IP: ip}}
		}
	case *appsv1.DaemonSet:
		w.client.Default(o)
		if w.req.contentType() != string(types.ApplyYAMLPatchType) {
			o.Annotations = overlaid(map[string]string{appsv1.DeprecatedTemplateGeneration: "0"}, o.Annotations)
		}
	case *corev1.Endpoints: //lint:ignore SA1019 Kubernetes still serves Endpoints.
		o.Subsets = o.DeepCopy().Subsets
		for _, subset := range o.Subsets {
			for i, port := range subset.Ports {
				subset.Ports[i].Protocol = cmp.Or(port.Protocol, corev1.ProtocolTCP)
			}
		}
	case *apiextensionsv1.CustomResourceDefinition:
		apiextensionsv1.SetObjectDefaults_CustomResourceDefinition(o)
	case *rbacv1.RoleBinding:
		validate.DefaultBinding(&o.RoleRef, o.Subjects)
	case *rbacv1.ClusterRoleBinding:
		validate.DefaultBinding(&o.RoleRef, o.Subjects)
	case *autoscalingv1.HorizontalPodAutoscaler:
		o.Spec.MinReplicas = cmp.Or(o.Spec.MinReplicas, new(int32(1)))
	case *corev1.ReplicationController:
		o.Spec.Replicas = cmp.Or(o.Spec.Replicas, new(int32(1)))
	default:
		w.client.Default(obj)
	}
}

// storable returns an object in the form that the store takes; live is nil for a new one. For a kind that is stored whole, it does what the
// store does for the others.
func (w *writing) storable(obj, live store.Object) (store.Object, error) {
	if err := w.checkReplicas(obj); err != nil {
		return nil, err
	}
	if v1, is := obj.(*autoscalingv1.HorizontalPodAutoscaler); is {
		stored, _ := store.Get[*autoscalingv2.HorizontalPodAutoscaler](w.client.View(), w.Namespace, w.Name)
		return autoscalerAsV2(v1, stored), nil
	}
	if set, is := obj.(*appsv1.StatefulSet); is {
		stored, _ := store.Get[*appsv1.StatefulSet](w.client.View(), w.Namespace, set.Name)
		nameClaimTemplates(set, cmp.Or(stored, &appsv1.StatefulSet{}))
	}
	if err := w.prepare(obj, cmp.Or(live, w.empty())); err != nil {
		return nil, err
	}
	if errs := slices.Concat(validate.Unplayed(obj, live), w.validateRare(obj), validateAddresses(obj), validateFixed(obj, live)); len(errs) > 0 {
		return nil, apierrors.NewInvalid(w.GVK.GroupKind(), obj.GetName(), errs)
	}
	if w.Kind.Registered() || w.Custom {
		return obj, nil
	}
	u, err := asUnstructured(obj)
	if err != nil || !w.storedWhole() || !w.separatesStatus() {
		return u, err
	}
	old, err := asUnstructured(cmp.Or(live, w.empty()))
	if err != nil {
		return nil, err
	}
	if w.writesStatus() {
		old.Object["metadata"] = u.Object["metadata"]
		u, old = old, u
	}
	if u.Object["status"] = old.Object["status"]; u.Object["status"] == nil {
		delete(u.Object, "status")
	}
	return u, nil
}

// validateRare checks what the store takes on trust, since the cluster's own components never get it wrong.
func (w *writing) validateRare(obj store.Object) (errs field.ErrorList) {
	switch o := obj.(type) {
	case *coordinationv1.Lease:
		if seconds := o.Spec.LeaseDurationSeconds; seconds != nil && *seconds <= 0 {
			errs = append(errs, field.Invalid(field.NewPath("spec", "leaseDurationSeconds"), *seconds, "must be greater than 0"))
		}
	case *appsv1.ControllerRevision:
		if errs = apivalidation.ValidateNonnegativeField(o.Revision, field.NewPath("revision")); o.Data.Raw == nil && o.Data.Object == nil {
			errs = append(errs, field.Required(field.NewPath("data"), "data is mandatory"))
		}
	case *corev1.Pod:
		if len(o.Spec.EphemeralContainers) > 0 && w.req.Method == http.MethodPost {
			errs = append(errs, field.Forbidden(field.NewPath("spec", "ephemeralContainers"), "cannot be set on create"))
		}
	case *appsv1.Deployment:
		return w.validateReady(o.Status.ReadyReplicas, o.Status.Replicas)
	case *appsv1.ReplicaSet:
		return w.validateReady(o.Status.ReadyReplicas, o.Status.Replicas)
	case *corev1.Namespace:
		if w.writesStatus() && o.DeletionTimestamp == nil && o.Status.Phase != corev1.NamespaceActive {
			errs = append(errs, field.Invalid(field.NewPath("status", "Phase"), o.Status.Phase, "may only be 'Active' if `deletionTimestamp` is empty"))
		}
	}
	return errs
}

func (w *writing) validateReady(ready, replicas int32) field.ErrorList {
	if !w.writesStatus() || ready <= replicas {
		return nil
	}
	return field.ErrorList{field.Invalid(field.NewPath("status", "readyReplicas"), ready, "cannot be greater than status.replicas")}
}

// warnOfFinalizers warns of the new finalizers of a custom resource that have no domain. Built-in kinds refuse those.
// Source: k8s.io/apiextensions-apiserver pkg/registry/customresource/strategy.go:WarningsOnUpdate.
func (w *writing) warnOfFinalizers(obj, live store.Object) {
	for _, name := range obj.GetFinalizers() {
		standard := name == metav1.FinalizerOrphanDependents || name == metav1.FinalizerDeleteDependents || name == string(corev1.FinalizerKubernetes)
		if w.Custom && !standard && !strings.Contains(name, "/") && !slices.Contains(live.GetFinalizers(), name) {
			w.warn(fmt.Sprintf("metadata.finalizers: %q: prefer a domain-qualified finalizer name to avoid accidental conflicts with other finalizer writers", name))
		}
	}
}

func asUnstructured(obj store.Object) (*unstructured.Unstructured, error) {
	if event, is := obj.(*eventsv1.Event); is {
		obj = CoreEvent(event)
		obj.GetObjectKind().SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Event"))
	}
	text, err := json.Marshal(obj)
	u := &unstructured.Unstructured{}
	if err == nil {
		err = u.UnmarshalJSON(text)
	}
	return u, err
}
