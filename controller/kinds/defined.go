package kinds

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Names is what a definition calls its kind, and where the objects live. Two runs may define one kind differently, so a Kind knows none of this.
type Names struct {
	Group, Kind, Plural string
	Singular            string // "" is the kind in lower case
	Short, Categories   []string
	Cluster             bool // not namespaced
}

// builtIn has the kinds that a controller of the simulator defines by itself when a cluster first gets an object of them. Each needs an
// entry in addons of sim/internal/cluster.
var builtIn = Catalog{
	{Group: "kro.run", Kind: "ResourceGraphDefinition", Plural: "resourcegraphdefinitions", Short: []string{"rgd"}, Cluster: true},
	{Group: "mysql.presslabs.org", Kind: "MysqlCluster", Plural: "mysqlclusters", Short: []string{"mysql"}},
	{Group: "mysql.presslabs.org", Kind: "MysqlBackup", Plural: "mysqlbackups"},
}

// Definitions is the kind CustomResourceDefinition, and DefinitionVersion the only apiVersion in which it defines anything.
var Definitions Kind

// DefinitionVersion: see Definitions.
const DefinitionVersion = "apiextensions.k8s.io/v1"

// Catalog lists the custom kinds that a scenario or a cluster defines.
type Catalog []Names

// BuiltIn returns the kinds that need no definition in the manifests.
func BuiltIn() Catalog { return slices.Clip(builtIn) }

// Find returns the names of a kind.
func (c Catalog) Find(kind Kind) (Names, bool) {
	at := slices.IndexFunc(c, func(n Names) bool { return n.Kind == kind.String() && n.Group == kind.GroupVersion().Group })
	if at < 0 {
		return Names{}, false
	}
	return c[at], true
}

// Has reports whether the catalog lists a kind.
func (c Catalog) Has(kind Kind) bool {
	_, has := c.Find(kind)
	return has
}

// Of returns the kind.
func (n Names) Of() Kind { return InGroup(n.Group, n.Kind) }

// GroupResource returns the name that the API server's errors use, which is also the name of the definition.
func (n Names) GroupResource() schema.GroupResource {
	return schema.GroupResource{Group: n.Group, Resource: n.Plural}
}

// Words returns what kubectl accepts for the kind, without the group.
func (n Names) Words() []string {
	return append([]string{n.Plural, cmp.Or(n.Singular, strings.ToLower(n.Kind)), strings.ToLower(n.Kind)}, n.Short...)
}

// InGroup returns the kind with this name in an API group, whatever the version and whether or not anything defines it.
func InGroup(group, name string) Kind {
	if k, ok := byName[name]; ok && k.GroupVersion().Group == group {
		return k
	}
	return learned.kind(schema.GroupKind{Group: group, Kind: name})
}

// NamesIn returns the names in the spec of a CustomResourceDefinition. Missing ones are empty.
func NamesIn(spec map[string]any) Names {
	names, _ := spec["names"].(map[string]any)
	n := Names{Group: text(spec, "group"), Kind: text(names, "kind"), Plural: text(names, "plural"), Singular: text(names, "singular"), Cluster: spec["scope"] == "Cluster"}
	n.Short, _, _ = unstructured.NestedStringSlice(names, "shortNames")
	n.Categories, _, _ = unstructured.NestedStringSlice(names, "categories")
	return n
}

// NamesInGraph returns the names of the kind that the spec of a ResourceGraphDefinition defines.
// Source: kubernetes-sigs/kro pkg/graph/crd/crd.go. It knows irregular plurals, too.
func NamesInGraph(spec map[string]any) Names {
	of, _ := spec["schema"].(map[string]any)
	n := Names{Group: cmp.Or(text(of, "group"), "kro.run"), Kind: text(of, "kind"), Cluster: of["scope"] == "Cluster"}
	plural, _ := meta.UnsafeGuessKindToResource(schema.GroupVersionKind{Kind: n.Kind})
	n.Plural = plural.Resource
	n.Short, _, _ = unstructured.NestedStringSlice(of, "shortNames")
	n.Categories, _, _ = unstructured.NestedStringSlice(of, "categories")
	return n
}

func text(in map[string]any, key string) string {
	s, _ := in[key].(string)
	return s
}
