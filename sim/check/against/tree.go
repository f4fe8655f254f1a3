package against

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"unicode/utf8"

	"statefulsim/controller/lazy"
)

// step leads from a value of a manifest to a part of it: to a key of a mapping, or to an entry of a list.
type step struct {
	key   string // of a mapping
	name  string // of an entry, if the entries have names
	index int    // of an entry; of one with a name, where it stood before
	entry bool
}

// among returns the number of the entry, or -1.
func (s step) among(list []any) int {
	switch {
	case s.name != "":
		return slices.IndexFunc(list, func(entry any) bool { return nameOf(entry) == s.name })
	case s.index < len(list):
		return s.index
	}
	return -1
}

// nameOf returns the name of an entry of a list, or "".
func nameOf(entry any) string {
	for _, path := range [][]step{{{key: "name"}}, {{key: "metadata"}, {key: "name"}}} {
		if name, is := valueAt(entry, path).(string); is {
			return name
		}
	}
	return ""
}

// valueAt returns the value at the end of a path, or nil.
func valueAt(tree any, path []step) any {
	for _, s := range path {
		fields, _ := tree.(map[string]any)
		list, _ := tree.([]any)
		tree = fields[s.key]
		if at := s.among(list); s.entry && at >= 0 {
			tree = list[at]
		}
	}
	return tree
}

// with returns a tree that has another value at the end of a path, or none there if value is nil. The given tree stays as it is.
func with(tree any, path []step, value any) any {
	if len(path) == 0 {
		return value
	}
	s := path[0]
	part := with(valueAt(tree, path[:1]), path[1:], value)
	if !s.entry {
		fields, _ := tree.(map[string]any)
		changed := map[string]any{}
		maps.Copy(changed, fields)
		if changed[s.key] = part; part == nil {
			delete(changed, s.key)
		}
		return changed
	}
	list, _ := tree.([]any)
	list, at := slices.Clone(list), s.among(list)
	switch {
	case at < 0 && part != nil:
		return slices.Insert(list, min(s.index, len(list)), part)
	case at >= 0 && part == nil:
		return slices.Delete(list, at, at+1)
	case at >= 0:
		list[at] = part
	}
	return list
}

// written returns a path in a tree as messages of the API server write it, as far as the tree has the entries.
func written(tree any, path []step) (text string) {
	for i, s := range path {
		list, _ := valueAt(tree, path[:i]).([]any)
		switch {
		case s.entry && s.among(list) < 0:
			return text
		case s.entry:
			text += fmt.Sprintf("[%d]", s.among(list))
		case !plainKey.MatchString(s.key):
			text += "[" + s.key + "]"
		case i > 0:
			text += "." + s.key
		default:
			text = s.key
		}
	}
	return text
}

var plainKey = lazy.Regexp(`^[\w-]+$`)

// notASCII matches characters that JSON allows unescaped, and YAML only in part.
var notASCII = lazy.Regexp(`[\x7f-\x{ffff}]`)

// encode returns a value as JSON that is YAML, too. Equal values give equal bytes.
func encode(value any) []byte {
	data, err := json.Marshal(value)
	if err != nil {
		panic(err) // it was read from JSON
	}
	return notASCII.ReplaceAllFunc(data, func(char []byte) []byte {
		r, _ := utf8.DecodeRune(char)
		return fmt.Appendf(nil, `\u%04x`, r)
	})
}

// decode reads a value into a type of the API, and tells whether it fits.
func decode(value, into any) bool { return json.Unmarshal(encode(value), into) == nil }
