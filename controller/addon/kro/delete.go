package kro

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"statefulsim/controller/addon/kro/graph"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
)

// owned returns the objects that the instance has applied and that still belong to it, and forgets the others.
func (p *pass) owned() (all []store.Object) {
	p.children[p.key] = slices.DeleteFunc(p.children[p.key], func(key store.Key) bool {
		obj, exists := p.api.View().Object(key)
		if exists = exists && Owns(p.key, obj); exists {
			p.watch(key, p.key)
			all = append(all, obj)
		}
		return !exists
	})
	return all
}

// prune deletes what the instance no longer includes, in the reverse order of the graph. Source: instance/resources.go:pruneOrphans.
func (p *pass) prune(g *graph.Graph) error {
	position := func(obj store.Object) uint { // what the graph does not have comes last
		return uint(slices.IndexFunc(g.Resources, func(r *graph.Resource) bool { return r.ID == obj.GetLabels()[nodeLabel] }))
	}
	orphans := slices.DeleteFunc(p.owned(), func(obj store.Object) bool { return slices.Contains(p.wanted, store.KeyOf(obj)) })
	slices.SortStableFunc(orphans, func(a, b store.Object) int { return cmp.Compare(position(b), position(a)) })
	return p.remove(orphans, ReasonPruned, ", which "+named(p.instance)+" no longer includes")
}

func (p *pass) remove(objects []store.Object, reason, why string) error {
	objects = slices.DeleteFunc(slices.Clone(objects), func(obj store.Object) bool { return obj.GetDeletionTimestamp() != nil })
	if len(objects) > 0 {
		p.log(p.instance, reason, "deletes "+allNamed(objects)+why, Deleted(objects))
	}
	for _, obj := range objects {
		if err := p.api.Delete(store.KeyOf(obj), store.DeleteOptions{UID: obj.GetUID()}); err != nil {
			return err
		}
	}
	return nil
}

// delete deletes the highest layer that is left, and lets the instance go after the last one. An object counts as gone when the API server has
// removed it, which for a StatefulSet is before its pods have ended. Source: instance/deletion.go.
func (p *pass) delete() (time.Duration, error) {
	left := p.owned()
	if len(left) == 0 {
		delete(p.children, p.key)
		next := p.instance.DeepCopyObject().(store.Object)
		next.SetFinalizers(slices.DeleteFunc(next.GetFinalizers(), func(name string) bool { return name == Finalizer }))
		_, err := p.api.Update(next)
		return 0, err
	}
	highest := layerOf(slices.MaxFunc(left, func(a, b store.Object) int { return layerOf(a) - layerOf(b) }))
	left = slices.DeleteFunc(left, func(obj store.Object) bool { return layerOf(obj) < highest })
	if err := p.remove(left, ReasonRemoved, ""); err != nil {
		return 0, err
	}
	return requeue, p.report(nil, verdict{state: Deleting, reason: "UnderDeletion", message: "deleting " + allNamed(left)})
}

func layerOf(obj store.Object) int {
	layer, _ := strconv.Atoi(obj.GetAnnotations()[layerNote]) // without one it goes last
	return layer
}

func allNamed(objects []store.Object) string {
	names := make([]string, len(objects))
	for i, obj := range objects {
		names[i] = named(obj)
	}
	return words.And(names)
}
