package discovery

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/api"
)

// kindSchema adds the schema of a resource's objects, and returns its name.
// Source: k8s.io/apiextensions-apiserver pkg/controller/openapi/builder/builder.go:buildKubeNative.
func (s spec) kindSchema(r *api.Resource) string {
	if r.Type != nil {
		return s.named(s.typeSchema(r.Type), r.GVK)
	}
	described := node{"type": "object", keepsUnknown: true}
	if r.Version.Schema != nil {
		described = maps.Clone(r.Version.Schema)
	}
	if !s.v3 {
		described = forV2(described)
	}
	if s.v3 || described[keepsUnknown] != true { // a client of v2 would refuse all other fields
		described["properties"] = maps.Clone(child(described, "properties"))
		s.addHeader(described, metav1.ObjectMeta{})
	}
	for _, field := range r.SelectableFields() {
		declared, _ := described["x-kubernetes-selectable-fields"].([]node)
		described["x-kubernetes-selectable-fields"] = append(declared, node{"fieldPath": field})
	}
	name := reversed(r.GVK.Group) + "." + r.GVK.Version + "." + r.GVK.Kind
	s.schemas[name] = described
	return s.named(name, r.GVK)
}

// addHeader adds the properties apiVersion, kind and metadata.
func (s spec) addHeader(described node, metadata any) {
	s.addFields(described, reflect.TypeFor[metav1.TypeMeta]())
	property := s.property(s.metaSchema(metadata))
	property["description"] = metav1.PartialObjectMetadata{}.SwaggerDoc()["metadata"]
	child(described, "properties")["metadata"] = property
}

// listSchema adds the schema of a list of a resource's objects, and returns its name.
func (s spec) listSchema(r *api.Resource, item string) string {
	described := node{"type": "object", "description": r.ListKind() + " is a list of " + r.GVK.Kind + " objects.", "required": []string{"items"},
		"properties": node{"items": node{"type": "array", "items": s.ref(item)}}}
	s.addHeader(described, metav1.ListMeta{})
	name := strings.TrimSuffix(item, r.GVK.Kind) + r.ListKind()
	s.schemas[name] = described
	return s.named(name, r.GVK.GroupVersion().WithKind(r.ListKind()))
}

const keepsUnknown = "x-kubernetes-preserve-unknown-fields"

// forV2 returns a definition's schema without what v2 cannot say, and without what would make a client refuse valid objects. It also drops values
// of the wrong type: the schemas in a scenario's manifests are checked late, and one must not spoil the document for all kinds.
// Source: k8s.io/apiextensions-apiserver pkg/controller/openapi/v2/conversion.go:ToStructuralOpenAPIV2.
func forV2(v3 node) node {
	v2 := node{}
	for key, value := range v3 {
		if strings.HasPrefix(key, "x-kubernetes-") || fitsV2(key, value) {
			v2[key] = value
		}
	}
	if v3["nullable"] != true && v3[keepsUnknown] != true {
		addChildrenForV2(v2, v3)
	}
	if v3["nullable"] == true || v2["type"] == "array" && v2["items"] == nil {
		delete(v2, "type")
	}
	return v2
}

func fitsV2(key string, value any) bool {
	var fitting string
	switch value.(type) {
	case string:
		fitting = "type format description title pattern"
	case bool:
		fitting = "exclusiveMinimum exclusiveMaximum uniqueItems additionalProperties"
	case int64:
		fitting = "minimum maximum multipleOf minLength maxLength minItems maxItems minProperties maxProperties"
	case float64:
		fitting = "minimum maximum multipleOf"
	case []any:
		fitting = "enum"
	}
	return slices.Contains(strings.Fields(fitting), key)
}

func addChildrenForV2(v2, v3 node) {
	for _, key := range []string{"items", "additionalProperties"} {
		if inner, is := v3[key].(node); is {
			v2[key] = forV2(inner)
		}
	}
	properties, _ := v3["properties"].(node)
	for name, property := range properties {
		inner, _ := property.(node)
		child(v2, "properties")[name] = forV2(inner)
	}
	declared, _ := v3["required"].([]any)
	required := slices.DeleteFunc(slices.Clone(declared), func(value any) bool {
		name, isText := value.(string)
		property, _ := properties[name].(node)
		return !isText || property["nullable"] == true
	})
	if len(required) > 0 {
		v2["required"] = required
	}
}
