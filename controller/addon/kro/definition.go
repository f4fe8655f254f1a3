package kro

import (
	"fmt"

	"statefulsim/controller/addon/kro/graph"
	"statefulsim/controller/store"
)

// DefinitionOf returns the oldest definition of a kind, or nil.
func DefinitionOf(kind store.Kind, view *store.View) (found store.Object) {
	for definition := range view.Objects(Definitions) {
		if definedKind(definition) == kind && (found == nil || definition.GetCreationTimestamp().Time.Before(found.GetCreationTimestamp().Time)) {
			found = definition
		}
	}
	return found
}

func instancesOf(definition store.Object, view *store.View) (keys []store.Key) {
	for instance := range view.Resources(definedKind(definition)) {
		keys = append(keys, store.KeyOf(instance))
	}
	return keys
}

// graphOf returns the last valid version of a definition, or nil, and what is wrong with the present one.
func (c *Controller) graphOf(definition store.Object) (*graph.Graph, error) {
	version := [2]any{definition.GetUID(), definition.GetGeneration()}
	if g := c.compiled[version]; g != nil {
		return g, nil
	}
	g, mistakes := graph.Compile(Document(definition))
	if mistakes != nil {
		return c.graphs[definition.GetUID()], mistakes[0]
	}
	c.graphs[definition.GetUID()], c.compiled[version] = g, g
	return g, nil
}

// definition makes the API server serve the kind of a definition, and says in its status whether that worked.
// Source: resourcegraphdefinition/controller_reconcile.go.
func (c *Controller) definition(definition store.Object, api *store.Client) error {
	g, wrong := c.graphOf(definition)
	if wrong == nil {
		wrong = c.serve(g, api)
	}
	status, ready := graph.Object{"state": "Active"}, condition{"Ready", "True", "Ready", ""}
	if g != nil {
		order := make([]any, len(g.Resources))
		for i, r := range g.Resources {
			order[i] = r.ID
		}
		status["topologicalOrder"] = order
	}
	if wrong != nil {
		status["state"], ready = "Inactive", condition{"Ready", "False", "InvalidResourceGraph", wrong.Error()}
		c.log(definition, ReasonFailed, "is not valid: "+wrong.Error())
	}
	return setStatus(definition, status, api, ready)
}

// serve applies the CustomResourceDefinition of a graph, unless somebody else has made one of that name.
func (c *Controller) serve(g *graph.Graph, api *store.Client) error {
	crd := g.CRD()
	live, exists := api.View().Object(KeyOf(api.View(), crd))
	switch {
	case !exists:
		return write(crd, api.Create)
	case live.GetLabels()[graph.DefinitionLabel] == g.Name:
		next := Document(live)
		next["spec"] = crd["spec"]
		return write(next, api.Update)
	case g.Group == graph.ShippedGroup: // the real operator's own is welcome
		return nil
	}
	return fmt.Errorf("the CustomResourceDefinition %s exists, and was not made from this definition", live.GetName())
}

// abandon notes that nobody looks after the instances of a deleted definition. Their kind stays, since kro by default deletes no
// CustomResourceDefinition. Source: resourcegraphdefinition/controller_cleanup.go.
func (c *Controller) abandon(definition store.Object, view *store.View) {
	delete(c.graphs, definition.GetUID())
	for _, key := range instancesOf(definition, view) {
		if instance, exists := view.Object(key); exists && DefinitionOf(key.Kind, view) == nil {
			c.log(instance, ReasonAbandons, "has no controller any more: its definition "+definition.GetName()+" was deleted")
		}
	}
}
