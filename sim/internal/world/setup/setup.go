// Package setup prepares a scenario for a run, and fills an empty cluster with its nodes and manifests.
package setup

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kubectl"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/cluster"
)

// heartbeatSpread is the period in which the kubelets of a cluster start.
const heartbeatSpread = 10 * time.Second

// AddNodes adds the cluster's machines, and the namespaces that every cluster has.
func AddNodes(c *cluster.Cluster) {
	for _, name := range []string{corev1.NamespaceDefault, corev1.NamespaceNodeLease, "kube-system"} {
		c.Create(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}})
	}
	keepStandard(c)
	for _, n := range c.Scenario.Cluster.Nodes {
		c.AddNode(n)
	}
}

// StartKubelets queues the first heartbeat of each node.
func StartKubelets(c *cluster.Cluster) {
	for _, m := range c.Machines {
		if m.Down != nil || c.Asleep(m.Place.Node) { // the first was silent in a dump
			continue
		}
		m.Cache = *c.Store.View()
		// Kubelets start at different times, so that their heartbeats do not coincide.
		m.Beat = c.Loop.Push(c.Now()+1+time.Duration(c.Dice.Throw("kubelet", m.Place.Node)%uint64(heartbeatSpread)),
			m.Heartbeat)
	}
}

// ApplyManifests applies the manifests.
func ApplyManifests(c *cluster.Cluster) {
	c.Because(0, "kubectl", func() {
		if class := c.StandardClass(); class != nil && c.Scenario.From == nil {
			c.Create(class)
		}
		keepNamespaces(c)
		var refused []scenarios.Manifest
		for _, m := range lang.Applied(c.Scenario.Objects) {
			if create(c, m) != nil {
				refused = append(refused, m)
			}
		}
		for _, m := range refused {
			// The objects that it needs may have come later: users reapply manifests until all are accepted.
			if err := create(c, m); err != nil {
				c.API().Event(m.Object, corev1.EventTypeWarning, "Forbidden", err.Error())
			}
		}
		c.ApplyOthers()
	})
}

// keepNamespaces adds the namespaces that manifests are in without having them, so that they can be deleted.
func keepNamespaces(c *cluster.Cluster) {
	has := map[string]bool{"": true}
	for _, m := range c.Scenario.Objects {
		if _, is := m.Object.(*corev1.Namespace); is {
			has[m.Object.GetName()] = true
		}
	}
	resources := slices.DeleteFunc(slices.Clone(c.Scenario.Others), func(m scenarios.Manifest) bool {
		return !c.Scenario.Defines(store.KindOf(m.Object))
	})
	for _, m := range slices.Concat(c.Scenario.Objects, resources) {
		name := m.Object.GetNamespace()
		if _, there := store.Get[*corev1.Namespace](c.Store.View(), "", name); there || has[name] {
			continue
		}
		keep(c, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}})
	}
}

// create creates the object of a manifest, or changes the one that the cluster has already.
func create(c *cluster.Cluster, m scenarios.Manifest) error {
	obj := m.Object.DeepCopyObject().(store.Object)
	written := kubectl.Manifest{Object: obj, Text: m.JSON()}
	if live, there := c.Store.View().Object(store.KeyOf(obj)); there {
		next, err := kubectl.Reapplied(live, written)
		if err == nil {
			_, err = c.API().Update(next)
		}
		return err
	}
	kubectl.Applied(written)
	if validation.ValidateAnnotationsSize(obj.GetAnnotations()) != nil {
		// Only a server-side apply can have created it: that needs no annotation, so it accepts a ConfigMap of up to 1
		// MiB.
		obj.SetAnnotations(m.Object.GetAnnotations())
	}
	return c.Create(obj)
}
