package world

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// heartbeatSpread is the period in which the kubelets of a cluster start.
const heartbeatSpread = 10 * time.Second

// setUp fills the empty clusters of a scenario: first the nodes, then the clients, the manifests and the steps.
func (w *world) setUp() {
	for _, c := range w.clusters {
		c.addNodes()
	}
	for _, spec := range w.Scenario.Clients {
		w.in(spec.In).addClient(spec)
	}
	for _, c := range w.clusters {
		c.apply()
	}
	w.schedule(w.Scenario.Steps)
}

// addNodes adds the cluster's machines, and the namespaces that every cluster has.
func (c *watched) addNodes() {
	c.Because(0, "cluster", func() {
		if c.Scenario.From != nil {
			c.load()
			return
		}
		for _, name := range []string{corev1.NamespaceDefault, corev1.NamespaceNodeLease, "kube-system"} {
			c.Create(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}})
		}
		c.keepStandard()
		for _, n := range c.Scenario.Cluster.Nodes {
			c.AddNode(n)
		}
	})
	for _, m := range c.Machines {
		if m.Down != nil || c.Asleep(m.Place.Node) { // the first was silent in a dump
			continue
		}
		m.Cache = *c.Store.View()
		// Kubelets start at different times, so that their heartbeats do not coincide.
		m.Beat = c.Loop.Push(c.Now()+1+time.Duration(c.Dice.Throw("kubelet", m.Place.Node)%uint64(heartbeatSpread)), m.Heartbeat)
	}
}

// apply applies the manifests.
func (c *watched) apply() {
	c.Because(0, "kubectl", func() {
		if class := c.StandardClass(); class != nil && c.Scenario.From == nil {
			c.Create(class)
		}
		c.keepNamespaces()
		var refused []scenarios.Manifest
		for _, m := range lang.Applied(c.Scenario.Objects) {
			if c.create(m) != nil {
				refused = append(refused, m)
			}
		}
		for _, m := range refused { // the objects that it needs may have come later: users reapply manifests until all are accepted
			if err := c.create(m); err != nil {
				c.API().Event(m.Object, corev1.EventTypeWarning, "Forbidden", err.Error())
			}
		}
		c.ApplyOthers()
	})
}

// keepNamespaces adds the namespaces that manifests are in without having them, so that they can be deleted.
func (c *watched) keepNamespaces() {
	has := map[string]bool{"": true}
	for _, m := range c.Scenario.Objects {
		if _, is := m.Object.(*corev1.Namespace); is {
			has[m.Object.GetName()] = true
		}
	}
	resources := slices.DeleteFunc(slices.Clone(c.Scenario.Others), func(m scenarios.Manifest) bool { return !c.Scenario.Defines(store.KindOf(m.Object)) })
	for _, m := range slices.Concat(c.Scenario.Objects, resources) {
		name := m.Object.GetNamespace()
		if _, there := store.Get[*corev1.Namespace](c.Store.View(), "", name); there || has[name] {
			continue
		}
		c.keep(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}})
	}
}
