package stuck

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
)

// UndoRollout is the cure for a pod that its set's newest template broke. A set whose template was never changed has
// nothing to go back to.
func UndoRollout(s *Snapshot, set *appsv1.StatefulSet, pod *corev1.Pod) []Cure {
	if len(slices.Collect(store.ControlledBy[*appsv1.ControllerRevision](s.View, set.UID))) < 2 {
		return nil
	}
	if forward := RollForward(s, set); forward != nil {
		return forward
	}
	note := "or correct the template"
	if s.HasOperator(set) {
		return []Cure{Typed(kubecmd.On(set).Undo(0), note+": the operator then replaces the broken pod")}
	}
	switch {
	case set.Spec.UpdateStrategy.Type == appsv1.OnDeleteStatefulSetStrategyType:
		note += "; without the second command the pod is not replaced (OnDelete)"
	case !Parallel(set):
		note += "; without the second command a pod that is not Ready is not replaced (OrderedReady)"
	}
	return []Cure{Typed(kubecmd.On(set).Undo(0).Then(kubecmd.On(pod).Delete()), note)}
}

// RollForward returns the fix of a stalled rollout that cannot be undone, or nil if it can. Elasticsearch and OpenSearch refuse a data path on which a newer
// version has run (NodeMetadata.java).
func RollForward(s *Snapshot, set *appsv1.StatefulSet) []Cure {
	preset, old := s.Rec.Scenario.Runs.Of(set).Preset, s.Outdated(set)
	if preset != "elasticsearch" && preset != "opensearch" || len(old) == 0 {
		return nil
	}
	next, pods := old[len(old)-1], s.PodsOf(set)
	upgraded := func(pod *corev1.Pod) bool {
		return hasOpened(s, pod) && slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
			was := Container(next, c.Name)
			return was != nil && was.Image != c.Image && strings.Contains(c.Image, preset)
		})
	}
	const warning = "do not undo the rollout: a node that has run the new version refuses the old one"
	switch {
	case !slices.ContainsFunc(pods, upgraded):
		return nil
	case slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return MemberIn(s.Frame, snapshot.NameOf(pod)) == nil }):
		return []Cure{Manual("get all nodes running with the new version; " + warning)}
	}
	return []Cure{Typed(kubecmd.On(next).Delete(), "upgrades the next node; "+warning)}
}

// hasOpened reports whether a member has opened its files in this very pod, and has not refused them.
func hasOpened(s *Snapshot, pod *corev1.Pod) bool {
	opened, life := s.LastAbout(trace.KindMember, snapshot.NameOf(pod), trace.VerbOpen, ""), s.Life(pod)
	return opened != nil && len(life) > 0 && opened.Seq > life[0].Seq && Quit(s, pod) == nil
}
