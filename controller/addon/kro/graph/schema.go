package graph

import (
	"encoding/base64"
	"encoding/json"
	"maps"
	"reflect"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"statefulsim/controller/kinds"
)

// Schema is the part of an OpenAPI schema that gives a value its type. A nil Schema allows anything.
type Schema struct {
	Type       string
	Properties map[string]*Schema // of an object with fields
	Values     *Schema            // of a map or a list
	Default    any

	name   string // of an object with fields, for messages
	format string // "date-time", "byte" or ""
	rules  Object // the other keywords of OpenAPI, which only the API server heeds
}

// open reports whether the schema says nothing about the content of a value.
func (s *Schema) open() bool {
	return s == nil || s.Type == "object" && s.Properties == nil && s.Values == nil
}

// at returns the schema of a field, a map's value or a list's item.
func (s *Schema) at(name string) *Schema {
	switch {
	case s == nil:
		return nil
	case s.Properties != nil:
		return s.Properties[name]
	}
	return s.Values
}

// openAPI returns the schema as a CustomResourceDefinition has it.
func (s *Schema) openAPI() Object {
	out := Object{"type": s.Type}
	maps.Copy(out, s.rules)
	if s.Default != nil {
		out["default"] = s.Default
	}
	fields := Object{}
	for name, field := range s.Properties {
		fields[name] = field.openAPI()
	}
	switch {
	case s.open():
		out["x-kubernetes-preserve-unknown-fields"] = true
	case s.Type == "array":
		out["items"] = s.Values.openAPI()
	case s.Values != nil:
		out["additionalProperties"] = s.Values.openAPI()
	case len(fields) > 0:
		out["properties"] = fields
	}
	return out
}

// setDefaults fills in the absent fields of a value, as the API server does.
func (s *Schema) setDefaults(v any) {
	if s == nil {
		return
	}
	switch v := v.(type) {
	case Object:
		for name, field := range s.Properties {
			if v[name] == nil {
				delete(v, name)
				if field.Default != nil {
					v[name] = runtime.DeepCopyJSONValue(field.Default)
				}
			}
		}
		for name, field := range v {
			s.at(name).setDefaults(field)
		}
	case []any:
		for _, item := range v {
			s.Values.setDefaults(item)
		}
	}
}

// typed returns a value as expressions see it: JSON cannot tell 1 from 1.0, nor times and bytes from strings.
// Source: cel/unstructured/valunstructured.go:UnstructuredToVal.
func (s *Schema) typed(v any) any {
	if s.open() {
		return v
	}
	switch v := v.(type) {
	case Object:
		out := make(Object, len(v))
		for name, field := range v {
			out[name] = s.at(name).typed(field)
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i := range v {
			out[i] = s.Values.typed(v[i])
		}
		return out
	case int64:
		if s.Type == "number" {
			return float64(v)
		}
	case string:
		return s.formatted(v)
	}
	return v
}

func (s *Schema) formatted(text string) any {
	switch s.format {
	case "date-time":
		if at, err := time.Parse(time.RFC3339, text); err == nil {
			return at
		}
	case "byte":
		if data, err := base64.StdEncoding.DecodeString(text); err == nil {
			return data
		}
	}
	return text
}

// schemaOfKind returns the schema of a simulated kind, from its Go type. It is nil for other kinds.
func schemaOfKind(apiVersion, name string) *Schema {
	kind, known := kinds.For(apiVersion, name)
	if !known || !kind.Registered() {
		return nil
	}
	return schemaOf(reflect.TypeOf(kind.New()))
}

func metadataSchema() *Schema { return schemaOf(reflect.TypeFor[metav1.ObjectMeta]()) }

// reflected has the schemas of structs, by type.
var reflected sync.Map

func schemaOf(t reflect.Type) *Schema {
	switch {
	case t.Kind() == reflect.Pointer:
		return schemaOf(t.Elem())
	case t == reflect.TypeFor[metav1.Time]():
		return &Schema{Type: "string", format: "date-time"}
	case t == reflect.TypeFor[[]byte]():
		return &Schema{Type: "string", format: "byte"}
	case reflect.PointerTo(t).Implements(reflect.TypeFor[json.Unmarshaler]()):
		return nil // quantities and ports are numbers or strings
	}
	switch t.Kind() {
	case reflect.Struct:
		s, known := reflected.Load(t)
		if !known {
			s, _ = reflected.LoadOrStore(t, &Schema{Type: "object", name: t.Name(), Properties: fieldsOf(t)})
		}
		return s.(*Schema)
	case reflect.Map:
		return &Schema{Type: "object", Values: schemaOf(t.Elem())}
	case reflect.Slice:
		return &Schema{Type: "array", Values: schemaOf(t.Elem())}
	case reflect.String:
		return &Schema{Type: "string"}
	case reflect.Bool:
		return &Schema{Type: "boolean"}
	case reflect.Int, reflect.Int32, reflect.Int64:
		return &Schema{Type: "integer"}
	}
	return nil
}

func fieldsOf(t reflect.Type) map[string]*Schema {
	fields := map[string]*Schema{}
	for i := range t.NumField() {
		f := t.Field(i)
		switch name, _, _ := strings.Cut(f.Tag.Get("json"), ","); {
		case name == "" && f.Type.Kind() == reflect.Struct:
			maps.Copy(fields, fieldsOf(f.Type))
		case name != "" && name != "-":
			fields[name] = schemaOf(f.Type)
		}
	}
	return fields
}
