package rules

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/trace"
)

// apiRemoved finds objects whose apiVersion Kubernetes no longer serves: the set, and with the first set what is beside all of them.
func apiRemoved(s *subject) (spots []Spot) {
	spots = removedOf(s.Manifest)
	if !s.first() {
		return spots
	}
	for _, m := range slices.Concat(s.Manifests.Objects, s.Manifests.Others) {
		if _, is := m.Object.(*appsv1.StatefulSet); is {
			continue
		}
		for _, at := range removedOf(m) {
			at.Object, at.In = m.Object.GetObjectKind().GroupVersionKind().Kind+" "+trace.Name(m.Object.GetNamespace(), m.Object.GetName()), m
			spots = append(spots, at)
		}
	}
	return spots
}

func removedOf(m scenarios.Manifest) []Spot {
	was, is := m.RemovedVersion(), m.Object.GetObjectKind().GroupVersionKind()
	if was == "" {
		return nil
	}
	at := Spot{Path: "apiVersion", YAML: "apiVersion: " + is.GroupVersion().String(),
		What: fmt.Sprintf("Kubernetes %s and newer have no %s for a %s", objects.RemovedIn(was, is.Kind), was, is.Kind)}
	var fields []string
	if template := templateOf(m.Object); template != nil && m.At("spec.selector") == m.At("spec") && is.Group == appsv1.GroupName {
		fields = append(fields, "selector: {matchLabels: "+labelsOf(template.Labels)+"}")
	}
	if leavesUpdates(m) {
		fields = append(fields, "updateStrategy: {type: OnDelete}")
		at.heed = "With OnDelete, the default of " + was + ", changes reach a pod only when someone deletes it. Omit updateStrategy to roll them out automatically."
	}
	if fields != nil {
		at.also, at.elsewhere = "spec", elsewhere{"spec", strings.Join(fields, "\n")}
	}
	return []Spot{at}
}

// leavesUpdates reports whether an object updates no pods by itself only because that was the default of its apiVersion.
func leavesUpdates(m scenarios.Manifest) bool {
	if m.RemovedVersion() == "" || m.At("spec.updateStrategy") != m.At("spec") {
		return false
	}
	switch o := m.Object.(type) {
	case *appsv1.StatefulSet:
		return o.Spec.UpdateStrategy.Type == appsv1.OnDeleteStatefulSetStrategyType
	case *appsv1.DaemonSet:
		return o.Spec.UpdateStrategy.Type == appsv1.OnDeleteDaemonSetStrategyType
	}
	return false
}
