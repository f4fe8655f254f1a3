package store

import (
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/validate/content"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/store/validate"
)

// Validate returns the API server's errors for an object with its defaults, with the same messages and field paths: as a new
// object, or as the successor of old if that is not nil. What the simulator reads is checked as in Kubernetes. Fields that
// nothing reads (security contexts, the sources of cloud volumes, node ports) are not checked, and the differences in some
// messages have the fields of the served version. The status is ignored. The gates are those of Kubernetes 1.37; see
// [Gates.Validate] for others.
// Source: pkg/apis/{core,apps,batch,policy,storage}/validation/validation.go.
func Validate(obj, old Object) field.ErrorList { return latest.Validate(obj, old) }

// Validate is [Validate] with these gates.
func (g Gates) Validate(obj, old Object) field.ErrorList {
	if old != nil {
		return g.validateUpdate(obj, old, !sameSpec(obj, old))
	}
	errs := validateMetadata(obj)
	return append(errs, g.validateSpec(obj, nil)...)
}

// validateUpdate is Validate for an update for which it is already known whether the spec changed. Unchanged parts were valid
// when they were stored.
func (g Gates) validateUpdate(obj, old Object, respecified bool) field.ErrorList {
	var errs field.ErrorList
	if meta, oldMeta := metaOf(obj), metaOf(old); !sameMetadata(meta, oldMeta) {
		errs = validate.ByField(apivalidation.ValidateObjectMetaUpdate(meta, oldMeta, field.NewPath("metadata")))
		errs = append(errs, apivalidation.ValidateFinalizers(meta.Finalizers, field.NewPath("metadata", "finalizers"))...)
		errs = append(errs, validateFinalizerNames(meta.Finalizers)...)
	}
	if !respecified {
		return errs
	}
	errs = append(errs, g.validateSpec(obj, old)...)
	return append(errs, g.validateSpecUpdate(obj, old)...)
}

func validateMetadata(obj Object) field.ErrorList {
	kind := KindOf(obj)
	name := apivalidation.NameIsDNSSubdomain
	switch kind {
	case StatefulSet, Namespace, Service:
		name = apivalidation.NameIsDNSLabel
	}
	if anyName(kind) {
		name = func(name string, _ bool) []string { return content.IsPathSegmentName(name) }
	}
	errs := validate.ByField(apivalidation.ValidateObjectMeta(metaOf(obj), kind.Namespaced(), name, field.NewPath("metadata")))
	return append(errs, validateFinalizerNames(obj.GetFinalizers())...)
}

// anyName reports whether the names of a kind need only fit into a path, like "system:node".
func anyName(kind Kind) bool {
	if kind.Registered() {
		return kind == PodDisruptionBudget
	}
	switch kind.FullName() {
	case "Event", "CertificateSigningRequest.certificates.k8s.io", "IPAddress.networking.k8s.io", "APIService.apiregistration.k8s.io":
		return true
	}
	return kind.GroupVersion().Group == "rbac.authorization.k8s.io"
}

// validateFinalizerNames rejects finalizers without a domain that are not Kubernetes' own.
// Source: pkg/apis/core/validation/validation.go:validateKubeFinalizerName.
func validateFinalizerNames(finalizers []string) field.ErrorList {
	var errs field.ErrorList
	for i, name := range finalizers {
		switch name {
		case string(corev1.FinalizerKubernetes), metav1.FinalizerOrphanDependents, metav1.FinalizerDeleteDependents:
			continue
		}
		if !strings.Contains(name, "/") {
			errs = append(errs, field.Invalid(field.NewPath("metadata", "finalizers").Index(i), name,
				"name is neither a standard finalizer name nor is it fully qualified"))
		}
	}
	return errs
}

// validateRevisionUpdate rejects changes of a ControllerRevision's data; its number may change.
func validateRevisionUpdate(revision, old *appsv1.ControllerRevision) field.ErrorList {
	errs := apivalidation.ValidateNonnegativeField(revision.Revision, field.NewPath("revision"))
	return append(errs, apivalidation.ValidateImmutableField(revision.Data, old.Data, field.NewPath("data"))...)
}
