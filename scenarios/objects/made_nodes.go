package objects

import (
	"cmp"
	"slices"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"k8s.io/apimachinery/pkg/util/json"

	"statefulsim/controller/addon/kro/graph"
	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/source"
)

// documentOf returns an object as package graph reads it.
func documentOf(n *source.Node) (o graph.Object) {
	_ = json.Unmarshal(n.AppendJSON(nil), &o) // a number that is too large leaves it empty, and the API server refuses that
	return o
}

// placed returns an object that an instance makes. Its fields have the positions of the template, or for a shipped definition that of the
// instance. It has no owners, since their UIDs are not known yet.
func (d definition) placed(r *graph.Node, o graph.Object, instance *source.Node) *source.Node {
	graph.WithoutNulls(o)
	disown(o)
	if graph.Text(o, "metadata", "namespace") == "default" && instance.TextAt("metadata", "namespace") == "" {
		delete(o["metadata"].(graph.Object), "namespace") // nobody has said it
	}
	if d.at == nil {
		return nodeOf(o, nil, instance.Get("kind").Place)
	}
	return nodeOf(o, d.at.Get("spec").Get("resources").Values[r.Index].Get("template"), d.at.Place)
}

func disown(v any) {
	switch v := v.(type) {
	case graph.Object:
		delete(v, "ownerReferences")
		for _, field := range v {
			disown(field)
		}
	case []any:
		for _, item := range v {
			disown(item)
		}
	}
}

// Patched returns the instances that a command at n names, as a patch changes them. It leaves out those for which the patch fails.
func (r *Reader) Patched(n *source.Node, of cmdline.Objects, patch []byte) (all []*source.Node) {
	for _, was := range r.kro.known {
		if _, is := r.definitionOf(was); !is || r.latest(identity(was)) != was || !names(of, was) {
			continue
		}
		text, err := jsonpatch.MergePatch(was.AppendJSON(nil), patch)
		if operations, unread := jsonpatch.DecodePatch(patch); unread == nil {
			text, err = operations.Apply(was.AppendJSON(nil))
		}
		var now graph.Object
		if err == nil && json.Unmarshal(text, &now) == nil {
			all = append(all, nodeOf(now, nil, n.Place))
		}
	}
	return all
}

// names reports whether a command names a custom resource.
func names(o cmdline.Objects, n *source.Node) bool {
	name := cmdline.Name{Kind: kinds.InGroup(group(n.TextAt("apiVersion")), n.TextAt("kind")).FullName(), Name: n.TextAt("metadata", "name")}
	return slices.Contains(o.Names, name) && cmp.Or(o.Namespace, "default") == namespaceOf(n)
}

// forKro reports whether an object is a ResourceGraphDefinition, or an instance of a shipped one or of one in these files.
func (g *Given) forKro(n *source.Node) bool {
	of, kind := group(n.TextAt("apiVersion")), n.TextAt("kind")
	defines := func(d *source.Node) bool {
		return d.TextAt("kind") == graph.Kind && d.TextAt("spec", "schema", "kind") == kind && cmp.Or(d.TextAt("spec", "schema", "group"), "kro.run") == of
	}
	for i := range g.Files {
		if slices.ContainsFunc(g.objects(&Reader{}, &g.Files[i]), defines) {
			return true
		}
	}
	return kind == graph.Kind || of == graph.ShippedGroup
}
