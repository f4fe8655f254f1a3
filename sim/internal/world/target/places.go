package target

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/store"
	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// Side resolves a target as a side of a link.
func (r Resolver) Side(t scenarios.Target) (network.Side, error) {
	m, err := r.Resolve(t)
	side := network.Side{
		Cluster: r.site.ClusterName, Nodes: m.Nodes, Zones: m.Zones, Clients: m.Clients, Clusters: m.Clusters,
		ControlPlane: m.ControlPlane,
	}
	for _, s := range m.Pods {
		side.Pods = append(side.Pods, s.Place.Pod)
	}
	return side, err
}

// Sides resolves two targets as the sides of a link. "everything else" is the complement of the other side.
func (r Resolver) Sides(a, b scenarios.Target) (from, to network.Side, err error) {
	if a.Kind == scenarios.TargetRest {
		to, from, err = r.Sides(b, a)
		return from, to, err
	}
	if from, err = r.Side(a); err != nil {
		return from, to, err
	}
	if b.Kind == scenarios.TargetRest {
		return from, from.Rest(), nil
	}
	to, err = r.Side(b)
	return from, to, err
}

// Machines returns the machines that a target means now.
func (r Resolver) Machines(t scenarios.Target) (found []*cluster.Machine, err error) {
	side, err := r.Side(t)
	if err != nil {
		return nil, err
	}
	return r.MachinesIn(side), nil
}

// MachinesIn returns the machines on one side of a link.
func (r Resolver) MachinesIn(side network.Side) (found []*cluster.Machine) {
	for _, m := range r.site.Machines {
		if !m.Gone && side.Has(m.Place) {
			found = append(found, m)
		}
	}
	return found
}

// Nodes returns the nodes of a target, or nil for all nodes, which includes those that join later.
func (r Resolver) Nodes(t scenarios.Target) (nodes []string, err error) {
	if t.Kind == "" || t.Kind == scenarios.TargetEveryNode {
		return nil, nil
	}
	machines, err := r.Machines(t)
	for _, m := range machines {
		nodes = append(nodes, m.Place.Node)
	}
	return nodes, err
}

// someNodes returns the nodes of a target that can have several. It looks up labels in the API server.
func (r Resolver) someNodes(t scenarios.Target) (m Resolved, err error) {
	switch t.Kind {
	case scenarios.TargetEveryNode:
		for _, machine := range r.site.Machines {
			if !machine.Gone {
				m.Nodes = append(m.Nodes, machine.Place.Node)
			}
		}
	case scenarios.TargetNodesWith:
		selector := labels.SelectorFromSet(t.Labels)
		for node := range store.All[*corev1.Node](r.site.Store.View()) {
			if selector.Matches(labels.Set(node.Labels)) {
				m.Nodes = append(m.Nodes, node.Name)
			}
		}
	case scenarios.TargetNodesOf:
		m.Nodes = placesOf(r.podsOf(t.Set), func(s *cluster.Sandbox) string { return s.Place.Node })
	case scenarios.TargetNodeOf:
		of, err := r.Pods(*t.Of)
		if err != nil {
			return m, err
		}
		m.Nodes = placesOf(of, func(s *cluster.Sandbox) string { return s.Place.Node })
	}
	if len(m.Nodes) == 0 {
		return m, fmt.Errorf("%s: there is no such node at present", t.Text)
	}
	return m, nil
}

// someZones returns the zones of a target that can have several.
func (r Resolver) someZones(t scenarios.Target) (m Resolved, err error) {
	if t.Kind == scenarios.TargetZoneOf {
		of, err := r.Pods(*t.Of)
		if err != nil {
			return m, err
		}
		m.Zones = placesOf(of, func(s *cluster.Sandbox) string { return s.Place.Zone })
	} else {
		for _, machine := range r.site.Machines {
			if machine.Gone {
				continue
			}
			if zone := machine.Place.Zone; zone != "" && !slices.Contains(m.Zones, zone) {
				m.Zones = append(m.Zones, zone)
			}
		}
	}
	if len(m.Zones) == 0 {
		return m, fmt.Errorf("%s: there is no such zone", t.Text)
	}
	return m, nil
}

// placesOf returns the names of the places of pods, sorted and without duplicates.
func placesOf(pods []*cluster.Sandbox, place func(*cluster.Sandbox) string) (names []string) {
	for _, s := range pods {
		if name := place(s); name != "" {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
