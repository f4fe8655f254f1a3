package store

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"net/http"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store/validate"
)

// The writes of custom resources and their definitions.
// Source: k8s.io/apiextensions-apiserver pkg/registry/customresource/strategy.go, status_strategy.go and validator.go.

var errDefinitionTerminates = errors.New("create not allowed while custom resource definition is terminating")

func (s *Store) createCustom(now time.Time, e *endpoint, obj Object) (Object, error) {
	o, _, err := e.decode(obj)
	switch {
	case err != nil:
		return nil, err
	case o.ResourceVersion != "":
		return nil, errVersionOnCreate
	case e.terminating:
		return nil, apierrors.NewForbidden(e.resource, o.Name, errDefinitionTerminates)
	case o.Name == "" && o.GenerateName != "":
		o.Name = generatedName(o.GenerateName, s.created+1)
	}
	if _, ok := s.view.Object(KeyOf(o)); ok {
		return nil, apierrors.NewAlreadyExists(e.resource, o.Name)
	}
	if err := s.rejectIfTerminating(o); err != nil {
		return nil, err
	}
	if e.Status {
		delete(o.Body, "status")
	}
	o.DeletionTimestamp, o.DeletionGracePeriodSeconds, o.Generation = nil, nil, 1
	o.UID, o.CreationTimestamp = s.uid(s.created+1, KeyOf(o)), wholeSeconds(now)
	if errs := s.validateCustom(e, o, nil, false); len(errs) > 0 {
		return nil, invalid(o, errs)
	}
	s.created++
	stored := AsResource(o)
	s.commit(e.kind, nil, stored)
	return stored, nil
}

// updateCustom replaces an object, or with status only its status.
func (s *Store) updateCustom(e *endpoint, obj Object, status, outside bool) (Object, error) {
	if status && !e.Status {
		return nil, apierrors.NewGenericServerResponse(http.StatusNotFound, "put", e.resource, obj.GetName(), "", 0, true)
	}
	o, _, err := e.decode(obj)
	if err != nil {
		return nil, err
	}
	stored, err := s.stored(o)
	if err != nil {
		return nil, err
	}
	old := opened(stored)
	old.APIVersion = o.APIVersion // without a webhook, a conversion changes nothing else
	managers := o.ManagedFields
	o = e.prepared(o, old, status)
	o.ManagedFields = managers
	if equal(o.Body, old.Body) && unchanged(&o.ObjectMeta, &old.ObjectMeta, outside) {
		return stored, nil
	}
	if errs := s.validateCustom(e, o, old, status); len(errs) > 0 {
		return nil, invalid(o, errs)
	}
	if !outside {
		o.ManagedFields = s.customManagers(old, o, status)
	}
	next := AsResource(o)
	if deletionCompletes(&o.ObjectMeta, &old.ObjectMeta) {
		s.commit(e.kind, stored, nil)
	} else {
		s.commit(e.kind, stored, next)
	}
	return next, nil
}

// prepared returns what an update stores: the parts of o that it may write, and the rest from old.
func (e *endpoint) prepared(o, old *kinds.Other, status bool) *kinds.Other {
	if status {
		return &kinds.Other{TypeMeta: old.TypeMeta, ObjectMeta: old.ObjectMeta, Body: bodyWithStatus(old.Body, o.Body)}
	}
	keepSystemMetadata(&o.ObjectMeta, &old.ObjectMeta)
	if e.Status {
		o.Body = bodyWithStatus(o.Body, old.Body)
	}
	if !equal(o.Body, old.Body) {
		o.Generation++
	}
	return o
}

// bodyWithStatus returns a copy of body with the status of another, or with none if that has none.
func bodyWithStatus(body, from map[string]any) map[string]any {
	next := make(map[string]any, len(body)+1)
	maps.Copy(next, body)
	delete(next, "status")
	if status, has := from["status"]; has {
		next["status"] = status
	}
	return next
}

// validateCustom checks a new object, or an update if old is not nil. Unlike other kinds, these may have finalizers without a domain.
func (s *Store) validateCustom(e *endpoint, o, old *kinds.Other, status bool) field.ErrorList {
	at := field.NewPath("metadata")
	errs := validate.ByField(apivalidation.ValidateObjectMeta(&o.ObjectMeta, e.namespaced, apivalidation.NameIsDNSSubdomain, at))
	var before map[string]any
	if old != nil {
		errs, before = validate.ByField(apivalidation.ValidateObjectMetaUpdate(&o.ObjectMeta, &old.ObjectMeta, at)), AsResource(old).Object
	}
	switch {
	case e.kind == kinds.Definitions && (old == nil || o.Generation != old.Generation):
		errs = append(errs, s.validateDefinition(o, old)...)
	case e.schema != nil:
		errs = append(errs, e.schema.Validate(AsResource(o).Object, before, status)...)
	}
	for _, path := range []string{e.Scale.Spec, e.Scale.Status} {
		if path != "" {
			errs = append(errs, validateReplicas(o.Body, path)...)
		}
	}
	return errs
}

func validateReplicas(body map[string]any, path string) field.ErrorList {
	n, _, err := unstructured.NestedInt64(body, FieldsOf(path)...)
	switch at := field.NewPath(path); {
	case err != nil:
		return field.ErrorList{field.Invalid(at, n, err.Error())}
	case n < 0:
		return field.ErrorList{field.Invalid(at, n, "should be a non-negative integer")}
	case n > math.MaxInt32:
		return field.ErrorList{field.Invalid(at, n, fmt.Sprintf("should be less than or equal to %v", math.MaxInt32))}
	}
	return nil
}

// FieldsOf splits a path of the scale subresource, such as ".spec.replicas".
func FieldsOf(path string) []string { return strings.Split(strings.TrimPrefix(path, "."), ".") }

// deleteCustom removes an object, or marks it if it has finalizers. A definition gets one, so that its objects go first.
// Source: pkg/registry/customresourcedefinition/etcd.go:Delete.
func (s *Store) deleteCustom(now time.Time, old *unstructured.Unstructured, propagation string) {
	kind, o := KindOf(old), opened(old)
	before := o.ObjectMeta
	o.Finalizers = finalizersFor(o.Finalizers, propagation)
	if kind == kinds.Definitions && o.DeletionTimestamp == nil && !slices.Contains(o.Finalizers, CleanupFinalizer) {
		o.Finalizers = append(slices.Clip(o.Finalizers), CleanupFinalizer)
	}
	if len(o.Finalizers) == 0 {
		s.commit(kind, old, nil)
		return
	}
	if markDeleted(&o.ObjectMeta, now, 0); !sameDeletion(&o.ObjectMeta, &before) {
		s.commit(kind, old, AsResource(o))
	}
}
