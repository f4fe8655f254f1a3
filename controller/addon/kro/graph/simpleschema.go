package graph

import (
	"maps"
	"slices"
	"strings"

	"statefulsim/controller/words"
)

// simple reads SimpleSchema, in which a field is a mapping of fields, or "type | marker=value …".
// Source: simpleschema/transform.go, parse.go. That package is not used, since its module requires client-go and controller-runtime.
type simple struct {
	*compiler
	own     Object           // the definition's own types
	read    map[string]field // those that have been read
	reading []string         // those that are being read, to find a type that contains itself
}

// field is a schema, and whether its parent requires it.
type field struct {
	*Schema
	required bool
}

var basicTypes = map[string]string{"string": "string", "integer": "integer", "boolean": "boolean", "float": "number", "object": "object"}

// deepestType is how many lists and maps a type may nest.
const deepestType = 16

func (c *compiler) simpleSchema(spec, own Object) *Schema {
	s := &simple{compiler: c, own: own, read: map[string]field{}}
	for _, name := range keys(own) {
		s.named(name, "spec.schema.types")
	}
	return s.object(spec, "spec.schema.spec")
}

// object reads fields. Defaults apply only within a parent that exists, so the parent gets the default {}, unless that lacks a required field.
func (s *simple) object(fields Object, path string) *Schema {
	o := &Schema{Type: "object", name: strings.TrimPrefix(path, "spec."), Properties: map[string]*Schema{}}
	var required []any
	for _, name := range keys(fields) {
		f := s.field(fields[name], child(path, name))
		if o.Properties[name] = f.Schema; f.required {
			required = append(required, name)
		}
		if f.Default != nil {
			o.Default = Object{}
		}
	}
	if required != nil {
		o.Default, o.rules = nil, Object{"required": required}
	}
	return o
}

func (s *simple) field(v any, path string) field {
	switch v := v.(type) {
	case Object:
		return field{Schema: s.object(v, path)}
	case string:
		name, markers, has := strings.Cut(v, "|")
		f := s.typ(name, path, 0)
		if has {
			s.mark(&f, markers, path)
		}
		return f
	}
	s.wrong(path, "a field must be a type or a mapping of fields", `for example: integer | default=1, or "[]string" in quotes`)
	return field{Schema: &Schema{}}
}

// typ reads a type without markers. The result may be changed.
func (s *simple) typ(name, path string, depth int) field {
	name = strings.TrimSpace(name)
	switch {
	case depth > deepestType:
		s.wrong(path, "the type nests too many lists and maps", "")
	case basicTypes[name] != "":
		return field{Schema: &Schema{Type: basicTypes[name]}}
	case strings.HasPrefix(name, "[]"):
		return field{Schema: &Schema{Type: "array", Values: s.typ(name[2:], path, depth+1).Schema}}
	case strings.HasPrefix(name, "map[string]"):
		return field{Schema: &Schema{Type: "object", Values: s.typ(name[len("map[string]"):], path, depth+1).Schema}}
	case strings.HasPrefix(name, "map["):
		s.wrong(path, "the keys of a map must be strings", "map[string]…")
	default:
		return s.named(name, path)
	}
	return field{Schema: &Schema{}}
}

// named returns a copy of one of the definition's own types.
func (s *simple) named(name, path string) field {
	written, known := s.own[name]
	switch {
	case !known:
		s.wrong(path, "unknown type "+words.Quoted(name), words.DidYouMean(name, append(keys(basicTypes), keys(s.own)...)))
		return field{Schema: &Schema{}}
	case slices.Contains(s.reading, name):
		s.wrong(path, "the type "+words.Quoted(name)+" contains itself", "use object for the inner one")
		return field{Schema: &Schema{}}
	}
	f, read := s.read[name]
	if !read {
		s.reading = append(s.reading, name)
		f = s.field(written, child("spec.schema.types", name))
		s.reading, s.read[name] = s.reading[:len(s.reading)-1], f
	}
	copied := *f.Schema
	copied.rules = maps.Clone(f.rules)
	return field{&copied, f.required}
}
