package search

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apiresource "k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/controller/store"
)

// Drawn is a change to one field of a custom resource.
type Drawn struct {
	Object  store.Key
	Path    []string // below spec
	Value   any
	NoImage bool // it names an image that cannot be pulled
	version schema.GroupVersionKind
	wasSet  bool
}

// resource is a custom resource, with the schema of its spec.
type resource struct {
	*unstructured.Unstructured
	version schema.GroupVersionKind
	schema  map[string]any
}

func resources(view *store.View) (all []resource) {
	for d := range view.Definitions() {
		for _, v := range d.Versions() {
			if !v.Storage {
				continue
			}
			for u := range view.Resources(d.Of()) {
				all = append(all, resource{u, schema.GroupVersionKind{Group: d.Group, Version: v.Name, Kind: u.GetKind()}, part(part(v.Schema, "properties"), "spec")})
			}
		}
	}
	return all
}

func part(of map[string]any, name string) map[string]any {
	inner, _ := of[name].(map[string]any)
	return inner
}

// changes draws changes for the resources after the first step that has any. Fields that are set come first, and then those near the top.
func (s *searcher) changes(usual *trace) (all []Disturbance) {
	for step, e := range usual.steps {
		var images []string
		for pod := range store.All[*corev1.Pod](e.state.view) {
			for _, c := range pod.Spec.Containers {
				images = append(images, c.Image)
			}
		}
		var drawn []Drawn
		for _, res := range resources(e.state.view) {
			if len(res.GetOwnerReferences()) == 0 {
				drawn = append(drawn, draw(Drawn{Object: store.KeyOf(res.Unstructured), version: res.version}, res.schema, res.Object["spec"], images)...)
			}
		}
		rank := func(d Drawn) int {
			if d.wasSet {
				return 0
			}
			return len(d.Path)
		}
		slices.SortStableFunc(drawn, func(a, b Drawn) int { return rank(a) - rank(b) })
		for i := range min(len(drawn), s.Changes) {
			all = append(all, Disturbance{Kind: Change, Step: step, Drawn: &drawn[i]})
		}
		if len(drawn) > 0 {
			break
		}
	}
	return all
}

// mark is in each text that is drawn.
const mark = "drawn"

// draw returns a change for each field at or below a path for which the schema or the present value shows another valid value.
func draw(at Drawn, schema map[string]any, now any, images []string) (all []Drawn) {
	fields, _ := now.(map[string]any)
	for _, name := range slices.Sorted(maps.Keys(part(schema, "properties"))) {
		inner := at
		inner.Path = append(slices.Clip(at.Path), name)
		all = append(all, draw(inner, part(part(schema, "properties"), name), fields[name], images)...)
	}
	text, _ := now.(string)
	quantity, notQuantity := apiresource.ParseQuantity(text)
	choices, _ := schema["enum"].([]any)
	switch at.wasSet = now != nil; {
	case len(choices) > 0:
		at.Value = choices[(slices.IndexFunc(choices, func(c any) bool { return text != "" && c == text })+1)%len(choices)]
	case schema["type"] == "boolean":
		at.Value = now != true
	case schema["type"] == "integer":
		at.Value = max(number(now)+1, number(schema["minimum"]))
	case part(schema, "additionalProperties")["type"] == "string":
		at.Path, at.Value = append(slices.Clip(at.Path), mark), mark
	case text != "" && slices.ContainsFunc(images, func(image string) bool { return image == text || strings.HasSuffix(image, ":"+text) }):
		at.Value, at.NoImage = text+"-"+mark, true
	case notQuantity == nil && schema["x-kubernetes-int-or-string"] == true:
		quantity.Add(quantity)
		at.Value = quantity.String()
	default: // what a free text means cannot be known
		return all
	}
	if len(at.Path) == 0 {
		return all
	}
	return append(all, at)
}

func number(value any) int64 {
	whole, _ := value.(int64)
	fraction, _ := value.(float64)
	return cmp.Or(whole, int64(fraction))
}
