// Package jsonout writes the JSON that other programs read. It is encoding/json, except that an empty list is always [] and never null, so
// that a reader can loop over every list. The trace and the objects of Kubernetes have their own forms, and do not come through here.
package jsonout

import (
	"encoding"
	"encoding/json"
	"io"
	"reflect"
	"strings"
)

// Marshal returns v as JSON.
func Marshal(v any) ([]byte, error) { return json.Marshal(filled(v)) }

// Line writes v as one line.
func Line(w io.Writer, v any) error { return json.NewEncoder(w).Encode(filled(v)) }

// Document writes v for people too: indented, and with <, > and & as they are.
func Document(w io.Writer, v any) error { return Readable(w, v, "  ") }

// Readable is Document with any indentation. Without one it writes one line.
func Readable(w io.Writer, v any, indent string) error {
	out := json.NewEncoder(w)
	out.SetEscapeHTML(false)
	out.SetIndent("", indent)
	return out.Encode(filled(v))
}

// filled returns a copy of v in which no list is nil.
func filled(v any) any {
	fill(reflect.ValueOf(&v).Elem())
	return v
}

// writesItself reports whether encoding/json leaves a type to its own method. To that method, nil may have a meaning.
func writesItself(t reflect.Type) bool {
	p := reflect.PointerTo(t)
	return p.Implements(reflect.TypeFor[json.Marshaler]()) || p.Implements(reflect.TypeFor[encoding.TextMarshaler]())
}

// fill replaces the nil lists in v. It first copies whatever v points to, since others may be reading that.
func fill(v reflect.Value) {
	t := v.Type()
	if writesItself(t) {
		return
	}
	switch t.Kind() {
	case reflect.Interface:
		if !v.IsNil() {
			v.Set(copyOf(v.Elem()))
		}
	case reflect.Pointer:
		if !v.IsNil() {
			v.Set(copyOf(v.Elem()).Addr())
		}
	case reflect.Struct:
		for i := range t.NumField() {
			fillField(t.Field(i), v.Field(i))
		}
	case reflect.Slice:
		if t.Elem().Kind() == reflect.Uint8 { // bytes are written as a string
			return
		}
		v.Set(reflect.AppendSlice(reflect.MakeSlice(t, 0, v.Len()), v))
		fallthrough
	case reflect.Array:
		for i := range v.Len() {
			fill(v.Index(i))
		}
	case reflect.Map:
		if v.Len() > 0 {
			own := reflect.MakeMapWithSize(t, v.Len())
			for key, value := range v.Seq2() {
				own.SetMapIndex(key, copyOf(value))
			}
			v.Set(own)
		}
	}
}

// copyOf returns a filled copy.
func copyOf(v reflect.Value) reflect.Value {
	own := reflect.New(v.Type()).Elem()
	own.Set(v)
	fill(own)
	return own
}

// fillField fills a field if it is written.
func fillField(f reflect.StructField, v reflect.Value) {
	tag := f.Tag.Get("json")
	switch {
	case tag == "-", strings.Contains(tag, ",omitzero") && v.IsZero():
	case f.IsExported():
		fill(v)
	case f.Anonymous: // its fields are written although its type is not exported, which reflect would not let us replace
		fill(reflect.NewAt(f.Type, v.Addr().UnsafePointer()).Elem())
	}
}
