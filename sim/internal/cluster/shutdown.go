package cluster

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
)

// stopsLast is how long the kubelet still runs after it has ended its pods, until systemd stops it with all other services. This is an
// assumption. It is enough for the last pod statuses, but seldom for a heartbeat. Without that, the node's status still lists unmounted
// volumes as in use, so they can only be force-detached.
const stopsLast = 500 * time.Millisecond

// leaving is the state of a machine during its shutdown, while its kubelet still ends pods.
type leaving struct {
	why  Outage
	over bool // it must boot again as soon as it is down
}

// ShutDown shuts the machine down in order. If the kubelet is configured for it, it ends its pods first.
func (m *Machine) ShutDown(why Outage) {
	c, graceful := m.Cluster, false
	c.Because(c.Cause, m.Actor(), func() {
		if !m.Works() || !m.Kubelet.BeginShutdown(c.Time(), &m.Cache) {
			return
		}
		graceful, m.leaving = true, &leaving{why: why}
		if node, ok := store.Get[*corev1.Node](&m.Cache, "", m.Place.Node); ok {
			m.Event(node, corev1.EventTypeNormal, "NodeShutdown", "Shutdown manager detected shutdown event")
		}
		m.endPods(m.leaving)
	})
	if !graceful {
		m.GoDown(why)
	}
}

// endPods lets the kubelet continue to end its pods, until the machine can go down.
func (m *Machine) endPods(l *leaving) {
	if m.leaving != l {
		return // it has lost its power in the meantime
	}
	c := m.Cluster
	keys, next := m.Kubelet.GoOnShutdown(c.Time())
	for _, key := range keys {
		m.Sync(key)
	}
	if !next.IsZero() {
		c.After(c.Since(next)-c.Now(), func() { m.endPods(l) })
		return
	}
	c.After(stopsLast, func() {
		if m.leaving != l {
			return
		}
		m.GoDown(l.why)
		if l.over {
			m.Restore()
		}
	})
}

// Leaving reports whether the machine is being shut down.
func (m *Machine) Leaving() bool { return m.leaving != nil }

// shutdownPeriods returns the shutdown grace periods of a node in the kubelet's format.
func shutdownPeriods(n *scenarios.Node) (periods []kubelet.ShutdownGracePeriod) {
	for _, p := range n.ShutdownPeriods() {
		periods = append(periods, kubelet.ShutdownGracePeriod{Priority: p.Priority, Grace: p.Length})
	}
	return periods
}
