package api

import (
	"fmt"
	"maps"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/runtime"

	"statefulsim/controller/api/managed"
	"statefulsim/controller/internal/printers"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// reshape returns an object as a Table or as its metadata, if the client asked for that.
// Source: k8s.io/apiserver pkg/endpoints/handlers/response.go:doTransformObject.
func (f Format) reshape(obj store.Object, now time.Time, headers bool) (runtime.Object, error) {
	switch f.as.Kind {
	case tableKind:
		table, err := f.table([]store.Object{obj}, false, now)
		if err != nil {
			return nil, err
		}
		if table.ResourceVersion = obj.GetResourceVersion(); !headers {
			table.ColumnDefinitions = nil
		}
		return table, nil
	case partialKind:
		return f.partial(obj), nil
	case partialListKind:
		return nil, notAcceptable(fmt.Sprintf("you requested PartialObjectMetadataList, but the requested object is not a list (%s)", f.target.GVK.Kind))
	}
	if sub, is := f.subresource(); is && obj.GetObjectKind().GroupVersionKind().Empty() {
		obj = managed.Copy(obj)
		obj.GetObjectKind().SetGroupVersionKind(sub.GVK)
	}
	return obj, nil
}

func (f Format) subresource() (Subresource, bool) {
	if f.target.Resource == nil {
		return Subresource{}, false
	}
	return f.target.Sub(f.target.Subresource)
}

func (f Format) reshapeList(list *List, now time.Time) (runtime.Object, error) {
	switch f.as.Kind {
	case tableKind:
		table, err := f.table(list.Items, true, now)
		if err != nil {
			return nil, err
		}
		table.ListMeta = list.ListMeta
		return table, nil
	case partialKind:
		return nil, notAcceptable(fmt.Sprintf("you requested PartialObjectMetadata, but the requested object is a list (%s)", f.target.ListKind()))
	}
	if f.binary() && f.as.Version != "v1" { // its message has other field numbers, and no supported client asks for it
		return nil, notAcceptable("PartialObjectMetadataList is served as protobuf only in meta.k8s.io/v1")
	}
	partial := &metav1.PartialObjectMetadataList{ListMeta: list.ListMeta}
	partial.SetGroupVersionKind(f.as)
	for _, obj := range list.Items {
		partial.Items = append(partial.Items, *f.partial(obj))
	}
	return partial, nil
}

func (f Format) partial(obj store.Object) *metav1.PartialObjectMetadata {
	meta := metadataOf(obj)
	if _, is := obj.(*appsv1.DaemonSet); is { // upstream adds this annotation only when it converts the whole object
		meta.Annotations = maps.Clone(meta.Annotations)
		delete(meta.Annotations, appsv1.DeprecatedTemplateGeneration)
	}
	return &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: f.as.GroupVersion().String(), Kind: partialKind}, ObjectMeta: meta}
}

// includeObject returns what each row of a Table has besides its cells.
func (f Format) includeObject() (metav1.IncludeObjectPolicy, error) {
	policy := metav1.IncludeObjectPolicy(f.target.Query.Get("includeObject"))
	if errs := validation.ValidateTableOptions(&metav1.TableOptions{IncludeObject: policy}); len(errs) > 0 {
		return "", apierrors.NewBadRequest(fmt.Sprintf("Unable to convert to Table as requested: %v", errs[0]))
	}
	return policy, nil
}

func (f Format) table(objects []store.Object, list bool, now time.Time) (*metav1.Table, error) {
	policy, err := f.includeObject()
	if err != nil {
		return nil, err
	}
	table := f.cells(objects, list, now)
	table.SetGroupVersionKind(f.as)
	plain := Format{target: f.target}
	for i, obj := range objects {
		switch row := &table.Rows[i]; policy {
		case metav1.IncludeNone:
		case metav1.IncludeObject:
			if row.Object.Raw, err = plain.encode(obj, now, false); err != nil {
				return nil, err
			}
		default:
			row.Object.Object = f.partial(obj)
		}
	}
	return table, nil
}

// cells returns a Table with a row for each object.
func (f Format) cells(objects []store.Object, list bool, now time.Time) *metav1.Table {
	r := f.target.Resource
	if !list && !f.owns(objects[0]) {
		return printers.SubresourceTable(objects[0], now)
	}
	if r.GVK.Group != r.Kind.GroupVersion().Group { // Events have the same columns in both groups
		r = builtIn().byPath[r.Kind.GroupResource().WithVersion("v1")]
	}
	presented := make([]store.Object, len(objects))
	for i, obj := range objects {
		if v1, is := obj.(*autoscalingv1.HorizontalPodAutoscaler); is { // the answer to a write
			obj = autoscalerAsV2(v1, nil)
		}
		if definition, is := obj.(*apiextensionsv1.CustomResourceDefinition); is { // likewise
			obj, _ = asUnstructured(definition) // it has its kind, and came from JSON
		}
		if presented[i] = obj; !r.Kind.Registered() && r.Kind != kinds.Definitions {
			presented[i] = r.Present(obj)
		}
	}
	return printers.Table(r.Kind, r.Version.Columns, presented, list, now)
}
