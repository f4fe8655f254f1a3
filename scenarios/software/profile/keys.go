package profile

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"statefulsim/controller/words"
)

// unknownKey finds a key for which a type has no field, and suggests another.
func unknownKey(n *yaml.Node, into reflect.Type) (err error) {
	switch kind := into.Kind(); {
	case kind == reflect.Pointer:
		return unknownKey(n, into.Elem())
	case n.Kind == yaml.DocumentNode:
		return unknownKey(n.Content[0], into)
	case n.Kind == yaml.SequenceNode && kind == reflect.Slice, n.Kind == yaml.MappingNode && kind == reflect.Map:
		for _, item := range n.Content {
			err = cmp.Or(err, unknownKey(item, into.Elem()))
		}
	case n.Kind == yaml.MappingNode && kind == reflect.Struct:
		fields := map[string]reflect.Type{}
		for _, field := range reflect.VisibleFields(into) {
			if key, _, _ := strings.Cut(field.Tag.Get("yaml"), ","); key != "" && key != "-" {
				fields[key] = field.Type
			}
		}
		for pair := range slices.Chunk(n.Content, 2) {
			if key := pair[0]; fields[key.Value] != nil {
				err = cmp.Or(err, unknownKey(pair[1], fields[key.Value]))
			} else if key.Tag != "!!merge" {
				meant := words.DidYouMean(key.Value, slices.Sorted(maps.Keys(fields)))
				return fmt.Errorf("line %d: there is no key %s: %s", key.Line, words.Quoted(key.Value), meant)
			}
		}
	}
	return err
}
