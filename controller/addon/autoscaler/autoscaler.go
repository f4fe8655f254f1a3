// Package autoscaler is the cluster autoscaler: it adds nodes for pods that fit on none, and removes nodes that are not needed.
// The rules are those of its source (kubernetes-sigs/cluster-autoscaler) and the times are its defaults.
package autoscaler

import (
	"errors"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
)

const (
	scanInterval    = 10 * time.Second // between two scans (--scan-interval)
	recheck         = 5 * time.Minute  // until a node that cannot be emptied is looked at again (--unremovable-node-recheck-timeout)
	mostRemovals    = 10               // nodes that are removed at the same time (--max-scale-down-parallelism)
	usedEnough      = 0.5              // nodes with more than this part of their CPU or memory requested stay (--scale-down-utilization-threshold)
	newPods         = 2 * time.Second  // while all unschedulable pods are younger, more may come (static_autoscaler.go:unschedulablePodTimeBuffer)
	systemPods      = time.Hour        // after which pods of the system move without a budget (--blocking-system-pod-distruption-timeout)
	longTerminating = 30 * time.Second // beyond its grace period, after which a pod no longer counts (drain.go:PodLongTerminatingExtraThreshold)
	mostSoftTaints  = 10               // changes of soft taints in one scan (--max-bulk-soft-taint-count)
	lowestPriority  = -10              // pods with a lower one may be killed, and get no new nodes (--expendable-pods-priority-cutoff)
	unreadyTime     = 20 * time.Minute // how long a node that is not Ready must be unneeded before it is removed (--scale-down-unready-time)
	fewUnready      = 3                // nodes that are not Ready, with which the cluster still is healthy (--ok-total-unready-count) …
	mostUnready     = 0.45             // … and above which part of all nodes it is not (--max-total-unready-percentage)
	evictionTries   = 2 * time.Minute  // how long evictions are retried (--max-pod-eviction-time)
	evictionRetry   = 10 * time.Second // between two attempts to evict a pod (drain.go:DefaultEvictionRetryTime)
	longestGrace    = 10 * time.Minute // how long pods may take to end (--max-graceful-termination-sec) …
	headroom        = 30 * time.Second // … and how much longer their end may take (drain.go:DefaultPodEvictionHeadroom)
	endLook         = 5 * time.Second  // between two looks whether they have ended
	startupTime     = 15 * time.Minute // how long a new node may take to be Ready (--max-node-startup-time)
	deleteDelay     = 5 * time.Second  // between the taint and the deletion of a node (--node-delete-delay-after-taint)
	removalTaint    = "ToBeDeletedByClusterAutoscaler"
	candidateTaint  = "DeletionCandidateOfClusterAutoscaler"
	keepsNode       = "cluster-autoscaler.kubernetes.io/scale-down-disabled"
	safeToEvict     = "cluster-autoscaler.kubernetes.io/safe-to-evict"
	whenCompleted   = "on-completion"
	safeLocalVolume = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes"
)

// Options are the flags that a scenario sets.
type Options struct {
	Unneeded      time.Duration // how long a node must be unneeded before it is removed
	DelayAfterAdd time.Duration // how long no node is removed after one was added
}

// Group is a group of identical nodes whose size can change.
type Group struct {
	Name     string
	Size     int // including nodes that have not joined yet
	Min, Max int
	Nodes    []string     // those that have joined
	Template *corev1.Node // a future node
}

// Cloud creates and deletes the machines of groups.
type Cloud interface {
	Groups() []Group
	Add(group string, nodes int)
	Remove(node string)
}

// Autoscaler changes the size of a cluster.
type Autoscaler struct {
	options Options
	cloud   Cloud
	choose  func(about string, n int) int

	started  bool
	next     time.Time            // the next scan
	added    time.Time            // when nodes were added last
	unneeded map[string]time.Time // since when nodes have not been needed
	spared   map[string]time.Time // until when nodes that cannot be emptied are not looked at
	leaving  map[string]*removal
}

// New returns an autoscaler. choose picks one of n groups that are equally suitable.
func New(o Options, cloud Cloud, choose func(about string, n int) int) *Autoscaler {
	return &Autoscaler{options: o, cloud: cloud, choose: choose, unneeded: map[string]time.Time{}, spared: map[string]time.Time{}, leaving: map[string]*removal{}}
}

var pass = store.Key{Kind: store.Node}

// Keys triggers the first scan, and another one at once when a pod fits on no node (pkg/loop/trigger.go:Wait). Others follow by themselves.
func (a *Autoscaler) Keys(change store.Change, _ *store.View) []store.Key {
	before, _ := change.Old.(*corev1.Pod)
	after, isPod := change.New.(*corev1.Pod)
	if a.started && !(isPod && waits(after) && (before == nil || !waits(before))) {
		return nil
	}
	a.started, a.next = true, time.Time{}
	return []store.Key{pass}
}

// Reconcile scans the cluster if that is due, and continues to empty the nodes that are being removed.
func (a *Autoscaler) Reconcile(_ store.Key, cache *store.View, api *store.Client) (again time.Duration, err error) {
	var errs []error
	for _, name := range slices.Sorted(maps.Keys(a.leaving)) {
		errs = append(errs, a.empty(name, cache, api))
	}
	if !api.Now.Before(a.next) {
		a.next = api.Now.Add(scanInterval)
		if healthy(cache, api.Now) {
			errs = append(errs, a.shrink(a.grow(cache, api), cache, api))
		} else {
			clear(a.unneeded)
		}
	}
	again = a.next.Sub(api.Now)
	for _, r := range a.leaving {
		again = min(again, max(r.next.Sub(api.Now), time.Millisecond))
	}
	return again, errors.Join(errs...)
}

// healthy reports whether enough nodes are Ready. Otherwise the autoscaler does nothing (pkg/clusterstate/clusterstate.go:IsClusterHealthy).
func healthy(cache *store.View, now time.Time) bool {
	nodes, unready := 0, 0
	for node := range store.All[*corev1.Node](cache) {
		nodes++
		if !usable(node) && !starting(node, now) {
			unready++
		}
	}
	return unready <= fewUnready || float64(unready) <= mostUnready*float64(nodes)
}

// grow adds nodes if that helps unschedulable pods. It reports whether it waits for more pods; no node may be removed then
// (pkg/core/static_autoscaler.go:shouldScaleUp, pkg/core/scaleup/orchestrator/orchestrator.go:ScaleUp).
func (a *Autoscaler) grow(cache *store.View, api *store.Client) bool {
	pending := unschedulable(cache)
	if len(pending) == 0 {
		return false
	}
	groups := a.cloud.Groups()
	trial := soon(groups, cache, api.Now)
	pending = slices.DeleteFunc(pending, func(pod *corev1.Pod) bool { return trial.Place(pod) != "" })
	if len(pending) > 0 && !slices.ContainsFunc(pending, func(pod *corev1.Pod) bool { return api.Now.Sub(pod.CreationTimestamp.Time) >= newPods }) {
		return true
	}
	var options []option
	for i := range groups {
		if o := estimate(&groups[i], soon(groups, cache, api.Now), pending); o.nodes > 0 {
			options = append(options, o)
		}
	}
	if len(options) == 0 {
		for _, pod := range pending {
			api.Event(pod, corev1.EventTypeNormal, "NotTriggerScaleUp", "pod didn't trigger scale-up: "+refusals(pod, groups, cache))
		}
		return false
	}
	options = leastWaste(options)
	o := options[a.choose("expander", len(options))]
	a.added, a.next = api.Now, api.Now.Add(time.Millisecond) // the other pods are considered at once
	a.cloud.Add(o.group.Name, o.nodes)
	for _, pod := range o.pods {
		api.Event(pod, corev1.EventTypeNormal, "TriggeredScaleUp", o.String())
	}
	return false
}

// unschedulable returns the pods that the scheduler has given up on for now.
func unschedulable(cache *store.View) (pods []*corev1.Pod) {
	for pod := range store.All[*corev1.Pod](cache) {
		if waits(pod) {
			pods = append(pods, pod)
		}
	}
	return pods
}

func waits(pod *corev1.Pod) bool {
	c := condition.Pod(&pod.Status, corev1.PodScheduled)
	return pod.Spec.NodeName == "" && pod.DeletionTimestamp == nil && c != nil && c.Status == corev1.ConditionFalse &&
		c.Reason == corev1.PodReasonUnschedulable && !expendable(pod)
}
