package autoscaler

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/component-helpers/resource"

	"statefulsim/controller/scheduler"
	"statefulsim/controller/store"
)

// shrink records which nodes are not needed, and begins to remove those that have not been needed for long enough. A node whose pods
// cannot move is not looked at again for five minutes (pkg/core/scaledown/planner/planner.go:categorizeNodes).
func (a *Autoscaler) shrink(waits bool, cache *store.View, api *store.Client) error {
	unneeded := map[string]time.Time{}
	var idle []*corev1.Node
	left := budgetsOf(cache)
	for _, node := range a.candidates(cache, api.Now) {
		if api.Now.Before(a.spared[node.Name]) || node.Annotations[keepsNode] == "true" || utilization(node, cache, api.Now) > usedEnough {
			continue
		}
		pods := movable(node.Name, cache, api.Now)
		if left.keep(pods, api.Now) != "" || !fitWithout(append(idle[:len(idle):len(idle)], node), cache, api.Now) {
			a.spared[node.Name] = api.Now.Add(recheck)
			continue
		}
		left.spend(pods)
		idle = append(idle, node)
		if unneeded[node.Name] = a.unneeded[node.Name]; unneeded[node.Name].IsZero() {
			unneeded[node.Name] = api.Now
		}
	}
	a.unneeded = unneeded
	var err error
	if !waits && !api.Now.Before(a.added.Add(a.options.DelayAfterAdd)) {
		err = a.remove(a.ripe(idle, api.Now), cache, api)
	}
	return errors.Join(err, a.markCandidates(cache, api))
}

// candidates returns the nodes of groups that may shrink, without those that are being removed or have not started yet. Nodes without
// pods come first, as removing them costs nothing, and then those that were not needed before
// (pkg/processors/nodes/pre_filtering_processor.go:GetScaleDownCandidates, scaledowncandidates/scale_down_candidates_sorting_processor.go).
func (a *Autoscaler) candidates(cache *store.View, now time.Time) (all []*corev1.Node) {
	for _, g := range a.cloud.Groups() {
		if g.Size <= g.Min {
			continue
		}
		for _, name := range g.Nodes {
			if node, ok := store.Get[*corev1.Node](cache, "", name); ok && a.leaving[name] == nil && !starting(node, now) {
				all = append(all, node)
			}
		}
	}
	turn := func(n *corev1.Node) int {
		switch {
		case len(movable(n.Name, cache, now)) == 0:
			return 0
		case !a.unneeded[n.Name].IsZero():
			return 1
		}
		return 2
	}
	slices.SortStableFunc(all, func(x, y *corev1.Node) int { return cmp.Compare(turn(x), turn(y)) })
	return all
}

// ripe returns the nodes that have not been needed for long enough, as many as their groups can spare. A node that is not Ready has to
// be unneeded for longer (pkg/core/scaledown/unneeded/nodes.go:unremovableReason).
func (a *Autoscaler) ripe(idle []*corev1.Node, now time.Time) (ripe []*corev1.Node) {
	spare, groupOf := map[string]int{}, map[string]string{}
	for _, g := range a.cloud.Groups() {
		spare[g.Name] = g.Size - g.Min
		for _, name := range g.Nodes {
			groupOf[name] = g.Name
			if a.leaving[name] != nil {
				spare[g.Name]--
			}
		}
	}
	for _, node := range idle {
		enough := a.options.Unneeded
		if !usable(node) {
			enough = unreadyTime
		}
		if group := groupOf[node.Name]; now.Sub(a.unneeded[node.Name]) >= enough && spare[group] > 0 {
			spare[group]--
			ripe = append(ripe, node)
		}
	}
	return ripe
}

// markCandidates gives unneeded nodes a taint that makes the scheduler prefer others, and takes it from those that are needed again
// (pkg/core/scaledown/actuation/softtaint.go:UpdateSoftDeletionTaints).
func (a *Autoscaler) markCandidates(cache *store.View, api *store.Client) error {
	var errs []error
	changes := 0
	for _, needed := range []bool{true, false} {
		for _, g := range a.cloud.Groups() {
			for _, name := range g.Nodes {
				node, ok := store.Get[*corev1.Node](cache, "", name)
				if !ok || a.leaving[name] != nil || a.unneeded[name].IsZero() != needed || tainted(node, candidateTaint) != needed || changes == mostSoftTaints {
					continue
				}
				changes++
				errs = append(errs, mark(name, candidateTaint, corev1.TaintEffectPreferNoSchedule, !needed, api))
			}
		}
	}
	return errors.Join(errs...)
}

func tainted(node *corev1.Node, key string) bool {
	return slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == key })
}

// mark sets or removes a taint of a node.
func mark(name, key string, effect corev1.TaintEffect, set bool, api *store.Client) error {
	live, ok := store.Get[*corev1.Node](api.View(), "", name)
	if !ok {
		return nil
	}
	update := live.DeepCopy()
	update.Spec.Taints = slices.DeleteFunc(update.Spec.Taints, func(t corev1.Taint) bool { return t.Key == key })
	if set {
		update.Spec.Taints = append(update.Spec.Taints, corev1.Taint{Key: key, Value: fmt.Sprint(api.Now.Unix()), Effect: effect})
	}
	_, err := api.Update(update)
	return err
}

// fitWithout reports whether the pods of some nodes would all fit on the others.
func fitWithout(nodes []*corev1.Node, cache *store.View, now time.Time) bool {
	trial := scheduler.NewTrial(cache)
	for _, node := range nodes {
		trial.RemoveNode(node.Name)
	}
	for _, node := range nodes {
		for _, pod := range movable(node.Name, cache, now) {
			moved := pod.DeepCopy()
			moved.Spec.NodeName = ""
			if pod.Annotations[safeToEvict] != whenCompleted && trial.Place(moved) == "" {
				return false
			}
		}
	}
	return true
}

// utilization returns the part of a node's CPU or memory that its pods request, whichever is larger
// (pkg/simulator/utilization/info.go:Calculate).
func utilization(node *corev1.Node, cache *store.View, now time.Time) (most float64) {
	for _, what := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
		asked := 0.0
		for pod := range store.PodsOn(cache, node.Name) {
			if !ignored(pod, now) {
				requests := resource.PodRequests(pod, resource.PodResourcesOptions{})
				asked += requests.Name(what, "").AsApproximateFloat64()
			}
		}
		if has := node.Status.Allocatable.Name(what, "").AsApproximateFloat64(); has > 0 {
			most = max(most, asked/has)
		}
	}
	return most
}
