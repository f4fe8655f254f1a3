package api

import (
	"cmp"
	"fmt"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/controller/store"
)

// prepare sets what the API server derives from the old object, which is empty for a new one.
func (w *writing) prepare(obj, old store.Object) error {
	switch o := obj.(type) {
	case *corev1.Service:
		if w.Subresource == "" || old.GetUID() == "" {
			return w.settleService(o, old.(*corev1.Service))
		}
	case *appsv1.DaemonSet:
		w.countTemplates(o, old.(*appsv1.DaemonSet))
	case *appsv1.Deployment:
		if w.writesStatus() {
			o.Labels = old.GetLabels()
		}
	case *corev1.Pod:
		if w.writesStatus() {
			o.OwnerReferences, o.Status.QOSClass = old.GetOwnerReferences(), cmp.Or(o.Status.QOSClass, old.(*corev1.Pod).Status.QOSClass)
		}
	case *storagev1.CSINode:
		o.Spec.Drivers = append([]storagev1.CSINodeDriver(nil), o.Spec.Drivers...) // an empty list is stored as none
	case *eventsv1.Event:
		if errs := validateEvent(o, old.(*eventsv1.Event)); len(errs) > 0 {
			return apierrors.NewInvalid(schema.GroupKind{Kind: "Event"}, o.Name, errs)
		}
	}
	return nil
}

// countTemplates counts the changes of a DaemonSet's template in its annotation. Source: pkg/registry/apps/daemonset/strategy.go.
func (w *writing) countTemplates(set, old *appsv1.DaemonSet) {
	count, _ := strconv.ParseInt(old.Annotations[appsv1.DeprecatedTemplateGeneration], 10, 64)
	if old.UID == "" {
		count, _ = strconv.ParseInt(set.Annotations[appsv1.DeprecatedTemplateGeneration], 10, 64)
	} else if !w.writesStatus() && !equality.Semantic.DeepEqual(set.Spec.Template, old.Spec.Template) {
		count = max(count, 1) + 1
	}
	set.Annotations = overlaid(set.Annotations, map[string]string{appsv1.DeprecatedTemplateGeneration: fmt.Sprint(max(count, 1))})
}
