package pods

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// AutoscalerConflict reports sets whose replicas an autoscaler and a command keep taking from each other.
func AutoscalerConflict(s *Snapshot) (found []Finding) {
	for hpa := range store.All[*autoscalingv2.HorizontalPodAutoscaler](s.View) {
		set := ScaledBy(s, hpa)
		if set == nil {
			continue
		}
		resets := resets(s, set)
		if len(resets) < 3 { // fewer may be somebody's attempts
			continue
		}
		first, last := resets[0], resets[len(resets)-1]
		every := last.At - resets[len(resets)-2].At
		if s.At-last.At > every+stuck.UsualPatience { // it has stopped
			continue
		}
		f := Finding{
			State: "scaled back and forth", Since: first.At, Forever: true, From: []int{first.Seq}, Accused: first.Seq, Related: []string{stuck.ObjectOf(hpa)},
			Rule: fmt.Sprintf("Two writers fight over spec.replicas: a command keeps setting it to %d and the HorizontalPodAutoscaler %s keeps changing it back. "+
				"The set deletes and creates pods each time.", last.Data.(trace.SetChange).To, hpa.Name),
			Source:  "kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#migrating-deployments-and-statefulsets-to-horizontal-autoscaling",
			Details: []string{fmt.Sprintf("a command has overwritten the autoscaler's value %d times, most recently at %s", len(resets), s.Instant(last.At))},
		}
		if every > 0 {
			f.Goal = stuck.SteadyGoal{Period: every}
		}
		for _, pod := range s.PodsOf(set) {
			f.Related = append(f.Related, stuck.ObjectOf(pod))
		}
		f.Cure = []Cure{oneWriter(s, set, last)}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), f))
	}
	return found
}

// ScaledBy is the set that an autoscaler scales, or nil.
func ScaledBy(s *Snapshot, hpa *autoscalingv2.HorizontalPodAutoscaler) *appsv1.StatefulSet {
	if set, there := store.Get[*appsv1.StatefulSet](s.View, hpa.Namespace, hpa.Spec.ScaleTargetRef.Name); there && hpa.Spec.ScaleTargetRef.Kind == store.StatefulSet.String() {
		return set
	}
	return nil
}

// resets are the updates in which a command overwrote the replicas that an autoscaler had given a set, oldest first.
func resets(s *Snapshot, set *appsv1.StatefulSet) (resets []*record.Event) {
	var later *record.Event // the command's update after the one that is looked at
	s.Last(store.StatefulSet.String(), snapshot.NameOf(set), func(e *record.Event) bool {
		switch change, _ := e.Data.(trace.SetChange); {
		case !change.Scaled():
		case e.Actor != "horizontal-pod-autoscaler":
			later = e
		case later != nil:
			resets, later = append(resets, later), nil
		}
		return e.Verb == trace.VerbCreate
	})
	slices.Reverse(resets)
	return resets
}

// oneWriter leaves the replicas of a set to its autoscaler. Its trial ends the step that resets them, and applies that step's files without them.
func oneWriter(s *Snapshot, set *appsv1.StatefulSet, reset *record.Event) Cure {
	c, begun := stuck.Manual("stop scaling "+set.Name+" by hand: change minReplicas and maxReplicas in its autoscaler instead"), s.BegunBy(reset.Seq)
	if begun == nil || s.Step(begun.Name) == nil {
		return c
	}
	c.Simulate(lang.Heal{Step: begun.Name})
	command, _ := s.Step(begun.Name).Do.(lang.Kubectl)
	if apply, is := command.Do.(cmdline.Apply); is && apply.Verb == "apply" {
		command.Files = edited(command.Files, set, func(next *appsv1.StatefulSet) { next.Spec.Replicas = nil })
		c.Simulate(command)
		c.Manual = "remove replicas from the manifest of " + set.Name
		c.Note = "the next apply then sets replicas to 1 once, unless you first also remove the field with kubectl apply edit-last-applied"
	}
	return c
}
