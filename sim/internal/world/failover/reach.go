package failover

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world/client"
	"statefulsim/sim/internal/world/members"
)

// isWritten reports whether a client writes to the process's database at present, which shows when writes succeed
// again.
func (t *Tracker) isWritten(p *cluster.Process) bool {
	return slices.ContainsFunc(t.clients.Using(t.cluster), func(c *client.Client) bool {
		service, there := store.Get[*corev1.Service](t.cluster.Store.View(), c.Spec.Namespace, c.Spec.Service)
		leadsThere := func(other *cluster.Process) bool {
			return other.Sandbox.Database() == p.Sandbox.Database() && members.Selects(service, other)
		}
		return c.Spec.Writes && c.Active() && there &&
			(members.Selects(service, p) || slices.ContainsFunc(t.members.Running(), leadsThere))
	})
}

// hasPrimaryService reports whether a Service selects the primary of the process's set.
func (t *Tracker) hasPrimaryService(p *cluster.Process) bool {
	for service := range store.In[*corev1.Service](t.cluster.Store.View(), p.Sandbox.Set.Namespace) {
		if t.cluster.Labelling(p.Sandbox.Set).WantsPrimary(service.Spec.Selector) && members.Selects(service, p) {
			return true
		}
	}
	return false
}

// published reports whether a Service that selects the set's primary sends its traffic to the process's pod.
func (t *Tracker) published(p *cluster.Process) bool {
	view := t.cluster.Store.View()
	for service := range store.In[*corev1.Service](view, p.Sandbox.Set.Namespace) {
		if !t.cluster.Labelling(p.Sandbox.Set).WantsPrimary(service.Spec.Selector) {
			continue
		}
		for slice := range store.ControlledBy[*discoveryv1.EndpointSlice](view, service.UID) {
			for i := range slice.Endpoints {
				e := &slice.Endpoints[i]
				if e.TargetRef != nil && e.TargetRef.UID == p.Sandbox.Pod.UID && e.Conditions.Ready != nil &&
					*e.Conditions.Ready {
					return true
				}
			}
		}
	}
	return false
}

// relays reports whether the member in a pod passes writes on to a primary.
func (t *Tracker) relays(pod string, primary *cluster.Process) bool {
	return slices.ContainsFunc(t.members.Running(), func(p *cluster.Process) bool {
		s := p.State()
		return s.Pod == pod && s.Relays && s.Leader == primary.Sandbox.Name()
	})
}
