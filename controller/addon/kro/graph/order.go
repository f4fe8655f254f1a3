package graph

import (
	"slices"
	"strings"
)

// ordered returns the resources so that each comes after those that it needs, and otherwise as in the file. It sets their layers.
// Source: graph/dag/dag.go:TopologicalSort.
func (c *compiler) ordered(left []*Resource) (order []*Resource) {
	for len(left) > 0 {
		next := slices.IndexFunc(left, func(r *Resource) bool { return firstNeeded(r, left) == nil })
		if next < 0 {
			c.cycle(left)
			return nil
		}
		order, left = append(order, left[next]), slices.Delete(left, next, next+1)
	}
	setLayers(order)
	return order
}

// firstNeeded returns the first of some resources that r needs, or nil.
func firstNeeded(r *Resource, among []*Resource) *Resource {
	for _, other := range among {
		if slices.Contains(r.Needs, other.ID) {
			return other
		}
	}
	return nil
}

// cycle reports a cycle among resources of which each needs another one.
func (c *compiler) cycle(left []*Resource) {
	var ids []string
	r := left[0]
	for ; !slices.Contains(ids, r.ID); r = firstNeeded(r, left) {
		ids = append(ids, r.ID)
	}
	ids = append(ids[slices.Index(ids, r.ID):], r.ID)
	c.wrong(r.path()+".id", "the resources refer to each other in a cycle: "+strings.Join(ids, " → "), "build one of the names from schema instead")
}

// setLayers puts all resources that nothing needs into the highest layer, and every other one below all that need it.
// Source: graph/graph.go:applyOrdersForDAG.
func setLayers(order []*Resource) {
	below, lowest := map[string]int{}, 0
	for _, r := range slices.Backward(order) {
		lowest = max(lowest, below[r.ID])
		for _, id := range r.Needs {
			below[id] = max(below[id], below[r.ID]+1)
		}
	}
	for _, r := range order {
		r.Layer = lowest + 1 - below[r.ID]
	}
}
