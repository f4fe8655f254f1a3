package cluster

import (
	"errors"
	"slices"

	"statefulsim/controller/autoscaler"
	"statefulsim/scenarios"
)

// clusterAutoscaler is the process that adds and removes nodes.
const clusterAutoscaler = "cluster-autoscaler"

// Autoscale runs a cluster autoscaler until undo ends it.
func (c *Cluster) Autoscale(a scenarios.Autoscale, step string) (undo func(), err error) {
	if c.component(clusterAutoscaler) != nil {
		return nil, errors.New("there is already an autoscaler")
	}
	p := c.AddComponent(clusterAutoscaler)
	options := autoscaler.Options{Unneeded: a.Unneeded, DelayAfterAdd: a.DelayAfterAdd}
	cloud := &pools{cluster: c, how: a, step: step, coming: map[string]int{}}
	p.Add(clusterAutoscaler, func() Reconciler { return autoscaler.New(options, cloud, c.chooser("autoscaler")) })
	p.listed = c.revision
	p.fill(c.Cause)
	return func() {
		p.exit("Stopped")
		c.Components = slices.DeleteFunc(c.Components, func(other *Component) bool { return other == p })
	}, nil
}

// pools is the cloud as an autoscaler sees it: a group of equal machines in each zone. It implements autoscaler.Cloud.
type pools struct {
	cluster *Cluster
	how     scenarios.Autoscale
	step    string
	coming  map[string]int // requested machines that are not ready yet, by zone
}

// Groups lists the zones in the order of their first machines, which are the templates for new ones.
func (p *pools) Groups() (groups []autoscaler.Group) {
	for _, m := range p.cluster.Machines {
		if m.networkless || m.Gone && p.first(m.Place.Zone) != m {
			continue
		}
		at := slices.IndexFunc(groups, func(g autoscaler.Group) bool { return g.Name == m.Place.Zone })
		if at < 0 {
			at = len(groups)
			groups = append(groups, autoscaler.Group{Name: m.Place.Zone, Size: p.coming[m.Place.Zone], Min: int(p.how.Min), Max: int(p.how.Max),
				Template: m.NodeObject()})
		}
		if !m.Gone {
			groups[at].Size++
			groups[at].Nodes = append(groups[at].Nodes, m.Place.Node)
		}
	}
	return groups
}

// first returns the first machine that a zone ever had.
func (p *pools) first(zone string) *Machine {
	i := slices.IndexFunc(p.cluster.Machines, func(m *Machine) bool { return m.Place.Zone == zone })
	return p.cluster.Machines[i]
}

// Add requests machines like the first one of a zone.
func (p *pools) Add(zone string, nodes int) {
	for range nodes {
		p.coming[zone]++
		n := p.first(zone).spec
		n.Name = p.cluster.FreeName(n.Name+"-auto-", 1)
		p.cluster.Join(n, p.how.Ready, func(*Machine) { p.coming[zone]-- })
	}
}

// Remove deletes the machine of a node.
func (p *pools) Remove(node string) {
	if m := p.cluster.MachineOf[node]; m != nil {
		m.Delete(p.step, false)
	}
}
