package command

import (
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// LinkMenu lists what can be done with the network between two places. Each is a pod, a node, "zone NAME", "client NAME" or "cluster NAME".
func LinkMenu(from, to string, scene *story.Scene, s *lang.Scenario) []Choice {
	m := &menu{parser: newParser(scene, s)}
	from, to = m.homes.written(inspect.Thing{Kind: "pod", Name: from}), m.homes.written(inspect.Thing{Kind: "pod", Name: to})
	a, b := m.place(from), m.place(to)
	for _, link := range scene.Links {
		if link.Cut.Hits(a, b) || link.Cut.Hits(b, a) {
			m.heal(link.Cut.Step)
		}
	}
	m.can("cut it", "cut %s from %s", from, to)
	m.can("make it slow", "degrade %s to %s latency=200ms", from, to)
	m.can("make it slow and lossy", "degrade %s to %s latency=200ms loss=0.05", from, to)
	return slices.Compact(m.choices)
}

// place returns where the end of a link is.
func (t *parser) place(end string) record.Place {
	place := record.Place{Cluster: t.scenario.Here}
	target, _ := lang.ParseTarget(t.longName(t.bare([]string{end})[0])) // nothing affects what is not a target
	switch target.Kind {
	case lang.TargetCluster:
		place.Cluster = target.Name
	case lang.TargetClient:
		place.Client = target.Name
	case lang.TargetZone:
		place.Zone = target.Name
	case lang.TargetNode:
		place.Node = target.Name
	}
	for _, pod := range podsOf(t.scene) {
		if target.Kind == lang.TargetPod && lang.Means(target.Name, pod.Namespace, pod.Name) {
			place.Pod, place.Node = pod.Namespace+"/"+pod.Name, pod.Node
		}
	}
	for node := range t.scene.Nodes() {
		if node.Name == place.Node {
			place.Zone = node.Zone
		}
	}
	return place
}
