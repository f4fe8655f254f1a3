package repo

import (
	"bytes"
	"cmp"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
)

// layer is one file of values for helm.
type layer struct {
	name string // for the user; "" if the values are part of another object
	text []byte
}

func layerFile(i int) string { return fmt.Sprintf("values-%d.yaml", i+1) }

// withUserNames puts the user's names for the files of values into a message of helm.
func (rel *release) withUserNames(message string) string {
	var names []string
	for i, l := range rel.layers {
		names = append(names, layerFile(i), cmp.Or(l.name, "the inline values"))
	}
	return strings.NewReplacer(names...).Replace(message)
}

// addText lays the text of some values over those of a release. helm gets that text, in UTF-8, and parses it itself.
func (in *rendering) addText(rel *release, f *file) {
	rel.layers = append(rel.layers, layer{f.name, source.ToUTF8(f.data)})
	for _, n := range in.verbatim(f).documents {
		rel.values = merged(rel.values, treeOf(n))
	}
}

// addTree lays values that are part of another object over those of a release.
func (rel *release) addTree(values tree) {
	if len(values) > 0 {
		rel.layers, rel.values = append(rel.layers, layer{text: encodeJSON(values)}), merged(rel.values, values)
	}
}

// addValues lays a file of values over those of a release, and makes it their home.
func (in *rendering) addValues(rel *release, name string) error {
	f := in.file(name)
	in.read = append(in.read, name)
	switch exact := in.verbatim(f); {
	case exact.err != nil:
		return exact.err
	case exact.mapping()["sops"] != nil:
		in.skip(&Skip{Why: "sops has encrypted some of its values", Detail: in.shown(name), Fix: "decrypt them for the check"})
	default:
		in.addText(rel, f)
		rel.home = home{file: name}
	}
	return nil
}

// addValuesIn is addValues for a path that starts in a directory or a remote chart.
func (in *rendering) addValuesIn(rel *release, from chartSource, name string) error {
	if from.local() {
		return in.addValues(rel, filepath.Join(from.name, name))
	}
	f := in.fileIn(from, name)
	if f.unread() {
		return f.err
	}
	in.addText(rel, f)
	return nil
}

// fileIn reads a file of a directory or a remote chart.
func (in *rendering) fileIn(from chartSource, name string) *file {
	if whole := filepath.Join(from.name, name); from.local() {
		in.consulted = append(in.consulted, whole)
		return in.file(whole)
	}
	c, err := in.chart(in.ctx, from)
	if err != nil {
		return &file{err: err}
	}
	data, has := c.files[path.Clean(name)]
	if !has {
		return &file{err: fmt.Errorf("the chart has no file %s", name)}
	}
	return parse(name, data)
}

// hasFile reports whether an optional file has to be read. A path that leads outside has to, so that it is reported.
func (in *rendering) hasFile(from chartSource, name string) bool {
	if whole := filepath.Join(from.name, name); from.local() {
		return in.outside(whole) || in.isDir(whole) || in.exists(whole) && !in.artifact.excludes(whole)
	}
	return !in.fileIn(from, name).unread()
}

// skipValues records values that the chart is rendered without.
func (in *rendering) skipValues(what string) {
	in.skip(&Skip{Why: "some of its values are encrypted, or not in the repository", Detail: what,
		Fix: "check what helm get manifest prints"})
}

// verbatim is file.verbatim, with a warning if the file does not mean what it seems to.
func (in *rendering) verbatim(f *file) *file {
	if f.cleaned > 0 && f.name != "" && in.edits == nil {
		in.warn(source.Pos{File: f.name, Line: f.cleaned, Column: 1},
			"the line has a no-break space, which helm and kustomize read as part of a key or value",
			"replace it with an ordinary space, unless you mean it")
	}
	return f.verbatim()
}

// restoreValues undoes what the reader of manifests has cleaned in the objects that can carry values to helm.
func (in *rendering) restoreValues() {
	carriesValues := func(n *source.Node) bool {
		return deploys(n) || n.TextAt("kind") == "ConfigMap" || n.TextAt("kind") == "Secret"
	}
	if in.parent == nil && !slices.ContainsFunc(in.objects, deploys) {
		return
	}
	for _, given := range in.rendered {
		if ascii := !bytes.ContainsFunc(given.Data, func(r rune) bool { return r > '~' }); ascii {
			continue
		}
		f := parse(given.Name, given.Data)
		if f.cleaned == 0 {
			continue
		}
		for _, exact := range in.verbatim(f).objects() {
			exact = objects.InNamespace(exact, given.Namespace)
			same := func(n *source.Node) bool { return n.In.File == given.Name && idOf(n) == idOf(exact) }
			if at := slices.IndexFunc(in.objects, same); at >= 0 && carriesValues(exact) {
				in.objects[at] = exact
			}
		}
	}
}
