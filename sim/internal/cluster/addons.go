package cluster

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/api/definitions"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// addon is a controller of the simulator that brings custom kinds. A cluster installs it when it first needs one of them, so other runs do not
// pay for it. To add one, list its kinds in builtIn of controller/kinds/defined.go, and add it to addons. controller/store/custom.go says how a
// controller reads and writes custom resources.
type addon struct {
	groups []string // the API groups of its kinds
	// define returns the CustomResourceDefinition of a kind: see store.NewDefinition. One in the manifests takes precedence.
	define func(kinds.Names) *unstructured.Unstructured
	// start is called once for each kind, when that is served and before its first object is stored. It may write to the API server, and
	// usually calls StartOperator.
	start func(*Cluster, store.Kind)
	// derives returns the definition that the controller will make of one of its objects, or nil. Manifests are checked against it before the
	// run. It may be nil.
	derives func(*unstructured.Unstructured) *unstructured.Unstructured
}

// addons is a function because the controllers refer to the cluster, which refers to them.
func addons() []addon {
	return []addon{
		{groups: []string{kinds.ClusterSetGroup}, define: defineClusterSet, start: startClusterSet},
		{groups: []string{kinds.KubeFedGroup, kinds.KarmadaGroup}, define: defineHubKind, start: startHub},
		kroAddon(),
	}
}

// addonOf returns the add-on that brings a kind.
func addonOf(kind store.Kind) (addon, kinds.Names, bool) {
	if names, builtIn := kinds.BuiltIn().Find(kind); builtIn {
		for _, a := range addons() {
			if slices.Contains(a.groups, names.Group) {
				return a, names, true
			}
		}
	}
	return addon{}, kinds.Names{}, false
}

// Install defines a built-in kind and starts its controller, unless that is done. It does nothing for other kinds, or if a
// ResourceGraphDefinition of the scenario defines the kind anew. The store calls it before it creates a custom resource.
func (c *Cluster) Install(kind store.Kind) {
	a, names, builtIn := addonOf(kind)
	if !builtIn || slices.Contains(c.installed, kind) || c.Scenario.Derived.Has(kind) {
		return
	}
	c.installed = append(c.installed, kind)
	if _, defined := c.Store.View().Definition(kind); !defined {
		if err := c.Store.Define(c.Time(), a.define(names)); err != nil {
			c.Fail("define "+kind.FullName(), err)
		}
		c.discover()
	}
	a.start(c, kind)
}

// discover tells all processes of the definitions that no watch has reported, as the API server's discovery does.
func (c *Cluster) discover() {
	for _, p := range c.Components {
		p.cache.Follow(store.Change{Kind: kinds.Definitions, After: c.Store.View()})
	}
}

// StartOperator starts a process with one reconciler, unless it runs already. The process watches every kind, and first hears of all objects
// that exist. It returns the process.
func (c *Cluster) StartOperator(name string, fresh func() Reconciler) *Component {
	if p := c.component(name); p != nil {
		return p
	}
	p := c.AddComponent(name, store.Lease)
	p.Add(name, fresh)
	if p.down, p.listed = c.stopped(name), c.revision; !p.down {
		p.fill(c.Cause)
	}
	return p
}

// apiExtensions is the part of the API server that looks after CustomResourceDefinitions.
const apiExtensions = "apiextensions-apiserver"

// startExtensions starts that part at the first change of a definition.
func (c *Cluster) startExtensions(kind store.Kind) {
	if kind == kinds.Definitions && c.component(apiExtensions) == nil {
		c.AddComponent(apiExtensions, store.Kinds()...).Add(apiExtensions, func() Reconciler { return definitions.New() })
	}
}
