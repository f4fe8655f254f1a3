package objects

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/source"
)

// NoteOrigin tells a sandbox which manifests it was made of, and which table has replaced their secrets.
func NoteOrigin(s *lang.Scenario, files *Given, secrets *redact.Table) {
	given := slices.DeleteFunc(slices.Clone(files.Objects()), isLeftOut)
	s.Secrets, s.Adapted = secrets, &lang.Adapted{Namespace: files.Files[0].Namespace}
	var read []*source.Node
	for _, m := range slices.Concat(s.Objects, s.Others) {
		if m.Source() != nil && m.MadeFor == nil {
			s.Adapted.After, read = append(s.Adapted.After, m), append(read, m.Source())
		}
	}
	secrets.Learn(read) // --set may have taken further stand-ins
	s.Adapted.Before = secrets.Objects(given)
}

// WithWholeDefinitions replaces the CustomResourceDefinitions among objects by those of the files, in full: for sim
// check, only their outlines are read.
func WithWholeDefinitions(objects []lang.Manifest, files *Given) (all []lang.Manifest) {
	for _, n := range files.Objects() {
		if source.Outlined(n) != "" {
			n = new(Reader).whole(n)
		}
		if o := (&kinds.Other{}); isDefinition(n) && json.Unmarshal(n.AppendJSON(nil), o) == nil {
			all = append(all, lang.NewManifest(o, n))
		}
	}
	for _, m := range objects {
		if kinds.Of(m.Object) != kinds.Definitions {
			all = append(all, m)
		}
	}
	return all
}

// adapted changes objects as the sandbox has changed their first versions, so that only the user's edits differ.
func (r *Reader) adapted(objects []*source.Node) []*source.Node {
	if r.Adapted == nil {
		return objects
	}
	home := func(n *source.Node) string { return cmp.Or(n.TextAt("metadata", "namespace"), "default") }
	all := slices.Clone(objects)
	for i, n := range objects {
		isNamesake := func(other *source.Node) bool {
			return other.TextAt("kind") == n.TextAt("kind") && other.TextAt("metadata", "name") == n.TextAt("metadata", "name")
		}
		before := slices.IndexFunc(r.Adapted.Before, func(o *source.Node) bool { return isNamesake(o) && home(o) == home(n) })
		after := slices.IndexFunc(r.Adapted.After, func(m lang.Manifest) bool {
			return isNamesake(m.Source()) && cmp.Or(m.Object.GetNamespace(), home(n)) == home(n)
		})
		if before >= 0 && after >= 0 && !isDefinition(n) { // an outline would hide the edits
			all[i] = rebased(r.Adapted.Before[before], r.Adapted.After[after].Source(), n)
		}
	}
	return all
}

// rebased returns edited with the changes that lead from before to after. An edit wins over such a change.
// nil stands for a value that is absent.
func rebased(before, after, edited *source.Node) *source.Node {
	alike := before != nil && after != nil && edited != nil && before.Kind == after.Kind && after.Kind == edited.Kind
	switch {
	case haveSameJSON(before, after):
		return edited
	case alike && edited.Kind == source.Mapping:
		return rebasedFields(before, after, edited)
	case haveSameJSON(before, edited):
		return after
	case alike && edited.Kind == source.Sequence:
		return rebasedItems(before, after, edited)
	}
	return edited
}

func haveSameJSON(a, b *source.Node) bool {
	return a == b || a != nil && b != nil && bytes.Equal(a.AppendJSON(nil), b.AppendJSON(nil))
}

func rebasedFields(before, after, edited *source.Node) *source.Node {
	result := *edited
	result.Keys, result.Values = nil, nil
	for i, key := range slices.Concat(edited.Keys, after.Keys) {
		if repeated := i >= len(edited.Keys) && edited.Get(key.Name) != nil; repeated {
			continue
		}
		if value := rebased(before.Get(key.Name), after.Get(key.Name), edited.Get(key.Name)); value != nil {
			result.Keys, result.Values = append(result.Keys, key), append(result.Values, value)
		}
	}
	return &result
}

// rebasedItems matches the items of lists by name. If they have none, the edited list stays as it is.
func rebasedItems(before, after, edited *source.Node) *source.Node {
	var named [3]source.Node
	for i, list := range []*source.Node{before, after, edited} {
		for _, item := range list.Values {
			name := cmp.Or(item.TextAt("mountPath"), item.TextAt("name"), item.TextAt("metadata", "name"))
			key := source.Key{Name: name}
			if name == "" || slices.Contains(named[i].Keys, key) {
				return edited
			}
			named[i].Keys, named[i].Values = append(named[i].Keys, key), append(named[i].Values, item)
		}
	}
	result := *edited
	result.Values = rebasedFields(&named[0], &named[1], &named[2]).Values
	return &result
}
