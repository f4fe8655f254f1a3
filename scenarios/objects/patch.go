package objects

import (
	"reflect"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// patched applies a patch to the object with its kind, namespace and name, or adds the patch as a new object. If there are several such objects,
// it changes them all, because only one of them stands in the end.
func (r *Reader) patched(objects []*source.Node, patch *source.Node) []*source.Node {
	id := identity(patch)
	like := func(n *source.Node) bool { return identity(n) == id }
	federated := slices.IndexFunc(objects, func(n *source.Node) bool { return !r.Several && federates(n, patch) })
	switch directive := patch.Get("$patch"); {
	case federated >= 0 && directive != nil && directive.Text == "delete":
		objects = slices.Delete(objects, federated, federated+1)
	case federated >= 0:
		objects[federated] = inTemplate(objects[federated], patch)
	case !slices.ContainsFunc(objects, like) && directive != nil:
		r.Wrong(directive, "the base has no "+id+" to "+words.Printable(directive.Text), "")
	case !slices.ContainsFunc(objects, like):
		objects = append(objects, patch)
	case directive != nil && directive.Text == "delete":
		objects = slices.DeleteFunc(objects, like)
	default:
		for i, n := range objects {
			if like(n) {
				objects[i] = merged(inVersionOf(patch, n), patch, typeOf(patch), "")
			}
		}
	}
	return objects
}

// identity returns what identifies the object of a manifest: its kind, namespace and name.
func identity(n *source.Node) string {
	kind, namespace := n.TextAt("kind"), n.TextAt("metadata", "namespace")
	if namespace == "" && namespaced(n) {
		namespace = "default"
	}
	name := strings.TrimPrefix(namespace+"/"+n.TextAt("metadata", "name"), "/")
	return strings.TrimPrefix(group(inServedVersion(n).TextAt("apiVersion"))+"/"+kind+" "+name, "/")
}

// typeOf returns the Go type of an object, or nil for a kind that is not simulated. An older version that the API server converts has that of the newer one.
func typeOf(n *source.Node) reflect.Type {
	n = inServedVersion(n)
	if fresh := simulated(n.TextAt("apiVersion"), n.TextAt("kind")); fresh != nil {
		return reflect.TypeOf(fresh)
	}
	return nil
}

// merged applies a strategic merge patch to a value. Mappings are merged, and so are lists whose entries have the merge key byKey in the type
// t. New entries come last, so that an added container does not become the first. Without a type it applies a JSON merge patch. The
// directives $setElementOrder and $deleteFromPrimitiveList have no effect.
//
// Source: k8s.io/apimachinery pkg/util/strategicpatch/patch.go:mergeMap, mergeSlice.
func merged(n, patch *source.Node, t reflect.Type, byKey string) *source.Node {
	for t != nil && t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	switch {
	case n == nil || n.Kind != patch.Kind:
		return undirected(patch)
	case n.Kind == source.Mapping:
		if patch.TextAt("$patch") == "replace" {
			return undirected(patch)
		}
		return mergedMapping(n, patch, t)
	case n.Kind == source.Sequence && byKey != "":
		return mergedList(n, patch, t, byKey)
	}
	return patch
}

func mergedMapping(n, patch *source.Node, t reflect.Type) *source.Node {
	if retained := patch.Get("$retainKeys"); retained != nil {
		for _, k := range n.Keys {
			if retained.Index(k.Name) < 0 {
				n = n.Without(k.Name)
			}
		}
	}
	for i, k := range patch.Keys {
		if isDirective(k.Name) {
			continue
		}
		of, byKey := fieldType(t, k.Name)
		value := patch.Values[i]
		switch {
		case value.TextAt("$patch") == "delete":
			n = n.Without(k.Name)
			continue
		case value.Kind != source.Null:
			value = merged(n.Get(k.Name), value, of, byKey)
		}
		n = source.Put(n, k, value)
	}
	return n
}

// onItself is the merge key of a list whose entries are texts.
const onItself = "."

func mergedList(n, patch *source.Node, t reflect.Type, byKey string) *source.Node {
	result := *n
	result.Values = slices.Clone(n.Values)
	var of reflect.Type
	if t != nil && t.Kind() == reflect.Slice {
		of = t.Elem()
	}
	for _, item := range patch.Values {
		if item.TextAt("$patch") == "replace" && len(item.Keys) == 1 {
			result.Values = nil
			continue
		}
		at := slices.IndexFunc(result.Values, func(has *source.Node) bool { return sameEntry(has, item, byKey) })
		switch {
		case at < 0 && item.TextAt("$patch") != "delete":
			result.Values = append(result.Values, undirected(item))
		case at >= 0 && item.TextAt("$patch") == "delete":
			result.Values = slices.Delete(result.Values, at, at+1)
		case at >= 0 && byKey != onItself:
			result.Values[at] = merged(result.Values[at], item, of, "")
		}
	}
	return &result
}

func sameEntry(a, b *source.Node, byKey string) bool {
	if byKey == onItself {
		return a.Kind == b.Kind && a.Text == b.Text
	}
	return a.Get(byKey) != nil && b.Get(byKey) != nil && a.TextAt(byKey) == b.TextAt(byKey)
}

// undirected returns a patch as a new value: without its directives, and without fields that it removes.
func undirected(patch *source.Node) *source.Node {
	if patch.Kind != source.Mapping {
		return patch
	}
	clean := patch
	for i, k := range patch.Keys {
		switch value := patch.Values[i]; {
		case isDirective(k.Name) || value.Kind == source.Null:
			clean = clean.Without(k.Name)
		case value.Kind == source.Mapping:
			clean = clean.With(k, undirected(value))
		}
	}
	return clean
}

// fieldType returns the type of a field, and the merge key of its list: "" for a list that is replaced.
func fieldType(t reflect.Type, name string) (of reflect.Type, byKey string) {
	if t == nil {
		return nil, ""
	}
	if t.Kind() == reflect.Map {
		return t.Elem(), ""
	}
	if t.Kind() != reflect.Struct {
		return nil, ""
	}
	for i := range t.NumField() {
		f := t.Field(i)
		tag, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if tag == "" && f.Anonymous {
			if of, byKey = fieldType(f.Type, name); of != nil {
				return of, byKey
			}
		}
		if tag != name {
			continue
		}
		if strings.Contains(f.Tag.Get("patchStrategy"), "merge") {
			if byKey = f.Tag.Get("patchMergeKey"); byKey == "" {
				byKey = onItself
			}
		}
		return f.Type, byKey
	}
	return nil, ""
}
