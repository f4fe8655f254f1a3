package command

import (
	"slices"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/story"
)

// LinkMenu lists what can be done with the network between two places. Each is a pod, a node, "zone NAME", "client NAME" or "cluster NAME".
func LinkMenu(from, to string, scene *story.Scene, s *scenarios.Scenario) []Choice {
	m := &menu{parser: newParser(scene, s)}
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
func (t *parser) place(end string) sim.Place {
	place := sim.Place{Cluster: t.scenario.Here}
	target, _ := scenarios.ParseTarget(t.longName(t.bare([]string{end})[0])) // nothing affects what is not a target
	switch target.Kind {
	case lang.TargetCluster:
		place.Cluster = target.Name
	case scenarios.TargetClient:
		place.Client = target.Name
	case scenarios.TargetZone:
		place.Zone = target.Name
	case scenarios.TargetNode:
		place.Node = target.Name
	}
	for _, pod := range podsOf(t.scene) {
		if target.Kind == scenarios.TargetPod && pod.Name == target.Name {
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
