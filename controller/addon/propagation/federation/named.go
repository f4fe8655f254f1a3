package federation

import (
	"fmt"
	"slices"
	"strings"
)

// Mention is the name of a cluster in an object.
type Mention struct{ Cluster, Path string }

// Mentions returns the clusters that the placement and the overrides of a Federated object or a policy name, the placement first.
func Mentions(o *Object) (all []Mention) {
	spec, _ := o.Object["spec"].(map[string]any)
	for _, field := range []string{"placement", "overrides", "overrideRules", "targetCluster"} {
		all = mentions(all, spec[field], "spec."+field)
	}
	return all
}

// towardsNames are the fields on the way from a spec to the name of a cluster.
var towardsNames = []string{"clusters", "name", "clusterName", "clusterAffinity", "clusterAffinities", "clusterNames", "replicaScheduling", "weightPreference",
	"staticWeightList", "targetCluster"}

func mentions(all []Mention, value any, path string) []Mention {
	switch v := value.(type) {
	case string:
		return append(all, Mention{v, path})
	case []any:
		for i, item := range v {
			all = mentions(all, item, fmt.Sprintf("%s[%d]", path, i))
		}
	case map[string]any:
		for _, field := range towardsNames {
			all = mentions(all, v[field], path+"."+field)
		}
	}
	return all
}

// Unnamed is the cluster of files that name none.
const Unnamed = "any"

// Imagined returns the hub of files that come without a description of the clusters. Its clusters are those that the files name, or a single one.
// Nobody knows their labels and regions, so every selector in a placement is taken to choose all of them.
func Imagined(objects []*Object) (h Hub) {
	for _, o := range objects {
		if ToolOf(o.GetAPIVersion(), o.GetKind()) != "" {
			o = o.DeepCopy()
			if spec, is := o.Object["spec"].(map[string]any); is {
				openSelectors(spec["placement"])
			}
			for _, m := range Mentions(o) {
				if !slices.ContainsFunc(h.Clusters, func(c Cluster) bool { return c.Name == m.Cluster }) {
					h.Clusters = append(h.Clusters, Cluster{Name: m.Cluster, Nodes: 1})
				}
			}
		}
		h.Objects = append(h.Objects, o)
	}
	if len(h.Clusters) == 0 {
		h.Clusters = []Cluster{{Name: Unnamed, Nodes: 1}}
	}
	return h
}

// openSelectors empties the selectors in a placement, and drops its demands on the number of clusters.
func openSelectors(value any) {
	switch v := value.(type) {
	case []any:
		for _, item := range v {
			openSelectors(item)
		}
	case map[string]any:
		delete(v, "spreadConstraints")
		for field, inner := range v {
			if strings.HasSuffix(field, "Selector") {
				v[field] = map[string]any{}
			}
			openSelectors(inner)
		}
	}
}
