package cluster

import (
	"slices"
	"strings"
)

// Join makes clusters the siblings of each other: they share a flat network, in which no two pods have the same address, and the storage.
// It must be called before they have machines or objects.
func Join(all []*Cluster) {
	for i, c := range all {
		c.number, c.Siblings = i, slices.Delete(slices.Clone(all), i, i+1)
		c.snapshots = all[0].snapshots
	}
	if at := slices.IndexFunc(all, func(c *Cluster) bool { return c.plugin != nil }); at >= 0 {
		all[at].startPlugin()
	}
}

// Sibling returns the cluster of this name, which may be this one, or nil.
func (c *Cluster) Sibling(name string) *Cluster {
	if name == c.ClusterName {
		return c
	}
	for _, other := range c.Siblings {
		if other.ClusterName == name {
			return other
		}
	}
	return nil
}

// SandboxAt returns the pod with an address, in whichever cluster it is, or nil.
func (c *Cluster) SandboxAt(ip string) *Sandbox {
	s := c.Sandboxes[ip]
	for i := 0; s == nil && i < len(c.Siblings); i++ {
		s = c.Siblings[i].Sandboxes[ip]
	}
	return s
}

// nodesInBlock is how many nodes get their addresses from one block. The first cluster has 10.128.0.0/13, the second 10.136.0.0/13, and so on.
const nodesInBlock = 128

// rangeOf returns the number of a node's range of addresses. The clusters take turns with blocks, since any of them can grow.
func (c *Cluster) rangeOf(node int) int {
	return (node/nodesInBlock*(len(c.Siblings)+1)+c.number)*nodesInBlock + node%nodesInBlock
}

// unique returns a name of a node or a volume as the storage knows it, which all clusters share.
func (c *Cluster) unique(name string) string {
	if len(c.Siblings) == 0 {
		return name
	}
	return name + " in " + c.ClusterName
}

// AttachedTo returns the nodes of this cluster to which a disk is attached.
func (c *Cluster) AttachedTo(disk string) (nodes []string) {
	for _, node := range c.Disks.AttachedTo(disk) {
		if name, own := strings.CutSuffix(node, c.unique("")); own {
			nodes = append(nodes, name)
		}
	}
	return nodes
}

// Lose cuts the power of the control plane and of all machines. undo restores it; the control plane is back when the machines have booted.
func (c *Cluster) Lose(step string) (undo func()) {
	c.losses++
	c.Network.DropQueues(c.Time(), func(from, to string) bool { return from == c.ClusterName || to == c.ClusterName })
	machines := slices.DeleteFunc(slices.Clone(c.Machines), func(m *Machine) bool { return m.Down != nil })
	for _, m := range machines {
		m.GoDown(Outage{Step: step})
	}
	starts := c.stopControlPlane()
	return func() {
		c.losses--
		for _, m := range machines {
			m.Restore()
		}
		c.After(c.Latency("nodeBoot", "control plane"), func() {
			for _, start := range starts {
				start()
			}
		})
	}
}

// stopControlPlane stops the API server and all other components, and returns the functions that start them again.
func (c *Cluster) stopControlPlane() (starts []func()) {
	names := []string{APIServer}
	for _, p := range c.Components {
		names = append(names, p.name)
	}
	for _, name := range names {
		if start, err := c.StopComponent(name); err == nil {
			starts = append(starts, start)
		}
	}
	return starts
}

// Powerless reports whether the whole cluster is without power.
func (c *Cluster) Powerless() bool { return c.losses > 0 }
