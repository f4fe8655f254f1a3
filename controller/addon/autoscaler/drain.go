package autoscaler

import (
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"statefulsim/controller/store"
)

// removal is a node that is being removed.
type removal struct {
	drained bool          // it had pods when its removal began
	next    time.Time     // when to continue
	until   time.Time     // when the present part is given up; zero: nothing was done yet
	evict   []*corev1.Pod // still to be evicted
	ending  []*corev1.Pod // evicted, and perhaps still there
}

// remove begins to remove nodes, with a taint that keeps pods away: ten at a time, and one of those whose pods have to move
// (pkg/core/scaledown/budgets/budgets.go:CropNodes, actuation/actuator.go:taintNodesSync).
func (a *Autoscaler) remove(ripe []*corev1.Node, cache *store.View, api *store.Client) error {
	var errs []error
	drains := false
	for _, r := range a.leaving {
		drains = drains || r.drained
	}
	for _, drained := range []bool{false, true} {
		for _, node := range ripe {
			pods := movable(node.Name, cache, api.Now)
			if len(pods) > 0 != drained || len(a.leaving) == mostRemovals || drained && drains ||
				slices.ContainsFunc(pods, func(p *corev1.Pod) bool { return p.Annotations[safeToEvict] == whenCompleted }) {
				continue
			}
			drains = drains || drained
			errs = append(errs, mark(node.Name, removalTaint, corev1.TaintEffectNoSchedule, true, api))
			a.leaving[node.Name] = &removal{drained: drained, next: api.Now.Add(deleteDelay)}
			delete(a.unneeded, node.Name)
			api.Event(node, corev1.EventTypeNormal, "ScaleDown", "marked the node as toBeDeleted/unschedulable")
		}
	}
	return errors.Join(errs...)
}

// empty evicts the pods of a node, waits for their end, and has the machine deleted. If that fails, the node stays
// (pkg/core/scaledown/actuation/actuator.go:deleteNodesAsync, delete_in_batch.go).
func (a *Autoscaler) empty(name string, cache *store.View, api *store.Client) error {
	r := a.leaving[name]
	if api.Now.Before(r.next) {
		return nil
	}
	node, _ := store.Get[*corev1.Node](cache, "", name)
	event := func(kind, reason, message string) {
		if node != nil {
			api.Event(node, kind, reason, message)
		}
	}
	switch done, err := r.goOn(name, api); {
	case err != nil:
		delete(a.leaving, name)
		what := "failed to delete empty node: "
		if r.drained {
			what = "failed to drain and delete node: "
		}
		event(corev1.EventTypeWarning, "ScaleDownFailed", what+err.Error())
		return mark(name, removalTaint, "", false, api)
	case done:
		delete(a.leaving, name)
		a.cloud.Remove(name)
		event(corev1.EventTypeNormal, "ScaleDown", "nodes removed by cluster autoscaler")
	}
	return nil
}

// goOn reports whether the node is empty (drain.go:DrainNode, evictPod, waitPodsToDisappear).
func (r *removal) goOn(name string, api *store.Client) (done bool, err error) {
	if r.until.IsZero() {
		if err := r.begin(name, api); err != nil {
			return false, err
		}
	}
	if len(r.evict) > 0 {
		if err := r.evictPods(name, api); err != nil || len(r.evict) > 0 {
			return false, err
		}
		r.until = api.Now.Add(longestGrace + headroom)
	}
	r.ending = slices.DeleteFunc(r.ending, func(pod *corev1.Pod) bool {
		live, there := store.Get[*corev1.Pod](api.View(), pod.Namespace, pod.Name)
		return !there || live.Spec.NodeName != name
	})
	if len(r.ending) > 0 && !api.Now.Before(r.until) {
		//lint:ignore ST1005 the autoscaler writes it so
		return false, fmt.Errorf("Failed to drain node /%s: pods remaining after timeout", name)
	}
	r.next = api.Now.Add(endLook)
	return len(r.ending) == 0, nil
}

// begin looks at the node's pods again: the cluster may have changed since the decision.
func (r *removal) begin(name string, api *store.Client) error {
	pods := movable(name, api.View(), api.Now)
	if why := budgetsOf(api.View()).keep(pods, api.Now); why != "" {
		return fmt.Errorf("GetPodsToMove for %q returned error: %s", name, why)
	}
	if !r.drained && len(pods) > 0 {
		return fmt.Errorf("failed to delete empty node %q, new pods scheduled", name)
	}
	r.evict, r.until = pods, api.Now.Add(evictionTries)
	for _, pod := range pods {
		api.Event(pod, corev1.EventTypeNormal, "ScaleDown", "deleting pod for node scale down")
	}
	return nil
}

// evictPods tries to evict the pods that are left. Budgets may refuse that for two minutes.
func (r *removal) evictPods(name string, api *store.Client) error {
	var refused []*corev1.Pod
	var errs []error
	for _, pod := range r.evict {
		grace := int64(corev1.DefaultTerminationGracePeriodSeconds)
		if own := pod.Spec.TerminationGracePeriodSeconds; own != nil {
			grace = min(*own, int64(longestGrace/time.Second))
		}
		err := api.Evict(pod.Namespace, pod.Name, store.DeleteOptions{GracePeriodSeconds: &grace})
		if err != nil && !apierrors.IsNotFound(err) {
			refused = append(refused, pod)
			errs = append(errs, fmt.Errorf("failed to evict pod %s/%s within allowed timeout (last error: %w)", pod.Namespace, pod.Name, err))
			continue
		}
		r.ending = append(r.ending, pod)
	}
	r.evict, r.next = refused, api.Now.Add(evictionRetry)
	if len(refused) == 0 || api.Now.Before(r.until) {
		return nil
	}
	for _, pod := range refused {
		api.Event(pod, corev1.EventTypeWarning, "ScaleDownFailed", "failed to delete pod for ScaleDown")
	}
	//lint:ignore ST1005 the autoscaler writes it so
	return fmt.Errorf("Failed to drain node /%s, due to following errors: %v", name, errs)
}
