package command

import (
	"cmp"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// outOfService is the taint that releases the pods and volumes of a dead node.
const outOfService = "node.kubernetes.io/out-of-service"

// Recipe is a common task, and the lines to type for it, one after the other.
type Recipe struct {
	Task  string
	Lines []string
}

// Recipes returns the common tasks for the selected StatefulSet, or else for the first one.
func Recipes(selected inspect.Thing, scene *story.Scene, s *lang.Scenario) (all []Recipe) {
	if len(scene.Sets) == 0 {
		return nil
	}
	t, set := newParser(scene, s), SetOf(selected, scene)
	if set == nil {
		set = &scene.Sets[0]
	}
	add := func(task string, lines ...string) { all = append(all, Recipe{task, lines}) }
	name := t.homes.called(setKind, set.Namespace, set.Name)
	if canary := Canary(set, scene, s); canary != nil {
		add("canary update", canary...)
		add("finish the update", "set partition "+name+" 0")
	} else {
		add("update", "set image "+name+" "+newImage(set))
	}
	add("roll back", "rollout undo "+name)
	add("scale", fmt.Sprintf("scale %s --replicas=%d", name, set.Replicas+1))
	var example *story.Pod
	for pod := range scene.Pods() {
		runs := pod.Namespace == set.Namespace && pod.Set == set.Name && pod.Node != ""
		if runs && (example == nil || pod.Ordinal < example.Ordinal) {
			example = pod
		}
	}
	if example == nil {
		return all
	}
	cordoned, down := example.Node, example.Node // the second step of a task is about the node of its first
	for _, node := range nodesOf(scene) {
		if node.Cordoned {
			cordoned = node.Name
		}
		if node.Down != "" {
			down = node.Name
		}
	}
	add("drain a node", "drain "+example.Node+" --ignore-daemonsets --delete-emptydir-data")
	add("uncordon the node", "uncordon "+cordoned)
	add("lose a node", "crash "+example.Node)
	add("boot the node", "boot "+down)
	add("if it stays down", "taint "+down+" "+outOfService+":NoExecute")
	return all
}

// Canary returns the lines that update only the highest ordinal of a StatefulSet, or nil if it has no partition.
func Canary(set *story.Set, scene *story.Scene, s *lang.Scenario) []string {
	if set.Strategy != string(appsv1.RollingUpdateStatefulSetStrategyType) {
		return nil
	}
	t := newParser(scene, s)
	name := t.homes.called(setKind, set.Namespace, set.Name)
	return []string{
		fmt.Sprintf("set partition %s %d", name, max(set.Replicas-1, 0)),
		"set image " + name + " " + newImage(set),
	}
}

// newImage returns the argument of set image that updates a StatefulSet, but not its sidecars.
func newImage(set *story.Set) string { return cmp.Or(set.Container, "*") + "=" + newer(set.Image) }
