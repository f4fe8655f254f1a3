package against

import (
	"maps"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/fix/try"
)

// undoing returns the fix that takes some edits back. It replaces whole objects, because a merge would neither remove
// the entries of a list nor restore their order.
func undoing(edits []*edit) (f fix.Fix, err error) {
	var objects []*object
	trees := map[*object]any{}
	for _, e := range edits {
		o := e.object()
		if _, known := trees[o]; !known {
			objects, trees[o] = append(objects, o), o.tree
		}
		if e.before != nil && e.after != nil {
			trees[o] = directed(with(trees[o], e.path, e.was), "replace")
		} else if e.before == nil {
			trees[o] = directed(o.tree, "delete")
		}
	}
	for _, o := range objects {
		patch, err := fix.PatchOf(trees[o].(map[string]any))
		if err != nil {
			return f, err
		}
		f.Edits = append(f.Edits, patch)
	}
	return f, nil
}

// directed returns an object with a directive of a strategic merge patch.
func directed(object any, directive string) map[string]any {
	patch := maps.Clone(object.(map[string]any))
	patch["$patch"] = directive
	return patch
}

// without returns the objects that the API server has accepted, with some edits undone.
func (v *version) without(undone []*edit) (*scenarios.Given, error) {
	f, err := undoing(undone)
	if err != nil {
		return nil, err
	}
	trees := []any{}
	for _, o := range v.objects {
		if o.MadeFor == nil {
			trees = append(trees, o.tree)
		}
	}
	file := fileOf("trial", trees)
	return try.Files(new(scenarios.Given).With(file), f, file.Name)
}
