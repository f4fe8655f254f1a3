package repo

import (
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
	if len(all) == 0 && s.variesByCluster(g) {
		s.skip(s.needsServer(at))
	}
	if selectsAll && !slices.ContainsFunc(all, func(cluster tree) bool { return cluster["server"] == localCluster }) {
		all = append(all, clusterParameters(map[string]string{"name": "in-cluster", "server": localCluster}))
	}
	for i := range all {
		all[i] = s.parameters(all[i])
	}
	return s.withValues(all, g.Values)
}

// variesByCluster reports whether another cluster may get other sources than the local one.
func (s *setRendering) variesByCluster(g *clusterGenerator) bool {
	spec, _ := overlaid(s.spec.Template, g.Template)["spec"].(tree)
	sources := mergePatch(spec, tree{"destination": nil, "project": nil})
	return strings.Contains(encode(sources)+s.spec.TemplatePatch, "{{")
}

// declaredClusters returns the parameters of the repository's cluster Secrets. A rendered Secret wins over its file.
func (s *setRendering) declaredClusters() (all []tree) {
	var candidates []*source.Node
	for _, t := range s.cluster.targets {
		candidates = append(candidates, t.objects...)
	}
	for _, name := range s.index.manifests {
		candidates = append(candidates, s.stored(name).objects()...)
	}
	seen := map[string]bool{}
	for _, n := range candidates {
		isCluster := n.TextAt("metadata", "labels", "argocd.argoproj.io/secret-type") == "cluster"
		if !isCluster || n.TextAt("kind") != "Secret" {
			continue
		}
		if data := dataOf(n); !seen[data["name"]] {
			seen[data["name"]] = true
			metadata := treeOf(n.Get("metadata").Only("labels", "annotations"))
			all = append(all, merged(clusterParameters(data), tree{"metadata": metadata}))
		}
	}
	return all
}

func clusterParameters(data map[string]string) tree {
	name := data["name"]
	return tree{"name": name, "nameNormalized": normalized(name), "server": data["server"], "project": data["project"]}
}
