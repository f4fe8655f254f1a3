package api

import (
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	eventsv1 "k8s.io/api/events/v1"
	networkingv1 "k8s.io/api/networking/v1"
	storagev1 "k8s.io/api/storage/v1"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/store"
)

// validateFixed refuses the change of an immutable field in kinds of which the store checks none. old is nil for a new object.
// Source: validation.go in pkg/apis/discovery, networking and storage.
func validateFixed(obj, old store.Object) field.ErrorList {
	switch was := old.(type) {
	case *discoveryv1.EndpointSlice:
		return apivalidation.ValidateImmutableField(obj.(*discoveryv1.EndpointSlice).AddressType, was.AddressType, field.NewPath("addressType"))
	case *networkingv1.IngressClass:
		return apivalidation.ValidateImmutableField(obj.(*networkingv1.IngressClass).Spec.Controller, was.Spec.Controller, field.NewPath("spec", "controller"))
	case *storagev1.VolumeAttributesClass:
		if !maps.Equal(obj.(*storagev1.VolumeAttributesClass).Parameters, was.Parameters) {
			return field.ErrorList{field.Forbidden(field.NewPath("parameters"), "updates to parameters are forbidden.")}
		}
	}
	return nil
}

// validateAddresses refuses Endpoints with an address that is no IP address, such as the name of a host.
// Source: pkg/apis/core/validation/validation.go:validateEndpointAddress.
func validateAddresses(obj store.Object) (errs field.ErrorList) {
	//lint:ignore SA1019 Kubernetes still serves Endpoints.
	if endpoints, is := obj.(*corev1.Endpoints); is {
		for i, subset := range endpoints.Subsets {
			for j, address := range subset.Addresses {
				at := field.NewPath("subsets").Index(i).Child("addresses").Index(j).Child("ip")
				errs = append(errs, validation.IsValidIPForLegacyField(at, address.IP, false, nil)...)
			}
		}
	}
	return errs
}

// validateEvent checks the fields that events.k8s.io requires, and those that it lets nobody change. old is empty for a new Event.
// Source: pkg/apis/core/validation/events.go.
func validateEvent(e, old *eventsv1.Event) (errs field.ErrorList) {
	for _, text := range []struct{ name, is, was string }{{"reportingController", e.ReportingController, old.ReportingController},
		{"reportingInstance", e.ReportingInstance, old.ReportingInstance}, {"action", e.Action, old.Action}, {"reason", e.Reason, old.Reason}} {
		if old.UID != "" {
			errs = append(errs, apivalidation.ValidateImmutableField(text.is, text.was, field.NewPath(text.name))...)
		} else if text.is == "" && !e.EventTime.IsZero() {
			errs = append(errs, field.Required(field.NewPath(text.name), ""))
		}
	}
	if old.UID != "" {
		errs = append(errs, apivalidation.ValidateImmutableField(e.Note, old.Note, field.NewPath("message"))...)
		return append(errs, apivalidation.ValidateImmutableField(e.Type, old.Type, field.NewPath("type"))...)
	}
	if e.EventTime.IsZero() {
		errs = append(errs, field.Required(field.NewPath("eventTime"), ""))
	}
	if e.Type != corev1.EventTypeNormal && e.Type != corev1.EventTypeWarning {
		errs = append(errs, field.Invalid(field.NewPath("type"), "", fmt.Sprintf("has invalid value: %v", e.Type)))
	}
	return errs
}
