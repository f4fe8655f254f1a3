package repo

import (
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"statefulsim/scenarios/source"
)

// clusterGenerator makes parameters of the clusters that Argo CD knows.
//
// Source: argoproj/argo-cd, applicationset/generators/cluster.go.
type clusterGenerator struct {
	Selector         selector
	Values, Template tree
	FlatList         unsupported
}

const localCluster = "https://kubernetes.default.svc"

// fromClusters takes the clusters from their Secrets. If the repository has none, they were registered by other means.
func (s *setRendering) fromClusters(g *clusterGenerator, at fieldPath) ([]tree, error) {
	all, err := g.Selector.filter(s.declaredClusters(), func(cluster tree) tree {
		labels, _ := valueAt(cluster, []string{"metadata", "labels"}).(tree)
		return labels
	})
	if err != nil {
		return nil, err
	}
	selectsAll := len(g.Selector.requirements()) == 0
	encrypted := slices.ContainsFunc(all, func(cluster tree) bool { return sealed(textOf(cluster["name"])) })
	if encrypted || len(all) == 0 && !selectsAll {
		return nil, s.needsServer(at)
	}
	if len(all) == 0 {
		s.unlisted = at
	}
	if selectsAll && !slices.ContainsFunc(all, func(cluster tree) bool { return cluster["server"] == localCluster }) {
		all = append(all, clusterParameters(map[string]string{"name": "in-cluster", "server": localCluster}))
	}
	for i := range all {
		all[i] = s.parameters(all[i])
	}
	return s.withValues(all, g.Values)
}

// variesByCluster reports whether another cluster may get other manifests than the local one. g is an outermost
// generator, since the templates of nested ones do not count.
func (s *setRendering) variesByCluster(g generator) bool {
	fields, _ := overlaid(s.spec.Template, g.template())["spec"].(tree)
	sources := encode(mergePatch(fields, tree{"destination": nil, "project": nil})) + s.spec.TemplatePatch
	return strings.Contains(sources, "{{") || usesBuildEnvironment(sources)
}

// usesBuildEnvironment reports whether a source has a variable such as the name of its Application.
func usesBuildEnvironment(text string) bool { return strings.Contains(text, "ARGOCD_APP_") }

// overriddenByName reports whether the .argocd-source files of an Application may treat one of another name otherwise.
func (s *setRendering) overriddenByName(application tree) bool {
	var app resource[applicationSpec]
	_, _ = decode(application, &app) // its rendering reports what is wrong
	isForOne := func(name string) bool { return matchesPath(".argocd-source-*.yaml", filepath.Base(name)) }
	return slices.ContainsFunc(app.Spec.sources(), func(from argoSource) bool {
		dir := s.inTree(s.target.path, from.Path)
		shared := string(s.text(filepath.Join(dir, ".argocd-source.yaml")))
		return slices.ContainsFunc(s.namesIn(dir), isForOne) || usesBuildEnvironment(shared)
	})
}

// declaredClusters returns the parameters of the repository's cluster Secrets. A rendered Secret replaces its own file.
// Clusters of one name all count, since each installation of Argo CD has its own "in-cluster".
func (s *setRendering) declaredClusters() (all []tree) {
	var candidates []*source.Node
	rendered := map[string]bool{}
	for _, t := range s.cluster.targets {
		if t.failed || t.appliesItself {
			continue // it lacks the objects of the files that it has read
		}
		candidates = append(candidates, t.objects...)
		for _, name := range t.read {
			rendered[name] = true
		}
	}
	for _, name := range s.index.manifests {
		if !rendered[name] {
			candidates = append(candidates, s.stored(name).objects()...)
		}
	}
	for _, n := range candidates {
		if !declaresCluster(n) {
			continue
		}
		metadata := treeOf(n.Get("metadata").Only("labels", "annotations"))
		cluster := merged(clusterParameters(dataOf(n)), tree{"metadata": metadata})
		if !slices.ContainsFunc(all, func(other tree) bool { return reflect.DeepEqual(other, cluster) }) {
			all = append(all, cluster)
		}
	}
	return all
}

func declaresCluster(n *source.Node) bool {
	return n.TextAt("kind") == "Secret" && n.TextAt("metadata", "labels", "argocd.argoproj.io/secret-type") == "cluster"
}

func clusterParameters(data map[string]string) tree {
	name := data["name"]
	return tree{"name": name, "nameNormalized": normalized(name), "server": data["server"], "project": data["project"]}
}
