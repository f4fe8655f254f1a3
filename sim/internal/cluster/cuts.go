package cluster

import (
	"slices"
	"time"

	"statefulsim/network"
)

// Fault is the event that began something bad, and its time.
type Fault struct {
	At  time.Duration
	Seq int
}

// cut is an active fault that explains why places hear nothing from each other: a network fault or a hung process. Its name is that of the network's
// rules.
type cut struct {
	name string
	Fault
}

// Blamed records a network fault as a possible cause of silence. undo heals it.
func (c *Cluster) Blamed(name string, seq int) (undo func()) {
	c.cuts = append(c.cuts, cut{name, Fault{c.Now(), seq}})
	c.stirAll()
	return func() {
		c.stirAll()
		c.cuts = slices.DeleteFunc(c.cuts, func(one cut) bool { return one.Seq == seq && one.name == name })
		c.Network.Heal(name)
		c.release(name)
	}
}

// PartedBy returns the oldest active fault that separates two places, in at least one direction.
func (c *Cluster) PartedBy(a, b network.Place) (f Fault, parted bool) {
	for _, one := range c.cuts {
		if c.Network.Parts(one.name, a, b) {
			return one.Fault, true
		}
	}
	return Fault{}, false
}

// OutOfReachBy returns the oldest active fault that separates a place from the control plane.
func (c *Cluster) OutOfReachBy(place network.Place) (f Fault, parted bool) {
	return c.PartedBy(place, c.controlPlane)
}
