package pods

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// countedSince is since when a set has had as many Ready pods as now; the earliest time if the run does not show it.
func countedSince(s *Snapshot, set *appsv1.StatefulSet) time.Duration {
	changed := s.Last(store.StatefulSet.String(), snapshot.NameOf(set), func(e *record.Event) bool {
		change, _ := e.Data.(trace.SetChange)
		return change.Ready
	})
	if changed == nil {
		return math.MinInt64
	}
	return changed.At
}

// waitsFor begins a finding about a set that is held up by a pod which is stuck itself; nil if that pod is not.
func waitsFor(s *Snapshot, earlier Earlier, set *appsv1.StatefulSet, pod *corev1.Pod) *Finding {
	if pod == nil {
		return nil
	}
	blocker := earlier.Of(stuck.ObjectOf(pod))
	if blocker == nil {
		return nil
	}
	until := cmp.Or(blocker.UntilOf, blocker.Until)
	return &Finding{
		State: stuck.ReadyOf(set), Since: max(blocker.Since, countedSince(s, set)), Forever: blocker.Forever, Until: until, From: slices.Clone(blocker.From), Accused: blocker.Accused,
		Source: inspect.Ordered.Source, Cure: []Cure{stuck.FixFirst(stuck.ObjectOf(pod), " ("+blocker.State+"): the set then continues")},
	}
}

// OrderedCreation reports sets that make no further pods because a lower one is not Ready.
func OrderedCreation(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		blocker := s.LowestUnready(set)
		f := waitsFor(s, earlier, set, blocker)
		if root := earlier.Of(stuck.ObjectOf(set)); f == nil || stuck.Parallel(set) || root != nil && stuck.Is[stuck.SteadyGoal](root.Goal) { // a set that is scaled back and forth loses its new pods anyway
			continue
		}
		later := slices.DeleteFunc(s.Absent(set), func(name string) bool { return name < blocker.Name && len(name) <= len(blocker.Name) })
		if len(later) == 0 {
			continue
		}
		f.Cite(inspect.Ordered, ". ", fmt.Sprintf("%s is %s, so these pods wait: %s.",
			blocker.Name, snapshot.StateOf(blocker), strings.Join(later, ", ")))
		f.Links = []string{"https://github.com/kubernetes/kubernetes/issues/67250"}
		var names *corev1.Service
		if s.RunsRaft(set) || s.ReportsState(set) {
			names, _ = store.Get[*corev1.Service](s.View, set.Namespace, set.Spec.ServiceName)
		}
		f.Goal, f.Related = stuck.CreatedGoal{Pods: later}, []string{stuck.ObjectOf(blocker)}
		if !nodes.CrowdedOut(earlier, snapshot.NameOf(blocker)) {
			again, files := stuck.AllAtOnce(s, set, identity.Replicas(set), names)
			f.Cure, f.Files = append(f.Cure, again), files
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), *f))
	}
	return found
}

// UnavailableYet reports sets that wait for minReadySeconds to go by.
func UnavailableYet(s *Snapshot) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		least := time.Duration(set.Spec.MinReadySeconds) * time.Second
		if least == 0 || !hasMoreToDo(s, set) {
			continue
		}
		for _, pod := range s.PodsOf(set) {
			ready := condition.Pod(&pod.Status, corev1.PodReady)
			if !snapshot.Settled(pod) || s.Since(ready.LastTransitionTime.Time)+least-s.At < stuck.UsualPatience {
				continue
			}
			var from []int
			if e := s.LastAbout("Pod", snapshot.NameOf(pod), trace.VerbUpdate, trace.ReasonReady); e != nil {
				from = []int{e.Seq}
			}
			found = append(found, stuck.Complete(s, stuck.ObjectOf(set), Finding{
				From: from, State: stuck.ReadyOf(set), Since: s.Since(ready.LastTransitionTime.Time),
				Rule:   fmt.Sprintf("A pod is available once it has been Ready for minReadySeconds, here %d. The set does nothing more until %s is available.", set.Spec.MinReadySeconds, pod.Name),
				Source: "pkg/controller/statefulset/stateful_set_utils.go:isRunningAndAvailable",
				Until:  pod.Name + " is available" + s.When(" at ", s.Since(ready.LastTransitionTime.Time)+least),
				Links:  []string{"https://github.com/kubernetes/kubernetes/issues/119234"},
				Cure:   []Cure{stuck.Typed(kubecmd.On(set).Patch(`{"spec":{"minReadySeconds":0}}`), `continues at once, with less certainty that new pods work`)},
			}))
			break
		}
	}
	return found
}

// hasMoreToDo reports whether a set has pods to make, to replace or to delete.
func hasMoreToDo(s *Snapshot, set *appsv1.StatefulSet) bool {
	return len(s.Absent(set)) > 0 || len(s.Outdated(set)) > 0 || slices.ContainsFunc(s.PodsOf(set), func(pod *corev1.Pod) bool { return !snapshot.Wanted(set, pod) })
}

// ScaleDown reports sets that cannot get rid of the pods above the wanted ordinals.
func ScaleDown(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		above := slices.DeleteFunc(s.PodsOf(set), func(pod *corev1.Pod) bool { return snapshot.Wanted(set, pod) })
		if stuck.Parallel(set) || len(above) == 0 {
			continue
		}
		highest := above[len(above)-1]
		first := highest // the lowest of them that is not settled
		if at := slices.IndexFunc(above, func(pod *corev1.Pod) bool { return !snapshot.Settled(pod) }); at >= 0 {
			first = above[at]
		}
		f := waitsFor(s, earlier, set, s.LowestUnready(set))
		switch {
		case f != nil:
			f.Rule = fmt.Sprintf("OrderedReady: a scale-down deletes no pod while a pod that stays is not Ready. %s waits for %s.", highest.Name, s.LowestUnready(set).Name)
			f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(highest).Delete(), "the set does not recreate the pod because its ordinal is no longer wanted"))
		case snapshot.Settled(highest):
			continue
		case highest.DeletionTimestamp == nil && first != highest:
			if f = waitsFor(s, earlier, set, first); f == nil {
				continue
			}
			f.Rule = fmt.Sprintf("OrderedReady: a scale-down deletes the highest pod first. It deletes a pod that is not Ready only if no lower pod that is being removed is in the same state. %s and %s are both not Ready, so "+
				"neither is ever deleted.", first.Name, highest.Name)
			f.Cure = []Cure{stuck.Typed(kubecmd.On(highest).Delete(), "the pod is not recreated"), stuck.Typed(kubecmd.On(first).Delete()),
				stuck.FixOf(stuck.ObjectOf(first), " and "+stuck.ObjectOf(highest)+" first: the set then continues")}
		default:
			if f = waitsFor(s, earlier, set, highest); f == nil || highest.DeletionTimestamp == nil {
				continue
			}
			f.Rule = fmt.Sprintf("OrderedReady: a scale-down removes one pod at a time and waits until %s, which is Terminating, is gone.", highest.Name)
		}
		f.Source = "pkg/controller/statefulset/stateful_set_control.go:processCondemned"
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), *f))
	}
	return found
}

// ControllerDown reports sets whose controller does not do what is to be done for them.
func ControllerDown(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		f := Finding{State: stuck.ReadyOf(set), Forever: true, Source: stuck.ComponentSource}
		if !stuck.BlameOutage(s, &f, "kube-controller-manager", "The StatefulSet controller creates, replaces and deletes the pods of a set") || earlier.Of(stuck.ObjectOf(set)) != nil {
			continue
		}
		changed := s.LastWork(set)
		unseen := set.Status.ObservedGeneration < set.Generation
		if changed == nil || !s.Impatient(changed.At) || !unseen && !hasMoreToDo(s, set) ||
			s.LowestUnready(set) != nil {
			continue
		}
		f.Since, f.From = max(changed.At, s.Event(f.Accused).At), append(f.From, changed.Seq)
		if missing := s.Absent(set); len(missing) > 0 {
			f.Details = append(f.Details, "not created: "+strings.Join(missing, ", "))
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), f))
	}
	return found
}
