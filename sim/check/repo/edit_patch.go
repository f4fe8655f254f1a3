package repo

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check/origin"
)

// partFor returns the documents of a patch that are about an object.
func partFor(object id, patch string) string {
	var parts []string
	for _, part := range source.SplitDocuments(patch) {
		for _, n := range parse("", []byte(part.Text)).documents {
			if idOf(n).kind == object.kind && idOf(n).name == object.name {
				parts = append(parts, strings.Trim(strings.TrimPrefix(part.Text, "   \n"), "\n"))
			}
		}
	}
	return strings.Join(parts, "\n---\n") + "\n"
}

// appliers returns the target, and the one that applies its deployer: that has the objects beside a HelmRelease.
func (in *rendering) appliers() []*target {
	if in.kind == HelmRelease {
		return []*target{in.target, in.parent}
	}
	return []*target{in.target}
}

// inOwnFile edits the object where it is written, unless that is in a base, which other overlays may use. Without a kustomization, a new
// object goes to the file of the workload.
func (in *rendering) inOwnFile(g goal) (all []attempt) {
	for _, t := range in.appliers() {
		for _, name := range t.own {
			f := in.file(name)
			has := slices.ContainsFunc(f.objects(), func(n *source.Node) bool {
				return idOf(n).kind == g.kind && idOf(n).name == g.name || g.was == nil && t.overlays == nil && stateful(n)
			})
			if !has {
				continue
			}
			a := attempt{Edit: origin.Edit{In: origin.InFile, File: in.shown(name), YAML: g.patch}}
			given := &objects.Given{Files: []objects.GivenFile{{Name: a.File, Data: f.data, Found: true, Namespace: g.namespace}}}
			if given, a.err = given.Amended(objects.Amendment{YAML: g.patch, Beside: a.File}); a.err == nil {
				a.files = map[string][]byte{name: given.Files[0].Data}
			}
			all = append(all, a)
		}
	}
	return all
}

// inPatches adds a patch or a resource to an overlay, or else a post renderer to a HelmRelease.
func (in *rendering) inPatches(g goal) (all []attempt) {
	for _, t := range in.appliers() {
		for _, name := range t.overlays {
			k := in.file(name).mapping()
			if g.was == nil {
				all = append(all, in.newResource(name, k, g))
			} else if t == in.target {
				all = append(all, in.appended(home{file: name}, "patches", patchesFor(g, k)))
			}
		}
	}
	if in.kind == HelmRelease && g.was != nil {
		h := home{file: in.target.path, kind: string(HelmRelease), name: idOf(in.object).name, path: []string{"spec"}}
		all = append(all, in.appended(h, "postRenderers", []any{tree{"kustomize": tree{"patches": patchesFor(g, nil)}}}))
	}
	return all
}

// patchesFor returns the entries of a kustomization that make a change. They are applied before it gives the object its prefix, suffix and
// namespace.
func patchesFor(g goal, k tree) (all []any) {
	name := strings.TrimSuffix(strings.TrimPrefix(g.name, textOf(k["namePrefix"])), textOf(k["nameSuffix"]))
	for _, n := range parse("", []byte(g.patch)).documents {
		patch := treeOf(n)
		meta, _ := patch["metadata"].(tree)
		meta["name"] = name
		delete(meta, "namespace")
		all = append(all, tree{"target": tree{"kind": g.kind, "name": name}, "patch": encode(patch)})
	}
	return all
}

// appended returns an attempt to add entries to a list.
func (in *rendering) appended(h home, key string, entries []any) attempt {
	there := listOf(valueAt(treeOf(in.file(h.file).at(h)), append(slices.Clone(h.path), key)))
	a := in.written(h, tree{key: slices.Concat(there, entries)})
	a.In, a.YAML = origin.InOverlay, encode(nested(h.path, tree{key: entries}))
	if there != nil {
		a.YAML = "# add to the existing " + key + ":\n" + a.YAML
	}
	return a
}

// newResource returns an attempt to give an object a file beside a kustomization.
func (in *rendering) newResource(kustomization string, k tree, g goal) attempt {
	object := parse("", []byte(g.patch)).mapping()
	meta, _ := object["metadata"].(tree)
	text, name := g.patch, strings.TrimSuffix(strings.TrimPrefix(g.name, textOf(k["namePrefix"])), textOf(k["nameSuffix"]))
	if name != g.name && meta != nil {
		meta["name"] = name
		text = encode(object)
	}
	base := notInName.ReplaceAllString(strings.ToLower(name+"-"+g.kind), "-")
	for in.exists(filepath.Join(filepath.Dir(kustomization), base+".yaml")) {
		base += "-new"
	}
	file := filepath.Join(filepath.Dir(kustomization), base+".yaml")
	a := in.appended(home{file: kustomization}, "resources", []any{base + ".yaml"})
	maps.Copy(a.files, map[string][]byte{file: []byte(text)})
	a.File, a.YAML = in.shown(file), "# a new file: add it to the resources of "+a.File+"\n"+text
	return a
}
