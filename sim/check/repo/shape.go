package repo

import (
	"bytes"
	"context"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/controller/addon/kro/graph"
	"statefulsim/scenarios/source"
)

// Shape says what a path is to sim check.
type Shape int

// The shapes of a path.
const (
	Manifests Shape = iota // files that need no rendering
	Single                 // a chart or an overlay: see Render
	Tree                   // anything else: see Scan
)

// Shape looks at the files without rendering them. recursive is as for kubectl.
func (r *Repository) Shape(recursive bool) Shape {
	switch {
	case r.IsChart():
		return Single
	case !r.isDir(r.path):
		if !mentionsDeployer(r.text(r.path)) || !r.has(r.path, deploys) || r.has(r.path, stateful) {
			return Manifests
		}
		return Tree
	}
	x := r.walk(r.path, recursive)
	has, broken, composed := false, false, len(x.charts) > 0
	for _, name := range x.manifests {
		has = has || r.has(name, func(n *source.Node) bool { return stateful(n) || n.TextAt("kind") == graph.Kind })
		broken = broken || r.stored(name).err != nil
		composed = composed || r.kustomizationIn(filepath.Dir(name)) == name && r.composes(name)
	}
	switch whole := r.path == r.root && r.inGit && !recursive; {
	case r.kustomizationIn(r.path) != "" && (composed || !has):
		return Single
	case composed || whole && has && broken || (whole || !has) && r.hasMore():
		return Tree
	}
	return Manifests
}

// IsChart reports whether the path is a chart.
func (r *Repository) IsChart() bool { return r.isChart(r.path) }

// mentionsDeployer spares a large file from being parsed twice.
func mentionsDeployer(text []byte) bool {
	return bytes.Contains(text, []byte("argoproj.io/")) || bytes.Contains(text, []byte("toolkit.fluxcd.io/"))
}

// composes reports whether a kustomization does more than list the files beside it. Without kustomize, small changes only get a warning.
func (r *Repository) composes(name string) bool {
	k := r.stored(name).mapping()
	for key := range k {
		heavy := slices.Contains([]string{"bases", "components", "helmCharts"}, key) || strings.HasPrefix(key, "patches")
		if heavy || !slices.Contains([]string{"apiVersion", "kind", "metadata", "resources"}, key) && kustomizer() != nil {
			return true
		}
	}
	return slices.ContainsFunc(listOf(k["resources"]), func(entry any) bool {
		return filepath.Dir(filepath.Clean(textOf(entry))) != "." || r.isDir(filepath.Join(filepath.Dir(name), textOf(entry)))
	})
}

// hasMore reports whether the directory has more to check than the manifests at its top.
func (r *Repository) hasMore() bool {
	x := r.walk(r.path, true)
	return len(x.charts) > 0 || len(r.tracked(context.Background(), x.links)) > 0 || slices.ContainsFunc(x.manifests, func(name string) bool {
		if filepath.Dir(name) == r.path {
			return r.has(name, deploys)
		}
		data, err := r.content(name)
		mayBeWorkload := mentionsWorkload(data) || kindLine.Match(data) && r.has(name, matters)
		return mayHideObjects(err) || mayBeWorkload || r.kustomizationIn(filepath.Dir(name)) == name
	})
}

func (r *Repository) has(name string, like func(*source.Node) bool) bool {
	return slices.ContainsFunc(r.stored(name).objects(), like)
}
