package story

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// findNodes puts the scenario's machines into their zones, with the pods bound to them. It adds the other nodes: those with only a Node object, and
// those that only a pod refers to.
func (now *instant) findNodes(bound map[string][]Pod) {
	zones := map[string][]Node{}
	add := func(name, zone string) {
		n := now.node(name, zone)
		n.Pods, n.Strays = bound[name], now.straysOn(name)
		for i := range n.Pods {
			if n.Down != "" && n.Pods[i].State != Waiting {
				n.Pods[i].State, n.Pods[i].Off, n.Pods[i].Boots = Failed, true, n.Boots()
			}
		}
		delete(bound, name)
		zones[zone] = append(zones[zone], n)
	}
	known := map[string]bool{}
	for i := range now.story.Rec.Scenario.Cluster.Nodes {
		machine := &now.story.Rec.Scenario.Cluster.Nodes[i]
		known[machine.Name] = true
		add(machine.Name, machine.Zone)
	}
	for node := range store.All[*corev1.Node](now.view) {
		if !known[node.Name] {
			add(node.Name, node.Labels[corev1.LabelTopologyZone])
		}
	}
	for _, name := range slices.Sorted(maps.Keys(bound)) {
		add(name, "")
	}
	for _, name := range slices.SortedFunc(maps.Keys(zones), CompareNames) {
		nodes := zones[name]
		slices.SortFunc(nodes, func(a, b Node) int { return CompareNames(a.Name, b.Name) })
		now.scene.Zones = append(now.scene.Zones, Zone{name, nodes})
	}
}

// node returns a node without its pods.
func (now *instant) node(name, zone string) Node {
	place := record.Place{Node: name, Zone: zone}
	n := Node{Name: name, Zone: zone, Down: now.down(name), Cut: now.cut(place) || now.isolated(place)}
	if node, ok := store.Get[*corev1.Node](now.view, "", name); ok {
		n.Ready, n.Cordoned = readiness(node), node.Spec.Unschedulable
		for i := range node.Spec.Taints {
			n.Taints = append(n.Taints, node.Spec.Taints[i].ToString())
		}
	}
	return n
}

// readiness returns the status of a node's Ready condition.
func readiness(node *corev1.Node) string {
	if ready := condition.Node(&node.Status, corev1.NodeReady); ready != nil {
		return string(ready.Status)
	}
	return string(corev1.ConditionUnknown)
}

// down says why the machine of a node is down, or returns "" if it is running.
func (now *instant) down(node string) string {
	if span := now.story.at(now.story.index.lanes[NodeLane][node], now.scene.At); span != nil && span.State == Failed {
		return span.Text
	}
	return ""
}

// Boots reports whether the node's machine has power, and does not run yet.
func (n *Node) Boots() bool { return n.Down == outages[trace.VerbReboot] }
