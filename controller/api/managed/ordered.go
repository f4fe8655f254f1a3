package managed

import (
	"fmt"
	"maps"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/typed"
	"sigs.k8s.io/structured-merge-diff/v6/value"
)

// fromDocument checks a document against the type. The library stops at the first unknown field that it meets in a map, so a document that
// fails is checked again with its keys sorted: the error becomes part of the trace.
func (w Write) fromDocument(content map[string]any, options ...typed.ValidationOptions) (*typed.TypedValue, error) {
	if v, err := w.Type.FromUnstructured(content, options...); err == nil {
		return v, nil
	}
	return typed.AsTyped(ordered{value.NewValueInterface(content)}, w.Type.Schema, w.Type.TypeRef, options...)
}

type (
	ordered     struct{ value.Value }
	orderedList struct{ value.List }
	orderedMap  struct{ value.Map }
)

// Format prints the value itself. An error would otherwise show its address, which differs in a replay.
func (v ordered) Format(f fmt.State, verb rune) { fmt.Fprintf(f, fmt.FormatString(f, verb), v.Value) }

func (v ordered) AsListUsing(value.Allocator) value.List { return orderedList{v.AsList()} }
func (v ordered) AsMapUsing(value.Allocator) value.Map   { return orderedMap{v.AsMap()} }

func (l orderedList) AtUsing(_ value.Allocator, i int) value.Value { return ordered{l.At(i)} }

func (m orderedMap) IterateUsing(_ value.Allocator, yield func(string, value.Value) bool) bool {
	keys := maps.Keys(maps.Collect(func(add func(string, value.Value) bool) { m.Iterate(add) }))
	for _, key := range slices.Sorted(keys) {
		if v, _ := m.Get(key); !yield(key, ordered{v}) {
			return false
		}
	}
	return true
}
