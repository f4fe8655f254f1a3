package bugs

import (
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/statefulset"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/invariants"
)

var controllerBugs = []Bug{
	{"set-takes-running-for-ready",
		"The StatefulSet controller continues as soon as a pod is running, without waiting until it is Ready.",
		"ordered-creation", plantRosyView},
	{"set-takes-neighbours-claim",
		"The StatefulSet controller gives a recreated pod the claim of the next lower ordinal.",
		"pod-keeps-claims", plantNeighboursClaim},
	{"set-shrinks-from-below", "When a StatefulSet is scaled down, the lowest surplus ordinal is deleted first.",
		"ordered-scale-down", plantShrinkingFromBelow},
	{"set-updates-two-at-once", "A rolling update takes down two pods at once.",
		"ordered-update", plantUpdateOfTwo},
	{"set-deletes-by-force",
		"The StatefulSet controller force-deletes a pod that has been terminating for two seconds.",
		"one-process-per-identity", plantForce},
	{"budget-allows-one-always", "The disruption controller allows one disruption even if the budget allows none.",
		"budget-respected", plantGenerousBudget},
}

func plantRosyView(c *cluster.Cluster) {
	wrap(c, invariants.StatefulSetController, func(_ *cluster.Controller, r cluster.Reconciler) cluster.Reconciler {
		return rosy{r}
	})
}

// rosy is a controller that sees every running pod as Ready.
type rosy struct{ cluster.Reconciler }

func (r rosy) Keys(change store.Change, cache *store.View) []store.Key {
	change.Old, change.New = seenReady(change.Old), seenReady(change.New)
	return r.Reconciler.Keys(change, cache)
}

func seenReady(obj store.Object) store.Object {
	pod, ok := obj.(*corev1.Pod)
	if !ok || pod.Status.Phase != corev1.PodRunning || condition.PodReady(pod) {
		return obj
	}
	seen := *pod
	condition.SetPod(&seen.Status, corev1.PodCondition{
		Type: corev1.PodReady, Status: corev1.ConditionTrue,
	}, pod.CreationTimestamp.Time)
	return &seen
}

// memberOf returns the pod that a write deletes, and its set. ok is false for any other write.
func memberOf(w *store.Write, view *store.View) (pod *corev1.Pod, set *appsv1.StatefulSet, ok bool) {
	if w.Verb != "delete" || w.Key.Kind != store.Pod {
		return nil, nil, false
	}
	pod, ok = store.Get[*corev1.Pod](view, w.Key.Namespace, w.Key.Name)
	if !ok {
		return nil, nil, false
	}
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil {
		return nil, nil, false
	}
	set, ok = store.Get[*appsv1.StatefulSet](view, pod.Namespace, owner.Name)
	return pod, set, ok
}

func plantNeighboursClaim(c *cluster.Cluster) {
	c.Bugs.Write = func(api *store.Client, write *store.Write) {
		pod, ok := write.Object.(*corev1.Pod)
		if !ok || write.Verb != "create" || c.Actor != invariants.StatefulSetController {
			return
		}
		own, ordinal := cluster.FirstClaim(pod), identity.Ordinal(pod)
		claim, known := store.Get[*corev1.PersistentVolumeClaim](api.View(), pod.Namespace, own)
		if !known || claim.Status.Phase != corev1.ClaimBound || ordinal == 0 {
			return
		}
		for i := range pod.Spec.Volumes {
			if source := pod.Spec.Volumes[i].PersistentVolumeClaim; source != nil && source.ClaimName == own {
				source.ClaimName = strings.TrimSuffix(own, strconv.Itoa(ordinal)) + strconv.Itoa(ordinal-1)
			}
		}
	}
}

func plantShrinkingFromBelow(c *cluster.Cluster) {
	c.Bugs.Write = func(api *store.Client, write *store.Write) {
		pod, set, ok := memberOf(write, api.View())
		end := 0
		if ok {
			end = identity.Start(set) + identity.Replicas(set)
		}
		if !ok || c.Actor != invariants.StatefulSetController || identity.Ordinal(pod) < end {
			return
		}
		for i := end; i < identity.Ordinal(pod); i++ {
			if _, there := store.Get[*corev1.Pod](api.View(), set.Namespace, statefulset.PodName(set.Name, i)); there {
				write.Key.Name = statefulset.PodName(set.Name, i)
				return
			}
		}
	}
}

func plantUpdateOfTwo(c *cluster.Cluster) {
	second := false
	c.Bugs.Write = func(api *store.Client, write *store.Write) {
		pod, set, ok := memberOf(write, api.View())
		if second || !ok || c.Actor != invariants.StatefulSetController ||
			cluster.RevisionOf(pod) == set.Status.UpdateRevision || identity.Ordinal(pod) == identity.Start(set) {
			return
		}
		second = true
		if err := api.Delete(write.Key, write.Options); err != nil {
			c.Fail("delete pod "+pod.Name, err)
		}
		second = false
		write.Key.Name = statefulset.PodName(set.Name, identity.Ordinal(pod)-1)
	}
}

func plantGenerousBudget(c *cluster.Cluster) {
	c.Bugs.Write = func(_ *store.Client, write *store.Write) {
		if budget, ok := write.Object.(*policyv1.PodDisruptionBudget); ok &&
			c.Actor == invariants.DisruptionController {
			budget.Status.DisruptionsAllowed = max(budget.Status.DisruptionsAllowed, 1)
		}
	}
}

func plantForce(c *cluster.Cluster) {
	wrap(c, invariants.StatefulSetController, func(_ *cluster.Controller, r cluster.Reconciler) cluster.Reconciler {
		return impatient{r}
	})
}

// impatient is a StatefulSet controller that force-deletes pods.
type impatient struct{ cluster.Reconciler }

func (i impatient) Reconcile(key store.Key, cache *store.View, api *store.Client) (time.Duration, error) {
	const patience = 2 * time.Second
	again, err := i.Reconciler.Reconcile(key, cache, api)
	for pod := range store.In[*corev1.Pod](cache, key.Namespace) {
		owner := metav1.GetControllerOfNoCopy(pod)
		if owner == nil || owner.Name != key.Name || pod.DeletionTimestamp == nil ||
			pod.DeletionGracePeriodSeconds == nil {
			continue
		}
		until := pod.DeletionTimestamp.Add(patience - time.Duration(*pod.DeletionGracePeriodSeconds)*time.Second)
		if wait := until.Sub(api.Now); wait > 0 {
			again = wait
			continue
		}
		// The pod may no longer exist.
		_ = api.Delete(store.KeyOf(pod), store.DeleteOptions{GracePeriodSeconds: new(int64(0)), UID: pod.UID})
	}
	return again, err
}
