package cluster

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/apiserver"
)

// definitionIn returns the object of a manifest if it is one of the scenario's CustomResourceDefinitions, or nil.
func definitionIn(s *scenarios.Scenario, m scenarios.Manifest) *unstructured.Unstructured {
	other, is := m.Object.(*kinds.Other)
	if !is || store.KindOf(other) != kinds.Definitions || other.APIVersion != kinds.DefinitionVersion {
		return nil
	}
	if u := store.AsResource(other); s.Defined.Has(store.DefinitionOf(u).Of()) {
		return u
	}
	return nil
}

// ApplyOthers applies the manifests whose kinds are not registered. Their definitions are Established from the start. A custom resource is
// created as soon as its kind is served, since people apply their manifests again until all are accepted. Any other object is only stored.
func (c *Cluster) ApplyOthers() {
	for _, m := range c.Scenario.Others {
		switch definition := definitionIn(c.Scenario, m); {
		case m.MadeBy != "":
		case definition != nil:
			c.refused(m, c.Store.Define(c.Time(), definition))
		case c.Scenario.Defines(store.KindOf(m.Object)):
			c.unapplied = append(c.unapplied, m)
		default:
			c.Store.Keep(c.Time(), m.Object.DeepCopyObject().(store.Object))
		}
	}
	c.discover()
	for _, m := range c.unapplied {
		c.Install(store.KindOf(m.Object))
	}
	if len(c.unapplied) > 0 {
		c.applyServed()
	}
}

// applyServed applies the custom resources of the manifests whose kinds are served by now.
func (c *Cluster) applyServed() {
	if c.stopped(APIServer) {
		c.After(time.Second, c.applyServed)
		return
	}
	waiting := c.unapplied
	c.unapplied = nil
	for _, m := range waiting {
		if _, served := c.Store.View().Definition(store.KindOf(m.Object)); !served {
			c.unapplied = append(c.unapplied, m)
			continue
		}
		c.refused(m, kubectl.ApplyResource(c.API(), kubectl.Manifest{Object: apiserver.Served(c.Scenario, m), Text: m.JSON()}))
	}
}

// applyWhenServed lets the custom resources that wait for a definition follow it.
func (c *Cluster) applyWhenServed(change store.Change, seq int) {
	if change.Kind != kinds.Definitions {
		return
	}
	if slices.ContainsFunc(c.unapplied, func(m scenarios.Manifest) bool {
		_, served := change.After.Definition(store.KindOf(m.Object))
		return served
	}) {
		c.Loop.Push(c.Now()+c.Latency("apiCall", "kubectl"), func() { c.Because(seq, "kubectl", c.applyServed) })
	}
}

// refused records why an object of the manifests is not created; err may be nil.
func (c *Cluster) refused(m scenarios.Manifest, err error) {
	if err != nil {
		c.API().Event(m.Object, corev1.EventTypeWarning, "FailedApply", kubectl.InBrief(err))
	}
}
