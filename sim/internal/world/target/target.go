// Package target finds out which pods, nodes or zones a target such as "the primary of db" means at present.
package target

import (
	"cmp"
	"fmt"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world/site"
)

// Resolver resolves targets in one cluster. Some targets, such as "a replica of db", draw a random number each time.
type Resolver struct{ site *site.Site }

// In returns the resolver of a cluster.
func In(s *site.Site) Resolver { return Resolver{s} }

// Resolved is what a target means at one time.
type Resolved struct {
	Pods                  []*cluster.Sandbox // the running ones
	Nodes, Zones, Clients []string
	Clusters              []string
	ControlPlane          bool
}

// Resolve resolves a target at the present time.
func (r Resolver) Resolve(t scenarios.Target) (Resolved, error) {
	switch t.Kind {
	case scenarios.TargetUnion:
		return r.together(t)
	case scenarios.TargetOneOf:
		return r.chosen(t)
	case scenarios.TargetNode:
		return Resolved{Nodes: []string{t.Name}}, nil
	case scenarios.TargetEveryNode, scenarios.TargetNodesWith, scenarios.TargetNodesOf, scenarios.TargetNodeOf:
		return r.someNodes(t)
	case scenarios.TargetZone:
		return Resolved{Zones: []string{t.Name}}, nil
	case scenarios.TargetEveryZone, scenarios.TargetZoneOf:
		return r.someZones(t)
	case scenarios.TargetClient:
		return Resolved{Clients: []string{t.Name}}, nil
	case scenarios.TargetCluster, scenarios.TargetRegion:
		return Resolved{Clusters: r.site.Scenario.ClustersOf(t)}, nil
	case scenarios.TargetControlPlane:
		return Resolved{ControlPlane: true}, nil
	}
	pods, err := r.somePods(t)
	if err == nil && len(pods) == 0 {
		err = fmt.Errorf("%s: there is no such running pod at present", t.Text)
	}
	return Resolved{Pods: pods}, err
}

// together resolves all parts of a target. Each must exist.
func (r Resolver) together(t scenarios.Target) (all Resolved, err error) {
	for _, of := range t.Among {
		m, err := r.Resolve(of)
		if err != nil {
			return all, err
		}
		for _, s := range m.Pods {
			if !slices.Contains(all.Pods, s) {
				all.Pods = append(all.Pods, s)
			}
		}
		all.Nodes, all.Zones = append(all.Nodes, m.Nodes...), append(all.Zones, m.Zones...)
		all.Clusters = append(all.Clusters, m.Clusters...)
		all.Clients, all.ControlPlane = append(all.Clients, m.Clients...), all.ControlPlane || m.ControlPlane
	}
	return all, nil
}

// chosen returns one of the existing parts of a target or, if it has only one part, one of the items that this part
// means.
func (r Resolver) chosen(t scenarios.Target) (Resolved, error) {
	var there []Resolved
	var missing error
	for _, of := range t.Among {
		if m, err := r.Resolve(of); err != nil {
			missing = cmp.Or(missing, err)
		} else {
			there = append(there, m)
		}
	}
	if len(t.Among) == 1 && len(there) == 1 {
		there = r.singles(there[0])
	}
	if len(there) == 0 {
		return Resolved{}, missing
	}
	return there[r.site.Dice.Choose("target", t.Text, len(there))], nil
}

// singles splits a resolved target into single items. It omits machines without power, unless there are no others.
func (r Resolver) singles(m Resolved) (all []Resolved) {
	for _, s := range m.Pods {
		all = append(all, Resolved{Pods: []*cluster.Sandbox{s}})
	}
	up := slices.DeleteFunc(slices.Clone(m.Nodes), func(name string) bool {
		return r.site.MachineOf[name] != nil && r.site.MachineOf[name].Down != nil
	})
	if len(up) == 0 {
		up = m.Nodes
	}
	for _, name := range up {
		all = append(all, Resolved{Nodes: []string{name}})
	}
	for _, name := range m.Zones {
		all = append(all, Resolved{Zones: []string{name}})
	}
	return all
}
