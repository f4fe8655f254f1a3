package graph

import (
	"maps"

	"github.com/google/cel-go/common/types"

	"statefulsim/controller/words"
)

// typeNames gives CEL's checker the fields of the objects that one definition refers to.
type typeNames struct {
	types.Provider
	objects map[string]*Schema
}

var scalarTypes = map[string]*types.Type{
	"string": types.StringType, "integer": types.IntType, "number": types.DoubleType, "boolean": types.BoolType,
	"date-time": types.TimestampType, "byte": types.BytesType,
}

// typeWords names the types of OpenAPI in messages.
var typeWords = map[string]string{
	"string": "a string", "integer": "a whole number", "number": "a number", "boolean": "true or false", "array": "a list", "object": "a mapping",
}

// of returns the CEL type of a schema.
func (n *typeNames) of(s *Schema) *types.Type {
	switch {
	case s.open():
		return types.DynType
	case s.format != "":
		return scalarTypes[s.format]
	case s.Type == "array":
		return types.NewListType(n.of(s.Values))
	case s.Values != nil:
		return types.NewMapType(types.StringType, n.of(s.Values))
	case s.Type != "object":
		return scalarTypes[s.Type]
	}
	name := "<" + s.name + ">" // no expression can be mistaken for this
	for n.objects[name] != nil && !maps.Equal(n.objects[name].Properties, s.Properties) {
		name += "'" // API groups share the names of types
	}
	n.objects[name] = s
	return types.NewObjectType(name)
}

// nearestField suggests a field in place of one that does not exist.
func (n *typeNames) nearestField(name string) string {
	var fields []string
	for _, object := range keys(n.objects) {
		fields = append(fields, keys(n.objects[object].Properties)...)
	}
	if best := words.Nearest(name, fields); best != "" && best != name {
		return "did you mean " + words.Quoted(best) + "?"
	}
	return "a field of the instance has to be declared in spec.schema.spec"
}

func (n *typeNames) FindStructType(name string) (*types.Type, bool) {
	if n.objects[name] != nil {
		return types.NewTypeTypeWithParam(types.NewObjectType(name)), true
	}
	return n.Provider.FindStructType(name)
}

func (n *typeNames) FindStructFieldType(name, field string) (*types.FieldType, bool) {
	s := n.objects[name]
	if s == nil {
		return n.Provider.FindStructFieldType(name, field)
	}
	of, has := s.Properties[field]
	return &types.FieldType{Type: n.of(of)}, has
}

// fits reports whether the result of an expression can be the value of a field.
// Source: cel/compatibility.go:AreTypesStructurallyCompatible.
func (n *typeNames) fits(t *types.Type, s *Schema) bool {
	switch {
	case s == nil || t.Kind() == types.DynKind || t.Kind() == types.TypeParamKind:
		return true
	case t.TypeName() == "optional_type":
		return n.fits(t.Parameters()[0], s)
	case t.Kind() == types.ListKind:
		return s.Type == "array" && n.fits(t.Parameters()[0], s.Values)
	case t.Kind() == types.MapKind:
		return s.Type == "object" && n.fits(t.Parameters()[1], s.Values)
	case t.Kind() == types.StructKind:
		return s.Type == "object" && n.fieldsFit(n.objects[t.TypeName()], s)
	case t.Kind() == types.StringKind:
		return s.Type == "string"
	}
	return t.Kind() == n.of(s).Kind()
}

func (n *typeNames) fieldsFit(from, to *Schema) bool {
	if from == nil || from == to {
		return true
	}
	for _, name := range keys(from.Properties) {
		if _, has := to.Properties[name]; to.Properties != nil && !has || !n.fits(n.of(from.Properties[name]), to.at(name)) {
			return false
		}
	}
	return true
}

// holds reports whether a value of JSON has the schema's type. It does not look into the value.
func (s *Schema) holds(v any) bool {
	if s == nil || s.Type == "" {
		return true
	}
	switch v.(type) {
	case string:
		return s.Type == "string"
	case bool:
		return s.Type == "boolean"
	case int64:
		return s.Type == "integer" || s.Type == "number"
	case float64:
		return s.Type == "number"
	case []any:
		return s.Type == "array"
	case Object:
		return s.Type == "object"
	}
	return true
}
