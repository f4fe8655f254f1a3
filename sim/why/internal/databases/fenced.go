package databases

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/stuck"
)

// FencedByHand explains a pod whose database an annotation keeps from running.
func FencedByHand(s *Snapshot, pod *corev1.Pod) *Finding {
	set := s.SetOf(pod)
	if set == nil || !s.HasOperator(set) || !lang.Fenced(set.Annotations, pod.Name) {
		return nil
	}
	asked := lastAsk(s, set, lang.AskFenced)
	if asked == nil {
		return nil
	}
	f := &Finding{State: "Running, fenced", Since: asked.At, Forever: true, From: []int{asked.Seq}, Source: "cloudnative-pg.io/documentation/current/fencing",
		Rule: "The annotation " + called(s, set, lang.AskFenced) + " names " + pod.Name + ", so its database is shut down. The pod keeps running, and is not Ready."}
	if s.Rec.Scenario.Runs.Of(set).Kind == lang.Replicated && pod.Labels[record.RoleLabel] == record.PrimaryRole {
		f.Rule += " It is the primary, and the operator does not replace a fenced primary: nothing takes writes until the fence is lifted."
	}
	const note = "the database starts again in the same pod; next time, move the primary before you fence it"
	f.Cure = []Cure{takeBack(s, set, lang.AskFenced, note)}
	if others := slices.DeleteFunc(lang.FencedPods(set.Annotations), func(name string) bool { return name == pod.Name || name == "*" }); len(others) > 0 {
		f.Cure = []Cure{stuck.Typed(kubecmd.On(set).Annotate(lang.AskFenced, strings.Join(others, ",")), note)}
	}
	return f
}

// failoverPaused explains a set without a primary whose operator is told not to choose another.
func failoverPaused(s *Snapshot, set *appsv1.StatefulSet, f *Finding) bool {
	if !s.HasOperator(set) || !lang.Paused(set.Annotations, lang.PausedFailover) {
		return false
	}
	f.Rule += ", but the annotation " + called(s, set, lang.AskPaused) + " has paused it."
	f.From = append(f.From, seqOf(lastAsk(s, set, lang.AskPaused)))
	f.Cure = []Cure{takeBack(s, set, lang.AskPaused, "the operator then promotes a replica")}
	return true
}
