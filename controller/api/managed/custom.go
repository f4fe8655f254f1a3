package managed

import (
	"maps"
	"reflect"
	"slices"
	"sync"

	smd "sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
)

var customTypes memo[any, typed.ParseableType]

// definitionSchema describes a CustomResourceDefinition, which k8s.io/client-go does not. Its versions are merged as a whole.
var definitionSchema = sync.OnceValue(func() map[string]any {
	object := func(properties map[string]any, others ...string) map[string]any {
		for _, name := range others {
			properties[name] = nil
		}
		return map[string]any{"type": "object", "properties": properties, "x-kubernetes-preserve-unknown-fields": true}
	}
	names := object(map[string]any{}, "plural", "singular", "shortNames", "kind", "listKind", "categories")
	conversion := object(map[string]any{}, "strategy", "webhook")
	return object(map[string]any{
		"spec":   object(map[string]any{"names": names, "conversion": conversion}, "group", "scope", "versions", "preserveUnknownFields"),
		"status": object(map[string]any{"acceptedNames": names}, "conditions", "storedVersions", "observedGeneration"),
	})
})

// customType returns the type for an openAPIV3Schema. Without one, only the metadata has a known structure.
// Source: k8s.io/kube-openapi pkg/schemaconv/openapi.go, k8s.io/apiextensions-apiserver pkg/controller/openapi/builder/builder.go.
func customType(openAPI map[string]any) typed.ParseableType {
	return customTypes.get(reflect.ValueOf(openAPI).UnsafePointer(), func() typed.ParseableType { // a stored schema never changes
		return typed.ParseableType{Schema: schemaOf(metadataType), TypeRef: objectType(openAPI, true)}
	})
}

func fieldType(schema any) smd.TypeRef {
	s, _ := schema.(map[string]any)
	switch s["type"] {
	case "object":
		return objectType(s, s["x-kubernetes-embedded-resource"] == true)
	case "array":
		return listType(s)
	case "string":
		if s["format"] == nil || s["format"] == "byte" {
			return scalar(smd.String)
		}
		return scalar(smd.Untyped)
	case "integer", "number":
		return scalar(smd.Numeric)
	case "boolean":
		return scalar(smd.Boolean)
	}
	return named(deducedType)
}

func scalar(s smd.Scalar) smd.TypeRef { return smd.TypeRef{Inlined: smd.Atom{Scalar: &s}} }

// objectType returns the type of an object. A resource has apiVersion, kind and metadata, whatever its schema says.
func objectType(s map[string]any, resource bool) smd.TypeRef {
	m := &smd.Map{}
	if resource {
		m.Fields = []smd.StructField{{Name: "apiVersion", Type: scalar(smd.String)}, {Name: "kind", Type: scalar(smd.String)},
			{Name: "metadata", Type: named(metadataType)}}
	}
	properties, _ := s["properties"].(map[string]any)
	for _, name := range slices.Sorted(maps.Keys(properties)) {
		if property, _ := properties[name].(map[string]any); !resource || name != "apiVersion" && name != "kind" && name != "metadata" {
			m.Fields = append(m.Fields, smd.StructField{Name: name, Type: fieldType(property), Default: property["default"]})
		}
	}
	if more := s["additionalProperties"]; more != nil && more != false {
		m.ElementType = fieldType(more)
	} else if len(properties) == 0 || s["x-kubernetes-preserve-unknown-fields"] == true {
		m.ElementType = named(deducedType)
	}
	if s["x-kubernetes-map-type"] == "atomic" {
		m.ElementRelationship = smd.Atomic
	}
	return smd.TypeRef{Inlined: smd.Atom{Map: m}}
}

func listType(s map[string]any) smd.TypeRef {
	list := &smd.List{ElementType: named(atomicType), ElementRelationship: smd.Atomic}
	if s["items"] != nil {
		list.ElementType = fieldType(s["items"])
	}
	if how := s["x-kubernetes-list-type"]; how == "map" || how == "set" {
		list.ElementRelationship = smd.Associative
	}
	keys, _ := s["x-kubernetes-list-map-keys"].([]any)
	for _, key := range keys {
		name, _ := key.(string)
		list.Keys = append(list.Keys, name)
	}
	return smd.TypeRef{Inlined: smd.Atom{List: list}}
}
