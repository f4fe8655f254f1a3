package against

import (
	"bytes"
	"cmp"
	"maps"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
)

// edit is one difference between the versions: in a field, or a whole object that only one of them has.
type edit struct {
	before, after *object // nil if the version does not have it
	path          []step
	was, is       any // nil if the version has no such field
}

func (e *edit) object() *object { return cmp.Or(e.after, e.before) }

// in tells whether the path goes through one of some keys.
func (e *edit) in(keys ...string) bool {
	return slices.ContainsFunc(e.path, func(s step) bool { return slices.Contains(keys, s.key) })
}

// below tells whether the path begins with some keys.
func (e *edit) below(keys ...string) bool {
	return len(e.path) >= len(keys) && slices.EqualFunc(e.path[:len(keys)], keys, func(s step, key string) bool { return s.key == key })
}

// undone returns the object as it is without this edit.
func (e *edit) undone() any { return with(e.after.tree, e.path, e.was) }

// edits returns all differences that the API server can see, in the order of the new manifests.
func edits(before, after *version) (all []*edit) {
	for _, is := range after.objects {
		was := before.find(is)
		if is.MadeFor != nil {
			continue
		}
		if was == nil || was.MadeFor != nil {
			all = append(all, &edit{after: is, is: is.tree})
			continue
		}
		differ(was.tree, is.tree, nil, func(path []step, old, now any) {
			if e := (&edit{was, is, slices.Clone(path), old, now}); !e.respelt() {
				all = append(all, e)
			}
		})
	}
	for _, was := range before.objects {
		if is := after.find(was); was.MadeFor == nil && (is == nil || is.MadeFor != nil) {
			all = append(all, &edit{before: was, was: was.tree})
		}
	}
	return all
}

// respelt tells whether an edit says the same in other words: 0.5 for 500m, or a default that is written out.
func (e *edit) respelt() bool {
	is := e.after.stored(e.after.tree)
	return is != nil && equality.Semantic.DeepEqual(is, e.after.stored(e.undone()))
}

// differ reports the smallest parts in which two values differ.
func differ(was, is any, path []step, found func(path []step, was, is any)) {
	if reflect.DeepEqual(was, is) {
		return
	}
	oldFields, wasMapping := was.(map[string]any)
	newFields, isMapping := is.(map[string]any)
	oldList, wasList := was.([]any)
	newList, isList := is.([]any)
	switch {
	case wasMapping && isMapping:
		keys := slices.AppendSeq(slices.Collect(maps.Keys(oldFields)), maps.Keys(newFields))
		slices.Sort(keys)
		for _, key := range slices.Compact(keys) {
			differ(oldFields[key], newFields[key], append(path, step{key: key}), found)
		}
	case wasList && isList:
		steps, comparable := entries(oldList, newList, path[len(path)-1].key)
		if !comparable {
			found(path, was, is)
		}
		for _, s := range steps {
			differ(valueAt(was, []step{s}), valueAt(is, []step{s}), append(path, s), found)
		}
	default:
		found(path, was, is)
	}
}

// entries returns the steps to the entries of two lists that stand for each other. The lists are not comparable if they differ as a whole.
func entries(was, is []any, key string) (steps []step, comparable bool) {
	ordered := slices.Contains([]string{"command", "args", "containers", "initContainers", "volumeClaimTemplates", "envFrom"}, key) ||
		key == "env" && bytes.Contains(encode([]any{was, is}), []byte("$(")) // a variable sees only those before it
	oldNames, newNames := namesOf(was), namesOf(is)
	switch {
	case len(oldNames) == len(was) && len(newNames) == len(is):
		return namedEntries(oldNames, newNames, ordered)
	case !ordered && slices.Equal(sorted(was), sorted(is)):
		return nil, true
	case len(was) != len(is):
		return nil, false
	}
	for i := range is {
		steps = append(steps, step{entry: true, index: i})
	}
	return steps, true
}

func namedEntries(was, is []string, ordered bool) (steps []step, comparable bool) {
	within := func(names, others []string) []string {
		return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !slices.Contains(others, name) })
	}
	if ordered && !slices.Equal(within(was, is), within(is, was)) {
		return nil, false
	}
	for i, name := range slices.Concat(was, is) {
		if i < len(was) || !slices.Contains(was, name) {
			steps = append(steps, step{entry: true, name: name, index: i})
		}
	}
	return steps, true
}

// namesOf returns the different names that the entries of a list have.
func namesOf(list []any) (names []string) {
	for _, entry := range list {
		if name := nameOf(entry); name != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func sorted(list []any) (texts []string) {
	for _, entry := range list {
		texts = append(texts, string(encode(entry)))
	}
	slices.Sort(texts)
	return texts
}
