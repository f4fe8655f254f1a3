package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
)

// warnOfStandIns warns of sets that run raft or replicated although their software has a model of its own.
func warnOfStandIns(s *scenarios.Scenario) (warnings scenarios.Problems) {
	var objects []metav1.Object
	for _, m := range s.Objects {
		objects = append(objects, m.Object)
	}
	for _, m := range s.Objects {
		set, is := m.Object.(*appsv1.StatefulSet)
		if !is || !standsIn(s, set) {
			continue
		}
		runs, pod := s.Runs.Of(set), &set.Spec.Template.Spec
		at := max(0, slices.IndexFunc(pod.Containers, func(c corev1.Container) bool { return c.Name == runs.Container }))
		if isSketch(&pod.Containers[at]) || hasTwin(s, set, at) {
			continue
		}
		called, model := modelOf(byImage(profile.OfSet(set, objects), pod.Containers[at].Name))
		if model == "" || lang.DefaultProcess(model).Kind == runs.Kind {
			continue
		}
		warnings = append(warnings, m.Problem(fmt.Sprintf("spec.template.spec.containers[%d].image", at),
			fmt.Sprintf("%s runs %s, and is simulated as %s, which fails and recovers in other ways", set.Name, called, runs.Kind),
			fmt.Sprintf("write %s: %s under runs", set.Name, model)))
	}
	return warnings
}

// standsIn reports whether a set runs raft or replicated, and the scenario uses nothing that only these have: archives, drills of backups, and watches.
func standsIn(s *scenarios.Scenario, set *appsv1.StatefulSet) bool {
	runs := s.Runs.Of(set)
	return (runs.Kind == scenarios.Raft || runs.Kind == scenarios.Replicated) && runs.Preset == "" && runs.Replication.Archive+runs.Replication.Recovers == "" &&
		s.Drill == nil && !slices.ContainsFunc(s.Clients, func(c lang.Client) bool { return c.Watches })
}

// modelOf returns the name of a server's software, and that of its model. These are "" if it has none, if that rests on what is unknown, or
// if its backups need files that the model does not have.
func modelOf(s *profile.Server) (called, model string) {
	if s == nil || !s.Config().Named && !s.Config().Entrypoint || s.Mode().Unknown != nil || profile.Value(s, fact.BackupNeedsFiles) {
		return "", ""
	}
	mode := cmp.Or(s.Mode().Mode, &profile.Mode{Shape: "separate"})
	model, _, _ = strings.Cut(cmp.Or(mode.Model, profile.ShapeNamed(mode.Shape).Runs), ",")
	if single := s.Profile.Traits.SingleModel; single != "" && s.Workload.Replicas == 1 && (mode.Shape == "separate" || mode.Shape == "watched") {
		model, _, _ = strings.Cut(single, ",")
	}
	if model == scenarios.Plain || model == scenarios.Raft || model == scenarios.Replicated {
		return "", ""
	}
	return cmp.Or(mode.Called, s.Profile.Name), model
}

// hasTwin reports whether another set has the image of a set's container. Both may then be one database.
func hasTwin(s *scenarios.Scenario, set *appsv1.StatefulSet, container int) bool {
	image := set.Spec.Template.Spec.Containers[container].Image
	return slices.ContainsFunc(s.Objects, func(m scenarios.Manifest) bool {
		other, is := m.Object.(*appsv1.StatefulSet)
		return is && other != set && slices.ContainsFunc(other.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return c.Image == image })
	})
}
