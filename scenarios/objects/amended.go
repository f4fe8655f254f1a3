package objects

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"statefulsim/scenarios/source"
)

// Amendment is a change to manifests: strategic merge patches and new objects.
type Amendment struct {
	YAML   string
	Beside string // the file to which new objects are added
}

// Overlaid returns the manifests with a change to their objects, but not to the text of their files. It returns an error if the change refers
// to a missing object.
func (g *Given) Overlaid(a Amendment) (*Given, error) {
	return g.amend(a, func(*Given, *amended) error { return nil })
}

// Amended returns the manifests with a change to the text of their files, which leaves the rest of the text as it is. It reads the new text
// again to check that it has the same objects as Overlaid. The error says where and why a file cannot be changed in this way.
func (g *Given) Amended(a Amendment) (*Given, error) {
	return g.amend(a, func(next *Given, change *amended) error {
		file := &next.Files[change.file]
		data, err := change.written(file)
		if err != nil {
			return err
		}
		wanted := next.read[file.Name].objects
		file.Data = data
		delete(next.read, file.Name)
		again := &Reader{}
		if got := next.objects(again, file); len(again.Problems) > 0 || !reflect.DeepEqual(canonical(got), canonical(wanted)) {
			return fmt.Errorf("%s: this file cannot be changed in place", file.Name)
		}
		return nil
	})
}

// amended is one object before and after a change.
type amended struct {
	file          int
	before, after *source.Node // nil if it does not exist
	patch         *drawing
}

func (g *Given) amend(a Amendment, each func(*Given, *amended) error) (*Given, error) {
	for _, p := range source.SplitDocuments(a.YAML) {
		patch, err := draw(g.Restored(p.Text))
		if err != nil {
			return nil, err
		}
		if patch == nil {
			continue
		}
		next := &Given{Files: slices.Clone(g.Files), read: maps.Clone(g.read), secrets: g.Secrets()}
		change, err := next.lay(patch, a.Beside)
		if err == nil {
			err = each(next, change)
		}
		if err != nil {
			return nil, err
		}
		g = next
	}
	return g, nil
}

// lay applies a patch to its object, or adds it as a new object to the file beside if there is none.
func (g *Given) lay(patch *drawing, beside string) (*amended, error) {
	change := &amended{file: -1, patch: patch}
	id := identity(patch.root)
	for i := range slices.Backward(g.Files) { // of several objects with one name the last one stands
		objects := g.objects(&Reader{}, &g.Files[i])
		at := len(objects) - 1
		for at >= 0 && identity(objects[at]) != id && !federates(objects[at], patch.root) {
			at--
		}
		if at < 0 {
			continue
		}
		change.file, change.before = i, objects[at]
		if patch.root.TextAt("$patch") == "delete" {
			g.reread(i, slices.Delete(slices.Clone(objects), at, at+1))
			return change, nil
		}
		if federates(objects[at], patch.root) {
			change.after = inTemplate(objects[at], patch.root)
		} else {
			change.after = merged(inVersionOf(patch.root, objects[at]), patch.root, typeOf(patch.root), "")
		}
		objects = slices.Clone(objects)
		objects[at] = change.after
		g.reread(i, objects)
		return change, nil
	}
	change.file = slices.IndexFunc(g.Files, func(f GivenFile) bool { return f.Name == beside })
	if change.file < 0 || patch.root.Get("$patch") != nil {
		return nil, fmt.Errorf("the manifests have no %s", id)
	}
	change.after = patch.root
	g.reread(change.file, append(slices.Clone(g.read[beside].objects), patch.root))
	return change, nil
}

// Has reports whether the manifests have the object of a patch.
func (g *Given) Has(patch string) bool { return g.patched(patch) != nil }

// patched returns the object of a patch, or nil.
func (g *Given) patched(patch string) *source.Node {
	d, err := draw(patch)
	if err != nil || d == nil {
		return nil
	}
	for i := range g.Files {
		objects := g.objects(&Reader{}, &g.Files[i])
		if at := slices.IndexFunc(objects, func(n *source.Node) bool { return identity(n) == identity(d.root) || federates(n, d.root) }); at >= 0 {
			return objects[at]
		}
	}
	return nil
}

// Renewal returns the entry of a kustomization that gives the object of a patch the apiVersion that followed its own, or "" if Kubernetes serves that. Kustomize finds the object of a
// patch by its apiVersion, too, and does not know the lists of a version that was removed: it would replace them as a whole (kubernetes-sigs/kustomize: api/resmap/reswrangler.go, GetById).
func (g *Given) Renewal(patch string) string {
	n := g.patched(patch)
	if n == nil || successor(n) == n {
		return ""
	}
	target := "kind: " + n.TextAt("kind") + ", name: " + source.Scalar(n.TextAt("metadata", "name"))
	if namespace := n.TextAt("metadata", "namespace"); namespace != "" {
		target += ", namespace: " + source.Scalar(namespace)
	}
	return fmt.Sprintf("target: {%s}\npatch: \"- {op: replace, path: /apiVersion, value: %s}\"", target, successor(n).TextAt("apiVersion"))
}

// reread replaces the objects of a file.
func (g *Given) reread(file int, objects []*source.Node) {
	name := g.Files[file].Name
	is := *g.read[name]
	is.objects = objects
	g.read[name] = &is
}

// canonical returns objects in a form that does not depend on their order or that of their fields.
func canonical(objects []*source.Node) []string {
	all := make([]string, len(objects))
	for i, n := range objects {
		var value any
		numbers := json.NewDecoder(bytes.NewReader(n.AppendJSON(nil)))
		numbers.UseNumber()
		if err := numbers.Decode(&value); err != nil {
			panic(fmt.Sprintf("scenarios: the JSON of an object cannot be parsed: %v", err))
		}
		data, err := json.Marshal(value)
		if err != nil {
			panic(fmt.Sprintf("scenarios: an object cannot be marshalled: %v", err))
		}
		all[i] = string(data)
	}
	slices.Sort(all)
	return all
}

func equal(a, b *source.Node) bool {
	return a == b || a != nil && b != nil && a.Kind == b.Kind && canonical([]*source.Node{a})[0] == canonical([]*source.Node{b})[0]
}

// drawing is the text of a patch, which determines the style of new parts in a file.
type drawing struct {
	root  *source.Node
	text  *source.Text
	nodes map[drawn]*yaml.Node
}

type drawn struct {
	line, column int
	kind         yaml.Kind
}

func draw(content string) (*drawing, error) {
	d := &drawing{text: source.NewText("", []byte(content)), nodes: map[drawn]*yaml.Node{}}
	var wrong source.Problems
	d.root = source.ParseManifest(d.text, content, func(p source.Problem) { wrong = append(wrong, p) })
	if len(wrong) > 0 {
		return nil, wrong
	}
	if d.root == nil || d.root.Kind != source.Mapping {
		return nil, nil
	}
	var doc yaml.Node
	if err := source.ParseYAML(content, &doc); err != nil {
		return nil, err
	}
	d.see(&doc)
	return d, nil
}

func (d *drawing) see(n *yaml.Node) {
	d.nodes[drawn{n.Line, n.Column, n.Kind}] = n
	for _, child := range n.Content {
		d.see(child)
	}
}

// fresh returns a new value as written in the patch.
func (d *drawing) fresh(n *source.Node) *yaml.Node {
	kinds := map[source.Kind]yaml.Kind{source.Mapping: yaml.MappingNode, source.Sequence: yaml.SequenceNode}
	kind := kinds[n.Kind]
	if kind == 0 {
		kind = yaml.ScalarNode
	}
	like := d.at(n.Place, kind)
	if like == nil {
		tags := map[source.Kind]string{source.String: "!!str", source.Int: "!!int", source.Float: "!!float", source.Bool: "!!bool", source.Null: "!!null"}
		like = &yaml.Node{Kind: kind, Tag: tags[n.Kind], Value: n.Text}
		if strings.Contains(n.Text, "\n") {
			like.Style = yaml.LiteralStyle
		}
	}
	fresh := &yaml.Node{Kind: kind, Tag: like.Tag, Value: like.Value, Style: like.Style, LineComment: like.LineComment}
	for i, value := range n.Values {
		if n.Kind == source.Mapping {
			fresh.Content = append(fresh.Content, d.key(n.Keys[i]))
		}
		fresh.Content = append(fresh.Content, d.fresh(value))
	}
	return fresh
}

func (d *drawing) at(p source.Place, kind yaml.Kind) *yaml.Node {
	if p.In != d.text {
		return nil
	}
	return d.nodes[drawn{p.Line, p.Column, kind}]
}

func (d *drawing) key(k source.Key) *yaml.Node {
	if like := d.at(k.Place, yaml.ScalarNode); like != nil {
		return like
	}
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: k.Name}
}
