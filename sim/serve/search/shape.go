package search

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"statefulsim/controller/condition"
	"statefulsim/controller/kinds"
	"statefulsim/controller/lazy"
	"statefulsim/controller/store"
)

// shape has the values of an object by their paths, without those that only record its history. That of no object is nil.
type shape map[string]string

// shapes remembers the shapes of stored objects, which never change.
type shapes map[store.Object]shape

func (known shapes) of(obj store.Object) shape {
	if obj != nil && known[obj] == nil {
		known[obj] = shapeOf(obj)
	}
	return known[obj]
}

// keyOf returns the key of an object, without the random part of a generated name.
func keyOf(obj store.Object) store.Key {
	key := store.KeyOf(obj)
	if prefix := obj.GetGenerateName(); prefix != "" && obj.GetLabels()[appsv1.StatefulSetPodNameLabel] == "" {
		key.Name = prefix + "*"
	}
	return key
}

func shapeOf(obj store.Object) shape {
	s := shape{}
	if obj.GetDeletionTimestamp() != nil {
		s["metadata.deletionTimestamp"] = "set"
	}
	for _, owner := range obj.GetOwnerReferences() {
		s["metadata.ownerReferences["+owner.Kind+"]"] = owner.Name
	}
	switch o := obj.(type) {
	case *corev1.Pod: // the rest of it follows from its template, or from where it was scheduled
		s["ready"] = fmt.Sprint(condition.PodReady(o))
		for _, c := range o.Spec.Containers {
			s["spec.containers["+c.Name+"].image"] = c.Image
		}
		return s
	case *corev1.PersistentVolumeClaim:
		s["spec.resources.requests.storage"] = o.Spec.Resources.Requests.Storage().String()
		return s
	case *appsv1.StatefulSet: // its claim templates cannot be changed, so their annotations are those of the moment when it was made
		set := *o
		set.Spec.VolumeClaimTemplates = slices.Clone(o.Spec.VolumeClaimTemplates)
		for i := range set.Spec.VolumeClaimTemplates {
			set.Spec.VolumeClaimTemplates[i].Annotations = nil
		}
		obj = &set
	case *kinds.Other:
		obj = store.AsResource(o)
	}
	content, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(obj) // a stored object converts
	for name, value := range content {
		if name != "metadata" && name != "apiVersion" && name != "kind" && (name != "status" || store.KindOf(obj).Custom() || !store.KindOf(obj).Registered()) {
			s.add(name, value)
		}
	}
	for name, value := range obj.GetLabels() {
		s.add("metadata.labels."+name, value)
	}
	for name, value := range obj.GetAnnotations() {
		s.add("metadata.annotations."+name, value)
	}
	for _, name := range obj.GetFinalizers() {
		s["metadata.finalizers."+name] = "set"
	}
	return s
}

// allotted are the names of fields whose values the API server counts up or hands out.
var allotted = []string{"observedGeneration", "resourceVersion", "nodePort", "healthCheckNodePort"}

// identifiers matches UUIDs and addresses.
var identifiers = lazy.Regexp(`\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|\b10(\.\d{1,3}){3}\b`)

func (s shape) add(path string, value any) {
	switch v := value.(type) {
	case nil:
	case map[string]any:
		for name, inner := range v {
			if !slices.Contains(allotted, name) {
				s.add(path+"."+name, inner)
			}
		}
	case []any:
		s.addList(path, v)
	case string:
		if _, err := time.Parse(time.RFC3339, v); err == nil {
			return
		}
		if strings.Count(v, "-") >= 4 || strings.Contains(v, "10.") {
			v = identifiers.ReplaceAllString(v, "<id>")
		}
		s[path] = v
	default:
		s[path] = fmt.Sprint(v)
	}
}

// addList names items by their name where they have one, since their order then says nothing.
func (s shape) addList(path string, items []any) {
	if path == "status.conditions" {
		for _, item := range items { // a reason or a message tells how it came about
			fields, _ := item.(map[string]any)
			s.add(fmt.Sprintf("%s[%v]", path, fields["type"]), fields["status"])
		}
		return
	}
	if strings.HasPrefix(path, "status.") { // it is mostly filled from a map or a cache
		items = slices.SortedFunc(slices.Values(items), func(a, b any) int { return cmp.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
	}
	seen := map[string]bool{}
	for i, item := range items {
		fields, _ := item.(map[string]any)
		name, _ := fields["name"].(string)
		if name == "" || seen[name] {
			name = fmt.Sprint(i)
		}
		seen[name] = true
		s.add(path+"["+name+"]", item)
	}
}
