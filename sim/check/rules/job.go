package rules

import (
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/trace"
)

// podOfJob is what a Job or a CronJob runs, and where that stands in it; nil if the object is neither.
func podOfJob(object scenarios.Object) (pod *corev1.PodSpec, path string) {
	switch o := object.(type) {
	case *batchv1.Job:
		return &o.Spec.Template.Spec, PodSpec
	case *batchv1.CronJob:
		return &o.Spec.JobTemplate.Spec.Template.Spec, "spec.jobTemplate." + PodSpec
	}
	return nil, ""
}

// Unjoined says why nobody makes the members of a set one cluster; "" if there is no such reason.
func (m *Manifests) Unjoined(s *Set) string {
	for _, at := range jobProgram(&subject{s, m}) {
		if at.Severity == Must {
			return at.Object + " should join the members into a cluster, but " + at.What + " (the other drills assume that this is fixed)"
		}
	}
	return (&subject{s, m}).shutOut()
}

// jobProgram finds Jobs for the set's server whose scripts run a program that its image has no longer.
func jobProgram(s *subject) (spots []Spot) {
	for _, o := range s.Manifests.Objects {
		pod, path := podOfJob(o.Object)
		if pod == nil || o.Object.GetNamespace() != s.Namespace || !s.recognised() {
			continue
		}
		w := s.WorkloadOf(s.Namespace, o.Object.GetName(), pod)
		for i := range pod.Containers {
			c := &pod.Containers[i]
			ways := w.Pod(0).Starts(c.Name)
			commands := profile.Distinct(ways)
			if s.Catalogue().Recognise(w, c.Name) != s.profile() || !namesHost(commands, s.Name, s.Pod(0), s.Spec.ServiceName) {
				continue
			}
			tool := s.profile().Read(w, c.Name).Lacks(ways)
			if tool == nil {
				continue
			}
			found := Spot{Path: path, Into: path, Object: o.Object.GetObjectKind().GroupVersionKind().Kind + " " + trace.Name(o.Object.GetNamespace(), o.Object.GetName()), In: o, Severity: Should,
				What: fmt.Sprintf("the script of %s runs %s, but its image has only %s", c.Name, tool.Was, tool.Names[0]), Why: "The script always fails."}
			if anyIs(commands, s.profile().Scripts.Initialises...) {
				found.Severity, found.Why = Must, "The script always fails, so the members never form a cluster."
			}
			spots = append(spots, found)
		}
	}
	return spots
}
