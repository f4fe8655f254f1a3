package repo

import (
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
)

// written returns an attempt to merge a change into the mapping at a home. All other lines of the file stay as they are.
func (in *rendering) written(h home, change tree) attempt {
	a := attempt{}
	a.File, a.YAML = in.shown(h.file), encode(nested(h.path, change))
	if h.inText || slices.ContainsFunc(h.path, func(step string) bool { return step[0] == '[' }) {
		a.YAML = "# in " + fieldPath(h.path).String() + ":\n" + encode(change)
	}
	data, err := in.file(h.file).merging(a.File, h, change)
	a.files, a.err = map[string][]byte{h.file: data}, err
	return a
}

// at returns the document of a home, or nil.
func (f *file) at(h home) *source.Node {
	for _, exactly := range []bool{true, false} {
		if n := f.document(h.kind, h.name, exactly); n != nil {
			return n
		}
	}
	if h.kind != "" || len(f.documents) == 0 {
		return nil
	}
	return f.documents[len(f.documents)-1]
}

func (f *file) merging(name string, h home, change tree) ([]byte, error) {
	document := f.at(h)
	switch {
	case document == nil && h.kind != "":
		return nil, errors.New(name + " does not have the " + h.kind + " " + h.name + " as it is applied")
	case document == nil: // the file is empty, or new
		added := encode(change)
		if old := source.ToUTF8(f.data); len(old) > 0 && old[len(old)-1] != '\n' {
			added = "\n" + added
		}
		return source.Edit(f.data, func(text []byte, lineEnd string) []byte {
			return append(slices.Clip(text), strings.ReplaceAll(added, "\n", lineEnd)...)
		}), nil
	case document.Get("sops") != nil:
		return nil, errors.New("sops has signed " + name + ", so only sops can edit it")
	}
	var value any = change
	if h.inText {
		inner, err := parse(name, []byte(textOf(valueAt(treeOf(document), h.path)))).merging(name, home{}, change)
		if err != nil {
			return nil, err
		}
		value = string(inner)
	}
	var root yaml.Node
	_, content, _ := source.ReadText(name, f.data, source.MaxManifestBytes)
	for _, part := range source.SplitManifest(string(content)) {
		if part.Line == document.In.Line && !source.DirectivesOnly(part.Text) {
			if err := source.ParseYAML(part.Text, &root); err != nil {
				return nil, err
			}
		}
	}
	if len(root.Content) == 0 {
		return nil, errors.New(name + " cannot be changed in place")
	}
	n := root.Content[0]
	for _, step := range h.path {
		n = child(n, step)
	}
	mergeInto(n, value)
	return objects.Edited(objects.GivenFile{Name: name, Data: f.data}, document, encode(&root))
}

// child returns the node at a step, and adds it if it is missing.
func child(n *yaml.Node, step string) *yaml.Node {
	if i, err := strconv.Atoi(strings.Trim(step, "[]")); err == nil && n.Kind == yaml.SequenceNode && i < len(n.Content) {
		return n.Content[i]
	}
	if n.Kind == yaml.AliasNode && n.Alias.Kind == yaml.MappingNode {
		n = n.Alias // objects.Edited refuses that, and says why
	}
	if n.Kind != yaml.MappingNode || len(n.Content) == 0 {
		*n = yaml.Node{Kind: yaml.MappingNode, Anchor: n.Anchor}
	}
	for i := 0; i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == step {
			return n.Content[i+1]
		}
	}
	n.Content = append(n.Content, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: step}, &yaml.Node{})
	return n.Content[len(n.Content)-1]
}

func mergeInto(n *yaml.Node, value any) {
	if fields, is := value.(tree); is && len(fields) > 0 {
		for _, key := range slices.Sorted(maps.Keys(fields)) {
			mergeInto(child(n, key), fields[key])
		}
		return
	}
	anchor := n.Anchor
	if err := n.Encode(value); err != nil {
		panic(err) // it was read from YAML
	}
	n.Anchor = anchor
}
