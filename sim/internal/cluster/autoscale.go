package cluster

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/addon/autoscaler"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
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
	cloud := &pools{cluster: c, how: a, step: step, coming: map[string]int{}, groups: map[*Machine]string{}}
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
	coming  map[string]int      // requested machines that are not ready yet, by group
	groups  map[*Machine]string // see groupOf
}

// groupOf returns the group of a machine. A real cluster has several pools in a zone, which a dump shows only by their sizes and labels.
func (p *pools) groupOf(m *Machine) string {
	if p.cluster.Scenario.From == nil {
		return m.Place.Zone
	}
	if p.groups[m] == "" {
		n := p.like(m, "")
		p.groups[m] = fmt.Sprint(n.Zone, n.CPU, n.Memory, n.Labels)
	}
	return p.groups[m]
}

// like returns a new machine like another one.
func (p *pools) like(m *Machine, name string) scenarios.Node {
	n := m.spec
	n.Name = name
	if p.cluster.Scenario.From == nil {
		return n
	}
	n.Labels = maps.Clone(n.Labels)
	for key, value := range n.Labels {
		if value == m.spec.Name || key == corev1.LabelHostname {
			n.Labels[key] = name
		}
	}
	for node := range lang.Dumped[*corev1.Node](p.cluster.Scenario.From) {
		if node.Name != m.spec.Name {
			continue
		}
		n.Taints = nil
		for _, t := range node.Spec.Taints {
			if !strings.HasPrefix(t.Key, "node.kubernetes.io/") { // those are about its state
				n.Taints = append(n.Taints, t.ToString())
			}
		}
	}
	return n
}

// Groups lists the groups in the order of their first machines, which are the templates for new ones. In a real cluster, a zone in which no
// machine runs is assumed to supply none.
func (p *pools) Groups() (groups []autoscaler.Group) {
	supplies := map[string]bool{}
	for _, m := range p.cluster.Machines {
		supplies[m.Place.Zone] = supplies[m.Place.Zone] || m.Down == nil || p.cluster.Scenario.From == nil
	}
	for _, m := range p.cluster.Machines {
		name := p.groupOf(m)
		if m.networkless || m.Gone && p.first(name) != m || !supplies[m.Place.Zone] {
			continue
		}
		at := slices.IndexFunc(groups, func(g autoscaler.Group) bool { return g.Name == name })
		if at < 0 {
			at = len(groups)
			template := m.NodeObject()
			if p.cluster.Scenario.From != nil {
				n := p.like(m, m.spec.Name+"-auto")
				template.Labels, template.Spec.Taints = n.Labels, taints(n.Taints)
			}
			groups = append(groups, autoscaler.Group{Name: name, Size: p.coming[name], Min: int(p.how.Min), Max: int(p.how.Max), Template: template})
		}
		if !m.Gone {
			groups[at].Size++
			groups[at].Nodes = append(groups[at].Nodes, m.Place.Node)
		}
	}
	return groups
}

// first returns the first machine that a group ever had.
func (p *pools) first(group string) *Machine {
	i := slices.IndexFunc(p.cluster.Machines, func(m *Machine) bool { return p.groupOf(m) == group })
	return p.cluster.Machines[i]
}

// Add requests machines like the first one of a group.
func (p *pools) Add(group string, nodes int) {
	for range nodes {
		p.coming[group]++
		first := p.first(group)
		p.cluster.JoinLike(first, p.cluster.FreeName(first.spec.Name+"-auto-", 1), p.how.Ready, func(*Machine) { p.coming[group]-- })
	}
}

// Remove deletes the machine of a node.
func (p *pools) Remove(node string) {
	if m := p.cluster.MachineOf[node]; m != nil {
		m.Delete(p.step, false)
	}
}
