package command

import (
	"slices"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/describe"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// Related returns the get command for the objects of a kind that belong to a thing, such as a pod's PVCs or a node's
// pods. It returns "" if there are none.
func Related(t inspect.Thing, kind kinds.Kind, scene *story.Scene) string {
	from := describe.RefOf(t)
	if from.Name == "" || from.Kind == kind {
		return ""
	}
	if from.Kind == kinds.Node {
		if kind != kinds.Pod {
			return "" // they may be in several namespaces, which one command cannot name
		}
		return "get pods -A --field-selector spec.nodeName=" + from.Name
	}
	var names []string
	for pod := range scene.Pods() {
		if pod.Namespace == from.Namespace && slices.Contains(linked(pod, from.Kind), from.Name) {
			names = append(names, linked(pod, kind)...)
		}
	}
	slices.Sort(names)
	if names = slices.DeleteFunc(slices.Compact(names), func(name string) bool { return name == "" }); len(names) == 0 {
		return ""
	}
	line := "get " + kind.Short() + " " + strings.Join(names, " ")
	if kind.Namespaced() {
		line += " -n " + from.Namespace
	}
	return line
}

// linked returns the names of the objects of a kind that a pod has to do with.
func linked(pod *story.Pod, kind kinds.Kind) (names []string) {
	switch kind {
	case kinds.Pod:
		return []string{pod.Name}
	case kinds.StatefulSet:
		return []string{pod.Set}
	case kinds.Node:
		return []string{pod.Node}
	case kinds.Service:
		return pod.Services
	case kinds.PersistentVolumeClaim:
		for _, volume := range pod.Volumes {
			names = append(names, volume.Claim)
		}
	}
	return names
}

// SetOf returns the StatefulSet that a thing is, or that controls it. It returns nil if there is none.
func SetOf(t inspect.Thing, scene *story.Scene) *story.Set {
	for pod := range scene.Pods() {
		if t == (inspect.Thing{Kind: "pod", Name: trace.Name(pod.Namespace, pod.Name)}) {
			t = inspect.Thing{Kind: "statefulset", Name: trace.Name(pod.Namespace, pod.Set)}
		}
	}
	for i, set := range scene.Sets {
		if t == (inspect.Thing{Kind: "statefulset", Name: trace.Name(set.Namespace, set.Name)}) {
			return &scene.Sets[i]
		}
	}
	return nil
}
