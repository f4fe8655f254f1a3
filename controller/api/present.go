package api

import (
	"encoding/json"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kjson "k8s.io/apimachinery/pkg/util/json"

	"statefulsim/controller/api/managed"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// Present returns a stored object as a client of the resource sees it: in the resource's Go type if it has one, and with its apiVersion and
// kind. Versions of a custom kind differ only in their apiVersion, as with the conversion strategy None. The result shares its fields with obj.
func (r *Resource) Present(obj store.Object) store.Object {
	if other, is := obj.(*kinds.Other); is && r.Type == nil {
		obj = store.AsResource(other)
	}
	if r.Type != nil && reflect.TypeOf(obj).Elem() != r.Type {
		obj = r.typed(obj)
	}
	obj = managed.Copy(obj)
	obj.GetObjectKind().SetGroupVersionKind(r.GVK)
	if set, is := obj.(*appsv1.StatefulSet); is {
		nameClaimTemplates(set, nil)
	}
	return obj
}

// nameClaimTemplates gives a set's claim templates the apiVersion and kind that those of a stored set have. Without one they get those that
// clients always see. Source: pkg/apis/apps/v1/conversion.go.
func nameClaimTemplates(set, stored *appsv1.StatefulSet) {
	claims := slices.Clone(set.Spec.VolumeClaimTemplates)
	for i := range claims {
		switch claims[i].TypeMeta = (metav1.TypeMeta{}); {
		case stored == nil:
			claims[i].SetGroupVersionKind(store.PersistentVolumeClaim.GroupVersionKind())
		case i < len(stored.Spec.VolumeClaimTemplates):
			claims[i].TypeMeta = stored.Spec.VolumeClaimTemplates[i].TypeMeta
		}
	}
	set.Spec.VolumeClaimTemplates = claims
}

// typed converts an object to the resource's Go type.
func (r *Resource) typed(obj store.Object) store.Object {
	if r.GVK.Group == eventsv1.GroupName {
		return newerEvent(decodedAs(obj, &corev1.Event{}))
	}
	switch o := obj.(type) {
	case *eventsv1.Event:
		return CoreEvent(o)
	case *autoscalingv2.HorizontalPodAutoscaler:
		return autoscalerAsV1(o)
	}
	return decodedAs(obj, r.New().(store.Object))
}

// decodedAs reads an object into an empty one. Nothing has checked the manifests of kinds that are not simulated, so a field may have the wrong
// type. Such a field stays empty: one bad object must not make its whole list fail.
func decodedAs[T store.Object](obj store.Object, into T) T {
	if same, is := obj.(T); is && reflect.TypeOf(obj) == reflect.TypeOf(into) {
		return same
	}
	text, _ := json.Marshal(obj) // it came from JSON
	if kjson.Unmarshal(text, into) != nil {
		reflect.ValueOf(into).Elem().FieldByName("ObjectMeta").Set(reflect.ValueOf(metadataOf(obj)))
	}
	return into
}

// newerEvent returns an Event of the core group as one of events.k8s.io. Source: pkg/apis/events/v1/conversion.go.
func newerEvent(e *corev1.Event) *eventsv1.Event {
	return &eventsv1.Event{ObjectMeta: e.ObjectMeta, EventTime: e.EventTime, Series: (*eventsv1.EventSeries)(e.Series),
		ReportingController: e.ReportingController, ReportingInstance: e.ReportingInstance, Action: e.Action, Reason: e.Reason,
		Regarding: e.InvolvedObject, Related: e.Related, Note: e.Message, Type: e.Type, DeprecatedSource: e.Source,
		DeprecatedFirstTimestamp: e.FirstTimestamp, DeprecatedLastTimestamp: e.LastTimestamp, DeprecatedCount: e.Count}
}

// CoreEvent returns an Event of events.k8s.io as one of the core group, which is the stored form.
func CoreEvent(e *eventsv1.Event) *corev1.Event {
	core := &corev1.Event{ObjectMeta: e.ObjectMeta, EventTime: e.EventTime, Series: (*corev1.EventSeries)(e.Series),
		ReportingController: e.ReportingController, ReportingInstance: e.ReportingInstance, Action: e.Action, Reason: e.Reason,
		InvolvedObject: e.Regarding, Related: e.Related, Message: e.Note, Type: e.Type, Source: e.DeprecatedSource,
		FirstTimestamp: e.DeprecatedFirstTimestamp, LastTimestamp: e.DeprecatedLastTimestamp, Count: e.DeprecatedCount}
	core.APIVersion, core.Kind = "v1", "Event"
	return core
}
