package command

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/story"
)

// object is a named object that commands can refer to.
type object struct{ kind, namespace, name string }

// objectsIn returns the pods, sets, nodes, services and claims of a scene.
func objectsIn(scene *story.Scene) (all []object) {
	for _, pod := range podsOf(scene) {
		all = append(all, object{"Pod", pod.Namespace, pod.Name})
	}
	for _, set := range scene.Sets {
		all = append(all, object{"StatefulSet", set.Namespace, set.Name})
	}
	for _, node := range nodesOf(scene) {
		all = append(all, object{"Node", "", node.Name})
	}
	for _, service := range scene.Services {
		all = append(all, object{"Service", service.Namespace, service.Name})
	}
	for _, claim := range scene.Claims {
		all = append(all, object{"PersistentVolumeClaim", claim.Namespace, claim.Claim})
	}
	return all
}

func (t *parser) pods() []string  { return slices.Clip(t.names["Pod"]) }
func (t *parser) nodes() []string { return slices.Clip(t.names["Node"]) }
func (t *parser) sets() []string  { return slices.Clip(t.names["StatefulSet"]) }

func (t *parser) zones() (names []string) {
	for _, zone := range t.scene.Zones {
		if zone.Name != "" {
			names = append(names, zone.Name)
		}
	}
	return names
}

func (t *parser) clients() (names []string) {
	for _, c := range t.scenario.Clients {
		names = append(names, c.Name)
	}
	return names
}

// leading returns the sets whose pods have a leader.
func (t *parser) leading() (sets []string) {
	for _, set := range t.sets() {
		if t.runsOf(set).Leads() {
			sets = append(sets, set)
		}
	}
	return sets
}

// components returns the components of the control plane.
func (t *parser) components() []string {
	return slices.Concat(lang.Components(), lang.Operators(t.scenario.Runs), t.scenario.KroIfUsed())
}

// containers returns the names of all containers, according to the sets and to the pods with which the scenario begins.
func (t *parser) containers() (names []string) {
	seen := map[string]bool{}
	add := func(pod *corev1.PodSpec) {
		for i := range pod.Containers {
			if name := pod.Containers[i].Name; !seen[name] {
				seen[name], names = true, append(names, name)
			}
		}
	}
	for _, set := range setsOf(t.scenario) {
		add(&set.Spec.Template.Spec)
	}
	for pod := range lang.Initial[*corev1.Pod](t.scenario) {
		add(&pod.Spec)
	}
	return names
}

// healable returns the names of the steps that a command can heal: the faults in force, and steps that are ongoing or recurring.
func (t *parser) healable() []string {
	names := []string{"all"}
	for _, f := range t.scene.Faults {
		names = append(names, f.Step)
	}
	for _, step := range t.scenario.Steps {
		_, command := step.Do.(lang.Kubectl)
		if (command || step.Every > 0) && step.Name != "" && !slices.Contains(names, step.Name) {
			names = append(names, step.Name)
		}
	}
	return names
}

// worthHealing returns those of healable that are under way. To heal any other is allowed, but changes nothing.
func (t *parser) worthHealing() []string {
	return slices.DeleteFunc(t.healable(), func(name string) bool {
		inForce := slices.ContainsFunc(t.scene.Faults, func(f story.Fault) bool { return f.Step == name })
		return name != "all" && !inForce && !slices.Contains(t.scene.UnderWay, name)
	})
}

// podsOf returns all pods of a scene, by namespace and name.
func podsOf(scene *story.Scene) []story.Pod {
	all := slices.Clone(scene.Unbound)
	for _, node := range nodesOf(scene) {
		all = append(all, node.Pods...)
	}
	slices.SortStableFunc(all, func(a, b story.Pod) int {
		if a.Namespace != b.Namespace {
			return strings.Compare(a.Namespace, b.Namespace)
		}
		return strings.Compare(a.Name, b.Name)
	})
	return all
}

// nodesOf returns all nodes of a scene, zone by zone.
func nodesOf(scene *story.Scene) (all []story.Node) {
	for _, zone := range scene.Zones {
		all = append(all, zone.Nodes...)
	}
	return all
}
