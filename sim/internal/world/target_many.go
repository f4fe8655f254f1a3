package world

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// someNodes returns the nodes of a target that can have several. It looks up labels in the API server.
func (c *watched) someNodes(t scenarios.Target) (m meant, err error) {
	switch t.Kind {
	case scenarios.TargetEveryNode:
		for _, machine := range c.Machines {
			if !machine.Gone {
				m.nodes = append(m.nodes, machine.Place.Node)
			}
		}
	case scenarios.TargetNodesWith:
		selector := labels.SelectorFromSet(t.Labels)
		for node := range store.All[*corev1.Node](c.Store.View()) {
			if selector.Matches(labels.Set(node.Labels)) {
				m.nodes = append(m.nodes, node.Name)
			}
		}
	case scenarios.TargetNodesOf:
		m.nodes = placesOf(c.podsOf(t.Set), func(s *cluster.Sandbox) string { return s.Place.Node })
	case scenarios.TargetNodeOf:
		of, err := c.pods(*t.Of)
		if err != nil {
			return m, err
		}
		m.nodes = placesOf(of, func(s *cluster.Sandbox) string { return s.Place.Node })
	}
	if len(m.nodes) == 0 {
		return m, fmt.Errorf("%s: there is no such node at present", t.Text)
	}
	return m, nil
}

// someZones returns the zones of a target that can have several.
func (c *watched) someZones(t scenarios.Target) (m meant, err error) {
	if t.Kind == scenarios.TargetZoneOf {
		of, err := c.pods(*t.Of)
		if err != nil {
			return m, err
		}
		m.zones = placesOf(of, func(s *cluster.Sandbox) string { return s.Place.Zone })
	} else {
		for _, machine := range c.Machines {
			if machine.Gone {
				continue
			}
			if zone := machine.Place.Zone; zone != "" && !slices.Contains(m.zones, zone) {
				m.zones = append(m.zones, zone)
			}
		}
	}
	if len(m.zones) == 0 {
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

// together resolves all parts of a target. Each must exist.
func (c *watched) together(t scenarios.Target) (all meant, err error) {
	for _, of := range t.Among {
		m, err := c.meaning(of)
		if err != nil {
			return all, err
		}
		for _, s := range m.pods {
			if !slices.Contains(all.pods, s) {
				all.pods = append(all.pods, s)
			}
		}
		all.nodes, all.zones = append(all.nodes, m.nodes...), append(all.zones, m.zones...)
		all.clusters = append(all.clusters, m.clusters...)
		all.clients, all.controlPlane = append(all.clients, m.clients...), all.controlPlane || m.controlPlane
	}
	return all, nil
}

// chosen returns one of the existing parts of a target or, if it has only one part, one of the items that this part means.
func (c *watched) chosen(t scenarios.Target) (meant, error) {
	var there []meant
	var missing error
	for _, of := range t.Among {
		if m, err := c.meaning(of); err != nil {
			missing = cmp.Or(missing, err)
		} else {
			there = append(there, m)
		}
	}
	if len(t.Among) == 1 && len(there) == 1 {
		there = c.singles(there[0])
	}
	if len(there) == 0 {
		return meant{}, missing
	}
	return there[c.Dice.Choose("target", t.Text, len(there))], nil
}

// singles splits a resolved target into single items. It omits machines without power, unless there are no others.
func (c *watched) singles(m meant) (all []meant) {
	for _, s := range m.pods {
		all = append(all, meant{pods: []*cluster.Sandbox{s}})
	}
	up := slices.DeleteFunc(slices.Clone(m.nodes), func(name string) bool { return c.MachineOf[name] != nil && c.MachineOf[name].Down != nil })
	if len(up) == 0 {
		up = m.nodes
	}
	for _, name := range up {
		all = append(all, meant{nodes: []string{name}})
	}
	for _, name := range m.zones {
		all = append(all, meant{zones: []string{name}})
	}
	return all
}

// sidesOf divides the running members of a set into a majority and a minority. The majority has just over half of the voters: the primary, if
// there is one, and others chosen by the seed. Calls at the same time return the same choice.
func (c *watched) sidesOf(set string) (majority, minority []*cluster.Sandbox, err error) {
	members := c.peersOf(c.setNamed(set))
	voters, primary := 0, c.primaryOf(c.setNamed(set))
	drawn := map[*cluster.Process]uint64{}
	for _, p := range members {
		drawn[p] = c.Dice.At("side", p.Sandbox.Name(), uint64(c.Now()))
		voters = max(voters, len(p.State().Voters))
	}
	if primary != nil {
		drawn[primary] = 0
	}
	slices.SortStableFunc(members, func(a, b *cluster.Process) int { return cmp.Compare(drawn[a], drawn[b]) })
	if voters == 0 {
		voters = len(members)
	}
	half := voters/2 + 1
	if len(members) < half {
		return nil, nil, fmt.Errorf("only %d of the %d members of %s are running, which is not a majority", len(members), voters, set)
	}
	for i, p := range members {
		if i < half {
			majority = append(majority, p.Sandbox)
		} else {
			minority = append(minority, p.Sandbox)
		}
	}
	return majority, minority, nil
}
