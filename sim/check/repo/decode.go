package repo

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unicode"
)

// The structs that decode fills are the only record of what sim knows about a kind. A field is read unless it has one
// of these types, and a key that has no field is not understood.
type (
	// irrelevant marks a field that does not change what is rendered.
	irrelevant struct{}
	// unsupported marks a field that changes nothing while it is empty or false. Any other value is not understood.
	unsupported struct{}
	// original receives the whole mapping that its struct was decoded from.
	original tree
)

// resource is an object of Flux or Argo CD.
type resource[Spec any] struct {
	APIVersion, Kind, Metadata, Status irrelevant
	Sops                               unsupported
	Spec                               Spec
}

// fieldPath leads to a value in a document. Its steps are keys, or indexes such as "[0]".
type fieldPath []string

func (p fieldPath) with(steps ...string) fieldPath { return slices.Concat(p, steps) }

func (p fieldPath) String() string { return strings.ReplaceAll(strings.Join(p, "."), ".[", "[") }

// within reports whether a path is another, or leads to a value inside it.
func (p fieldPath) within(outer fieldPath) bool {
	return len(p) >= len(outer) && slices.Equal(p[:len(outer)], outer)
}

// unreadField is a field that is set, but not understood.
type unreadField struct {
	path  fieldPath
	valid bool // it is declared as unsupported, so its spelling is right
}

// decode reads a value into a pointer, and returns the fields that are set but not understood. Like encoding/json, it
// leaves alone what the value does not mention, and goes on after an error.
func decode(value, into any) (unknown []unreadField, err error) {
	var d decoder
	d.value(value, reflect.ValueOf(into).Elem(), nil)
	return d.unknown, d.err
}

type decoder struct {
	unknown []unreadField
	err     error
}

func (d *decoder) value(value any, into reflect.Value, at fieldPath) {
	fields, isMapping := value.(tree)
	items, isList := value.([]any)
	switch kind := into.Kind(); {
	case value == nil || into.Type() == reflect.TypeFor[irrelevant]():
	case into.Type() == reflect.TypeFor[unsupported]():
		if !isZero(value) {
			d.unknown = append(d.unknown, unreadField{path: at, valid: true})
		}
	case reflect.TypeOf(value).AssignableTo(into.Type()):
		into.Set(reflect.ValueOf(value))
	case kind == reflect.Pointer:
		into.Set(reflect.New(into.Type().Elem()))
		d.value(value, into.Elem(), at)
	case kind == reflect.String && !isMapping && !isList: // a version may look like a number
		into.SetString(scalar(value))
	case kind == reflect.Slice && isList:
		into.Set(reflect.MakeSlice(into.Type(), len(items), len(items)))
		for i, item := range items {
			d.value(item, into.Index(i), at.with(entryStep(i)))
		}
	case kind == reflect.Struct && isMapping:
		d.mapping(fields, into, at)
	default:
		d.err = cmp.Or(d.err, fmt.Errorf("%s cannot be a %s", cmp.Or(at.String(), "the document"), typeName(value)))
	}
}

func (d *decoder) mapping(fields tree, into reflect.Value, at fieldPath) {
	declared := map[string]reflect.StructField{}
	for _, f := range reflect.VisibleFields(into.Type()) {
		if f.Type == reflect.TypeFor[original]() {
			into.FieldByIndex(f.Index).Set(reflect.ValueOf(fields))
		} else if f.IsExported() {
			declared[strings.ToLower(f.Name)] = f
		}
	}
	for _, key := range sortedKeys(fields) {
		f, found := declared[strings.ToLower(key)]
		if found {
			d.value(fields[key], into.FieldByIndex(f.Index), at.with(key))
		}
		// helm and kustomize ignore the case of a key, but the API server does not.
		if fields[key] != nil && (!found || key != keyOf(f.Name)) {
			d.unknown = append(d.unknown, unreadField{path: at.with(key)})
		}
	}
}

// keyOf spells the name of a Go field as Kubernetes does: repoURL for RepoURL, and apiVersions for APIVersions.
func keyOf(name string) string {
	firstLower := strings.IndexFunc(name, unicode.IsLower)
	if firstLower < 0 {
		return strings.ToLower(name)
	}
	firstWord := max(1, firstLower-1)
	return strings.ToLower(name[:firstWord]) + name[firstWord:]
}

func typeName(value any) string {
	switch value.(type) {
	case tree:
		return "mapping"
	case []any:
		return "list"
	case string:
		return "string"
	case bool:
		return "boolean"
	}
	return "number"
}

// isZero reports whether a value is empty or false, or a mapping of only such values.
func isZero(value any) bool {
	fields, isMapping := value.(tree)
	for _, inner := range fields {
		if !isZero(inner) {
			return false
		}
	}
	return isMapping || isEmpty(value) || value == false
}
