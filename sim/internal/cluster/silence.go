package cluster

import (
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
)

// nodeLifecycle is the actor that sets nodes to Unknown.
const nodeLifecycle = "node-lifecycle-controller"

// told records an event for a change in the API server. If the node lifecycle controller changes a silent node or its pods, the cause is the
// event that silenced the node, although the controller cannot know it.
func (c *Cluster) told(change store.Change) (seq int) {
	m, cause := c.MachineOf[nodeOf(change.Object())], c.Cause
	if m == nil {
		return c.Tell(describe(change))
	}
	fell := false
	if node, ok := change.New.(*corev1.Node); ok {
		ready := condition.Node(&node.Status, corev1.NodeReady)
		fell = m.unheard == 0 && ready != nil && ready.Status == corev1.ConditionUnknown
		if ready != nil && ready.Status != corev1.ConditionUnknown {
			m.unheard = 0
		}
	}
	if c.Actor == nodeLifecycle {
		cause = max(cause, m.unheard)
		if fell {
			cause = max(cause, m.SilencedBy())
		}
	}
	c.Because(cause, c.Actor, func() { seq = c.Tell(describe(change)) })
	if fell {
		m.unheard = seq
	}
	return seq
}

// SilencedBy returns the event because of which a machine is silent: it went down, was cut off, or has a bad link. It returns 0 if there is none.
func (m *Machine) SilencedBy() int {
	if m.Down != nil {
		return m.Down.seq
	}
	c := m.Cluster
	if fault, parted := c.OutOfReachBy(m.Place); parted {
		return fault.Seq
	}
	for _, one := range c.cuts {
		if c.Network.Degrades(one.name, m.Place, c.controlPlane) {
			return one.Seq
		}
	}
	return 0
}
