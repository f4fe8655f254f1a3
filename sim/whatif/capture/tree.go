package capture

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
)

// tree is an object or a part of one, as JSON has it. Editing trees treats a template alike in a set, in a revision and in a custom resource.
type tree = map[string]any

// convert copies a value into one of another type. Edits replace strings by strings, and remove fields, so what was an object stays one.
func convert(from, to any) {
	decoder := json.NewDecoder(bytes.NewReader(marshalled(from)))
	decoder.UseNumber()
	_ = decoder.Decode(to) // the pod template of a custom resource may not fit; the rest of it is decoded
}

func marshalled(value any) []byte {
	data, err := json.Marshal(value)
	if err != nil {
		panic(err) // it was read from JSON
	}
	return data
}

// at returns the tree at a path, or nil.
func at(value any, path ...string) tree {
	t, _ := value.(tree)
	if len(path) == 0 || t == nil {
		return t
	}
	return at(t[path[0]], path[1:]...)
}

func items(value any) []any {
	all, _ := value.([]any)
	return all
}

func text(value any) string {
	s, _ := value.(string)
	return s
}

// keys returns those of a tree in order, so that stand-ins get the same numbers each time.
func keys(t tree) []string { return slices.Sorted(maps.Keys(t)) }
