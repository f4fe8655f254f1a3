package managed

import (
	"encoding/json"
	"maps"
	"reflect"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// differences returns copies of two objects without their managedFields and without much that is equal in both. A comparison by the schema
// finds the same in them as in the whole objects, and is many times faster: most writes change a field or two.
func differences(a, b store.Object) (store.Object, store.Object) {
	a, b = withoutManagers(a), withoutManagers(b)
	x, isResource := a.(*unstructured.Unstructured)
	y, both := b.(*unstructured.Unstructured)
	if isResource && both {
		x.Object, y.Object = differentKeys(x.Object, y.Object)
	} else if reflect.TypeOf(a) == reflect.TypeOf(b) {
		clearEqualFields(reflect.ValueOf(a).Elem(), reflect.ValueOf(b).Elem())
	}
	return a, b
}

func differentKeys(a, b map[string]any) (map[string]any, map[string]any) {
	a, b = maps.Clone(a), maps.Clone(b)
	for key, x := range a {
		y, has := b[key]
		m, isMap := x.(map[string]any)
		n, both := y.(map[string]any)
		if has && reflect.DeepEqual(x, y) {
			delete(a, key)
			delete(b, key)
		} else if isMap && both {
			a[key], b[key] = differentKeys(m, n)
		}
	}
	return a, b
}

// clearEqualFields follows no pointer, so that it writes only into the two structs.
func clearEqualFields(a, b reflect.Value) {
	for i := range a.NumField() {
		x, y := a.Field(i), b.Field(i)
		switch {
		case HasFields(x):
			clearEqualFields(x, y)
		case x.IsZero() || y.IsZero():
		case reflect.DeepEqual(x.Addr().Interface(), y.Addr().Interface()):
			x.SetZero()
			y.SetZero()
		}
	}
}

// HasFields reports whether a field of an API type is a struct whose JSON consists of its fields, unlike a time or a quantity.
func HasFields(field reflect.Value) bool {
	if field.Kind() != reflect.Struct {
		return false
	}
	_, custom := field.Addr().Interface().(json.Marshaler)
	return !custom
}

// Copy returns an object whose outermost fields and metadata can be replaced. It shares everything else with the original.
func Copy(obj store.Object) store.Object {
	if u, is := obj.(*unstructured.Unstructured); is {
		content := maps.Clone(u.Object)
		if metadata, is := content["metadata"].(map[string]any); is {
			content["metadata"] = maps.Clone(metadata)
		}
		return &unstructured.Unstructured{Object: content}
	}
	copied := emptyLike(obj)
	reflect.ValueOf(copied).Elem().Set(reflect.ValueOf(obj).Elem())
	return copied
}

func withoutManagers(obj store.Object) store.Object {
	if other, is := obj.(*kinds.Other); is {
		obj = store.AsResource(other)
	}
	obj = Copy(obj)
	obj.SetManagedFields(nil)
	return obj
}

func emptyLike(obj store.Object) store.Object {
	if _, is := obj.(*unstructured.Unstructured); is {
		return &unstructured.Unstructured{Object: map[string]any{}}
	}
	return reflect.New(reflect.TypeOf(obj).Elem()).Interface().(store.Object)
}
