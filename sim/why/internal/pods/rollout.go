package pods

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why/internal/stuck"
)

// BrokenRollout reports ordered rolling updates that wait for a pod which is not getting Ready.
func BrokenRollout(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		blocker := s.LowestUnready(set)
		if stuck.Parallel(set) || !s.Rolls(set) || blocker == nil {
			continue
		}
		f := waitsFor(s, earlier, set, blocker)
		if f == nil {
			continue
		}
		f.Links = []string{"https://github.com/kubernetes/kubernetes/issues/67250", "https://github.com/kubernetes/kubernetes/issues/60164"}
		f.Details = []string{RevisionOf(s, blocker, set)}
		if snapshot.Revision(blocker) == set.Status.UpdateRevision {
			f.From = append(f.From, s.TemplateChange(set))
		}
		switch {
		case blocker.DeletionTimestamp != nil:
			f.Rule = fmt.Sprintf("OrderedReady: a rolling update replaces one pod at a time and waits until %s, which is Terminating, is gone and recreated.", blocker.Name)
		case snapshot.Revision(blocker) != set.Status.UpdateRevision:
			f.Rule = fmt.Sprintf("OrderedReady: a rolling update continues only when every pod is Running and Ready. %s is not, although it is itself due to be replaced. Changing or reverting "+
				"the template does not help: nothing deletes the pod.", blocker.Name)
			f.Cure = []Cure{stuck.RecreateCure(blocker, "the new pod uses the current template"), BlockerFirst(blocker)}
		default:
			f.Rule = fmt.Sprintf("OrderedReady: a rolling update goes from the highest ordinal down and waits until %s, the last one replaced, is Running and Ready.", blocker.Name)
			if past := unasked(s, set, blocker); past != "" {
				f.Details = append(f.Details, past)
			}
			f.Cure = append(undoOf(s, set, blocker), BlockerFirst(blocker))
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), *f))
	}
	return found
}

// BlockerFirst is the cure of a rolling update that waits for a pod, if the pod needs a cure of its own.
func BlockerFirst(pod *corev1.Pod) Cure {
	return stuck.FixFirst(stuck.ObjectOf(pod), ": the rolling update then continues")
}

// ParallelRollout reports rolling updates under Parallel that have used up what may be unavailable.
func ParallelRollout(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		if !stuck.Parallel(set) || !s.Rolls(set) {
			continue
		}
		var blocker *corev1.Pod
		for _, pod := range s.PodsOf(set) {
			if snapshot.Wanted(set, pod) && !snapshot.Settled(pod) && earlier.Of(stuck.ObjectOf(pod)) != nil {
				blocker = pod // the highest of them: it was replaced first
			}
		}
		f := waitsFor(s, earlier, set, blocker)
		old := slices.DeleteFunc(s.Outdated(set), func(pod *corev1.Pod) bool { return identity.Ordinal(pod)-identity.Start(set) < identity.Partition(set) })
		if f == nil || len(old) == 0 {
			continue
		}
		f.Source = "pkg/controller/statefulset/stateful_set_control.go:updateStatefulSetAfterInvariantEstablished"
		f.Links = []string{"https://github.com/kubernetes/kubernetes/pull/137666", "https://github.com/prometheus-operator/prometheus-operator/issues/8205"}
		f.Details = []string{RevisionOf(s, blocker, set)}
		if blocker.DeletionTimestamp != nil {
			f.Source, f.Links = "pkg/controller/statefulset/stateful_set_control.go:processReplica", nil
			f.Rule = fmt.Sprintf("%s is Terminating. Its StatefulSet creates the new pod only when the old one is gone.", blocker.Name)
		} else if snapshot.Revision(blocker) != set.Status.UpdateRevision {
			f.Rule = "A rolling update takes down no more pods than maxUnavailable allows. Broken pods of the old revision count too, so the budget is used up before the first of them is replaced."
			f.Cure = []Cure{stuck.Typed(kubecmd.Named(store.Pod, set.Namespace, brokenOld(s, set)...).Delete(), "the new pods use the current template; their volumes are kept")}
		} else {
			f.From = append(f.From, s.TemplateChange(set))
			f.Rule = fmt.Sprintf("A rolling update waits while as many pods are unavailable as maxUnavailable allows (1 by default). %s already has the new template but is not available.", blocker.Name)
			if past := unasked(s, set, s.LowestUnready(set)); past != "" {
				f.Details = append(f.Details, past)
			}
			if f.Cure = stuck.RollForward(s, set); f.Cure == nil {
				f.Cure = []Cure{stuck.Typed(kubecmd.On(set).Undo(0), "or correct the template: under Parallel the broken pod is then replaced")}
			}
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), *f))
	}
	return found
}

// brokenOld names the pods of a set that are neither Ready nor of its newest template.
func brokenOld(s *Snapshot, set *appsv1.StatefulSet) (names []string) {
	for _, pod := range s.Outdated(set) {
		if !snapshot.Settled(pod) {
			names = append(names, pod.Name)
		}
	}
	return names
}

// held begins a finding about pods that keep an old template although nothing is wrong with them; nil while a rollout is on its way.
func held(s *Snapshot, set *appsv1.StatefulSet, pods []*corev1.Pod) *Finding {
	seq := s.TemplateChange(set)
	if len(pods) == 0 || seq == 0 || !s.Impatient(s.Event(seq).At) || s.LowestUnready(set) != nil || len(s.Absent(set)) > 0 {
		return nil
	}
	return &Finding{Goal: stuck.UpdatedGoal{},
		State: fmt.Sprintf("%d of %d pods updated", identity.Replicas(set)-len(s.Outdated(set)),
			identity.Replicas(set)),
		Since: s.Event(seq).At, Forever: true, From: []int{seq}, Source: "pkg/controller/statefulset/stateful_set_control.go:updateStatefulSet"}
}

// HeldByPartition reports rolling updates that a partition holds back.
func HeldByPartition(s *Snapshot) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		old := s.Outdated(set)
		if set.Spec.UpdateStrategy.Type != appsv1.RollingUpdateStatefulSetStrategyType || len(old) == 0 ||
			identity.Ordinal(old[len(old)-1])-identity.Start(set) >= identity.Partition(set) {
			continue
		}
		f := held(s, set, old)
		if f == nil {
			continue
		}
		f.Rule = inspect.Partition.Text + fmt.Sprintf(", which is %d. That is how a canary is meant to wait.", identity.Partition(set))
		f.Cure = []Cure{stuck.Typed(kubecmd.On(set).Patch(`{"spec":{"updateStrategy":{"rollingUpdate":{"partition":0}}}}`), `updates the rest`)}
		f.Cure = append(f.Cure, back(s, set)...)
		f.Links = []string{"https://github.com/kubernetes/kubernetes/issues/121534"}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), *f))
	}
	return found
}

// back gives a set the template again that all of its pods still have; nothing if they differ.
func back(s *Snapshot, set *appsv1.StatefulSet) []Cure {
	pods := s.PodsOf(set)
	revision, there := store.Get[*appsv1.ControllerRevision](s.View, set.Namespace, snapshot.Revision(pods[0]))
	if !there || slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return snapshot.Revision(pod) != revision.Name }) {
		return nil
	}
	command := kubecmd.On(set).Undo(0)
	for other := range store.ControlledBy[*appsv1.ControllerRevision](s.View, set.UID) {
		if other.Revision > revision.Revision && other.Name != set.Status.UpdateRevision { // to which undo alone would go
			command = kubecmd.On(set).Undo(revision.Revision)
		}
	}
	undo := stuck.Typed(command, "the pods then match the template: do this before anything deletes one of them, or correct the new template")
	undo.Fallback = true
	return []Cure{undo}
}

// OnDelete reports pods that keep an old template because nobody deletes them.
func OnDelete(s *Snapshot) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		if set.Spec.UpdateStrategy.Type != appsv1.OnDeleteStatefulSetStrategyType || s.HasOperator(set) {
			continue
		}
		old := s.Outdated(set)
		f := held(s, set, old)
		if f == nil {
			continue
		}
		f.Cite(inspect.OnDelete, ".", "")
		slices.Reverse(old)
		f.Cure = append([]Cure{oneByOne(old, "one at a time, each once the previous one is Ready")}, back(s, set)...)
		f.Links = []string{"https://github.com/kubernetes/kubernetes/issues/73492"}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), *f))
	}
	return found
}

// RevisionOf says whether a pod has the newest template of its set.
func RevisionOf(s *Snapshot, pod *corev1.Pod, set *appsv1.StatefulSet) string {
	if snapshot.Revision(pod) == set.Status.UpdateRevision {
		return pod.Name + " is on the set's newest revision, " + revisionNumber(s, set, set.Status.UpdateRevision)
	}
	return fmt.Sprintf("%s is on revision %s but the set's template is revision %s", pod.Name, revisionNumber(s, set, snapshot.Revision(pod)), revisionNumber(s, set, set.Status.UpdateRevision))
}
