package kro

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/addon/kro/graph"
	"statefulsim/controller/store"
)

// Finalizer keeps an instance until its objects are gone.
const Finalizer = "kro.run/finalizer"

// Pause is the annotation that suspends the passes of an instance.
const Pause = "kro.run/reconcile"

// Paused reports whether an instance is suspended.
func Paused(instance store.Object) bool {
	return slices.Contains([]string{"suspended", "disabled"}, strings.ToLower(instance.GetAnnotations()[Pause]))
}

// pass is one reconcile of an instance.
type pass struct {
	*Controller
	api      *store.Client
	instance store.Object
	key      store.Key

	terminating error       // about the first object of the instance that is being deleted
	wanted      []store.Key // what it has applied
}

// instance makes one pass, unless the kind has no valid definition. Source: instance/controller.go:Reconcile.
func (c *Controller) instance(instance store.Object, api *store.Client) (time.Duration, error) {
	p := &pass{Controller: c, api: api, instance: instance, key: store.KeyOf(instance)}
	definition := DefinitionOf(p.key.Kind, api.View())
	if definition == nil {
		return 0, nil
	}
	g, _ := c.graphOf(definition)
	switch {
	case g == nil:
		return 0, nil
	case instance.GetDeletionTimestamp() != nil:
		return p.delete()
	}
	if err := p.manage(definition); err != nil {
		return 0, err
	}
	if Paused(instance) {
		return 0, p.report(nil, verdict{InProgress, "ReconciliationSuspended", "reconciliation suspended via " + Pause + " annotation", ReasonPaused, nil})
	}
	return p.reconcile(g)
}

// manage gives the instance the finalizer and kro's labels.
func (p *pass) manage(definition store.Object) (err error) {
	if slices.Contains(p.instance.GetFinalizers(), Finalizer) {
		return nil
	}
	next := p.instance.DeepCopyObject().(store.Object)
	next.SetFinalizers(append(next.GetFinalizers(), Finalizer))
	next.SetLabels(labels.Merge(next.GetLabels(), labels.Set{"kro.run/owned": "true", graph.DefinitionLabel: definition.GetName()}))
	p.instance, err = p.api.Update(next)
	return err
}

// reconcile resolves what it can, applies that, and prunes. Source: instance/resources.go:reconcileNodes.
func (p *pass) reconcile(g *graph.Graph) (time.Duration, error) {
	walked, err := g.Walk(g.Defaulted(Document(p.instance)), p.find)
	if p.terminating != nil {
		return requeue, p.report(walked, verdict{InProgress, "ResourceDeleting", p.terminating.Error(), ReasonWaiting, nil})
	}
	if err = cmp.Or(err, p.twice(walked)); err != nil {
		return 0, errors.Join(err, p.report(walked, failed(err)))
	}
	before := p.api.Revision()
	refused := p.applyAll(walked)
	waits := slices.ContainsFunc(walked.Nodes, func(n *graph.Node) bool { return n.State == graph.Waiting })
	if refused == nil && !waits {
		refused = p.prune(g)
	}
	changed := p.api.Revision() != before
	if err = p.report(walked, judge(walked, refused)); refused != nil || waits || changed {
		return requeue, err
	}
	return 0, err
}

// find reads an object for the walk, and watches it.
func (p *pass) find(r *graph.Resource, desired graph.Object) graph.Object {
	key := KeyOf(p.api.View(), desired)
	p.watch(key, p.key)
	live, exists := p.api.View().Object(key)
	if !exists {
		return nil
	}
	if live.GetDeletionTimestamp() != nil && !r.External && p.terminating == nil {
		p.terminating = fmt.Errorf("%s is being deleted, and nothing is applied until it is gone", graph.Describe(desired))
	}
	return Document(live)
}

// twice returns an error if two resources are the same object. Source: instance/applyset/applyset.go:Project.
func (p *pass) twice(walked *graph.Pass) error {
	by := map[store.Key]string{}
	for _, n := range walked.Nodes {
		for _, o := range n.Desired {
			if n.External {
				continue
			}
			key := KeyOf(p.api.View(), o)
			if by[key] != "" {
				return fmt.Errorf("the resources %s and %s both make %s", by[key], n.ID, graph.Describe(o))
			}
			by[key] = n.ID
		}
	}
	return nil
}

// applyAll applies the objects of all resolved resources, also after one was refused. It returns the first refusal.
func (p *pass) applyAll(walked *graph.Pass) (refused error) {
	for _, n := range walked.Nodes {
		if n.State != graph.Resolved || n.External {
			continue
		}
		var observed []graph.Object
		before := p.api.Revision()
		for _, desired := range n.Desired {
			if err := p.apply(n, desired); err != nil && refused == nil {
				refused = Refusal{graph.Describe(desired), err}
			}
		}
		if p.api.Revision() == before {
			continue
		}
		for _, desired := range n.Desired {
			if live, exists := p.api.View().Object(KeyOf(p.api.View(), desired)); exists {
				observed = append(observed, Document(live))
			}
		}
		walked.Observe(n, observed)
	}
	return refused
}
