package discovery

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

const kindExtension = "x-kubernetes-group-version-kind"

func (s spec) ref(name string) node {
	if s.v3 {
		return node{"$ref": "#/components/schemas/" + name}
	}
	return node{"$ref": "#/definitions/" + name}
}

// property is ref for a place that may get a description. In v3 nothing may stand beside a $ref.
func (s spec) property(name string) node {
	if s.v3 {
		return node{"allOf": []node{s.ref(name)}}
	}
	return s.ref(name)
}

// named marks a schema as that of a kind, and returns its name.
func (s spec) named(name string, kind schema.GroupVersionKind) string {
	s.schemas[name].(node)[kindExtension] = []metav1.GroupVersionKind{metav1.GroupVersionKind(kind)}
	return name
}

// reversed returns a domain with its parts in the opposite order, as in the names of schemas.
func reversed(domain string) string {
	parts := strings.Split(domain, ".")
	slices.Reverse(parts)
	return strings.Join(parts, ".")
}

func (s spec) metaSchema(of any) string { return s.typeSchema(reflect.TypeOf(of)) }

// typeSchema adds the schema of a Go struct and of all that it refers to, and returns its name.
func (s spec) typeSchema(t reflect.Type) string {
	domain, rest, _ := strings.Cut(t.PkgPath(), "/")
	name := reversed(domain) + "." + strings.ReplaceAll(rest, "/", ".") + "." + t.Name()
	if s.schemas[name] != nil {
		return name
	}
	described := node{"type": "object"}
	s.schemas[name] = described // before the fields, which may refer to it
	if text := docsOf(t)[""]; text != "" {
		described["description"] = text
	}
	if !s.describeScalar(described, t) {
		s.addFields(described, t)
	}
	if atomic(markedName(t)) {
		described["x-kubernetes-map-type"] = "atomic"
	}
	return name
}

func ofKubernetes(t reflect.Type) bool { return strings.HasPrefix(t.PkgPath(), "k8s.io/") }

// docsOf returns the descriptions of a struct, under "", and of its fields.
func docsOf(t reflect.Type) map[string]string {
	if documented, is := reflect.New(t).Interface().(interface{ SwaggerDoc() map[string]string }); is && ofKubernetes(t) { // others only inherit the method
		return documented.SwaggerDoc()
	}
	return nil
}

// describeScalar describes a struct that has a JSON form of its own, such as a Time or a Quantity. It reports whether the struct is one.
func (s spec) describeScalar(described node, t reflect.Type) bool {
	value := reflect.New(t).Interface()
	own, is := value.(interface {
		OpenAPISchemaType() []string
		OpenAPISchemaFormat() string
	})
	if !is {
		return false
	}
	delete(described, "type")
	if either, is := value.(interface{ OpenAPIV3OneOfTypes() []string }); is && s.v3 {
		var choices []node
		for _, of := range either.OpenAPIV3OneOfTypes() {
			choices = append(choices, node{"type": of})
		}
		described["oneOf"] = choices
	} else if of := own.OpenAPISchemaType(); len(of) > 0 {
		described["type"] = of[0]
	}
	if format := own.OpenAPISchemaFormat(); format != "" {
		described["format"] = format
	}
	return true
}

// addFields adds the fields of a struct to a schema, and those of the structs that it inlines.
func (s spec) addFields(described node, t reflect.Type) {
	docs := docsOf(t)
	for field := range t.Fields() {
		name, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		if name == "" && field.Anonymous {
			s.addFields(described, field.Type)
		}
		if name == "" || name == "-" {
			continue
		}
		property := s.valueSchema(field.Type)
		if docs[name] != "" {
			property["description"] = docs[name]
		}
		if ofKubernetes(t) {
			mark(property, markedName(t)+"."+name, field.Tag)
			if required(markedName(t)+"."+name, options) {
				names, _ := described["required"].([]string)
				described["required"] = append(names, name)
			}
		}
		child(described, "properties")[name] = property
	}
}

// child returns the node under a key, and adds it if there is none.
func child(parent node, key string) node {
	if _, has := parent[key].(node); !has {
		parent[key] = node{}
	}
	return parent[key].(node)
}

func (s spec) valueSchema(t reflect.Type) node {
	switch t.Kind() {
	case reflect.Pointer:
		return s.valueSchema(t.Elem())
	case reflect.Struct:
		return s.property(s.typeSchema(t))
	case reflect.Map:
		return node{"type": "object", "additionalProperties": s.valueSchema(t.Elem())}
	case reflect.Slice:
		if t.Elem().Kind() == reflect.Uint8 {
			return node{"type": "string", "format": "byte"}
		}
		return node{"type": "array", "items": s.valueSchema(t.Elem())}
	case reflect.Bool:
		return node{"type": "boolean"}
	case reflect.String:
		return node{"type": "string"}
	case reflect.Float32, reflect.Float64:
		return node{"type": "number", "format": "double"}
	case reflect.Int32:
		return node{"type": "integer", "format": "int32"}
	}
	return node{"type": "integer", "format": "int64"}
}

// mark adds how patches and server-side apply merge a field.
func mark(property node, field string, tag reflect.StructTag) {
	strategy, key := tag.Get("patchStrategy"), tag.Get("patchMergeKey")
	if strategy != "" {
		property["x-kubernetes-patch-strategy"] = strategy
	}
	if key != "" {
		property["x-kubernetes-patch-merge-key"] = key
	}
	if atomic(field) {
		property["x-kubernetes-map-type"] = "atomic"
	}
	if property["type"] != "array" {
		return
	}
	if key == "" && strategy == "merge" {
		key = "set"
	}
	switch list := cmp.Or(listTypes[field], key, "atomic"); list {
	case "atomic", "set":
		property["x-kubernetes-list-type"] = list
	default:
		property["x-kubernetes-list-type"], property["x-kubernetes-list-map-keys"] = "map", strings.Fields(list)
	}
}

// required reports whether a field must be set. That is so for those without omitempty, unless a marker says otherwise.
func required(field, options string) bool {
	return strings.Contains(options, "omitempty") == unlikeItsTag(field)
}
