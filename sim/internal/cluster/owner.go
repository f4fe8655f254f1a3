package cluster

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
)

// Programs in a set's pods may watch the spec of the set, for the number of members and whether their own ordinal is still needed.

// tellOwned schedules the delivery of a change in a set's spec to its pods.
func (c *Cluster) tellOwned(change store.Change) {
	was, _ := change.Old.(*appsv1.StatefulSet)
	is, _ := change.New.(*appsv1.StatefulSet)
	if was != nil && is != nil && is.Generation == was.Generation && (is.DeletionTimestamp == nil) == (was.DeletionTimestamp == nil) &&
		is.Annotations[lang.AskFenced] == was.Annotations[lang.AskFenced] {
		return
	}
	var pods []*Sandbox
	for _, m := range c.Machines {
		for _, s := range m.Pods {
			if s.Set == change.Key() {
				pods = append(pods, s)
			}
		}
	}
	slices.SortFunc(pods, func(a, b *Sandbox) int {
		return cmp.Or(strings.Compare(a.Pod.Name, b.Pod.Name), strings.Compare(string(a.Pod.UID), string(b.Pod.UID)))
	})
	for _, s := range pods {
		s.hearOfOwner()
	}
}

// hearOfOwner delivers the present state of its set to the pod after the watch latency. It retries while the pod is cut off.
func (s *Sandbox) hearOfOwner() {
	c := s.Machine.Cluster
	c.After(c.Latency("watch", "set of "+s.Name())+c.Slowness(APIServer), func() {
		switch {
		case s.Machine.Pods[s.Pod.UID] != s: // it was removed
		case !c.reaches(s.Place):
			c.After(firstRelist, s.hearOfOwner)
		default:
			s.owner, _ = store.Get[*appsv1.StatefulSet](c.Store.View(), s.Set.Namespace, s.Set.Name)
			s.obeyFence()
			if p := s.Processes[s.Main]; p != nil && p.booted {
				p.whenRunning(p.setChanged)
			}
		}
	})
}

// setChanged notifies the program of a change in its set.
func (p *Process) setChanged() {
	if watcher, is := p.Program.(workload.Watcher); is && !p.Ended {
		watcher.SetChanged()
	}
}
