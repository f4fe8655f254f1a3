package cluster

import (
	"errors"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// backend returns the pod as the clients of a Service meet it.
func (s *Sandbox) backend() *lang.Backend {
	return &lang.Backend{Spec: &s.Pod.Spec, Database: s.Runs.Stores(), Ends: s.hasTask(s.Main)}
}

// setsBehind returns the templates of the StatefulSets, other than one, to which a Service leads. A set of the manifests counts even if it has been
// deleted, since the Service remains meant for it.
func (c *Cluster) setsBehind(service *corev1.Service, except store.Key) (all []lang.Backend) {
	known := map[string]bool{}
	add := func(set *appsv1.StatefulSet) {
		if known[set.Name] || set.Namespace != service.Namespace || store.KeyOf(set) == except || !lang.LeadsTo(service, set.Spec.Template.Labels) {
			return
		}
		known[set.Name] = true
		all = append(all, lang.Backend{Spec: &set.Spec.Template.Spec, Database: c.Scenario.Runs.Of(set).Stores()})
	}
	for set := range store.In[*appsv1.StatefulSet](c.Store.View(), service.Namespace) {
		add(set)
	}
	for _, m := range c.Scenario.Objects {
		if set, is := m.Object.(*appsv1.StatefulSet); is {
			add(set)
		}
	}
	return all
}

// databasesBehind returns the sets that run a database and to which a Service leads.
func (c *Cluster) databasesBehind(service *corev1.Service) (all []*appsv1.StatefulSet) {
	for set := range store.In[*appsv1.StatefulSet](c.Store.View(), service.Namespace) {
		if c.Scenario.Runs.Of(set).Stores() && lang.LeadsTo(service, set.Spec.Template.Labels) {
			all = append(all, set)
		}
	}
	return all
}

// ClientPort returns the port of a Service that its clients use, or nil if it has none.
func (c *Cluster) ClientPort(service *corev1.Service) *corev1.ServicePort {
	if len(service.Spec.Ports) == 1 {
		return &service.Spec.Ports[0]
	}
	if port := c.exportedPort(service); port != nil {
		return port
	}
	return lang.ClientPort(service, c.setsBehind(service, store.Key{}))
}

// Turned returns the error that clients of a Service get from the pod at an address because it is no server of theirs, or nil. The trace says so once for
// each pod.
func (c *Cluster) Turned(service store.Key, ip string) error {
	s := c.SandboxAt(ip)
	if s != nil {
		c = s.Machine.Cluster // an exported Service leads to other clusters
	}
	of, there := store.Get[*corev1.Service](c.Store.View(), service.Namespace, service.Name)
	if s == nil || !there {
		return nil
	}
	if s.Pod.Spec.HostNetwork && len(of.Spec.Selector) > 0 && !s.behind(of) {
		return workload.ErrRefused // its own pod has left the node
	}
	if port := c.ClientPort(of); port != nil && of.Spec.ClusterIP != corev1.ClusterIPNone { // the clients of a headless Service choose the port themselves
		if closed, is := errors.AsType[trace.ClosedPort](s.closed(port)); is {
			return c.turn(s, of, workload.ErrRefused, closed.Error())
		}
	}
	if s.Runs.Stores() {
		if own := lang.DatabaseOf(of, c.databasesBehind(of)); own != nil && c.Scenario.DatabaseOf(own.Namespace, own.Name) != s.Database().Name {
			return c.turn(s, of, workload.ErrForeign, "it is a member of another database than "+own.Name)
		}
		return nil
	}
	port, pod := c.ClientPort(of), s.backend()
	if pod.Serves(port, c.setsBehind(of, s.Set)) {
		return nil
	}
	err, why := workload.ErrRefused, "nothing in it listens on "+target(port)+", as far as its manifest shows"
	if pod.Doubles(c.setsBehind(of, s.Set)) {
		err, why = workload.ErrForeign, lang.Another
	} else if pod.Listens(port) {
		err, why = workload.ErrForeign, "it does not run the database for which the Service is, as far as its manifest shows"
	}
	return c.turn(s, of, err, why)
}

// turn returns the error, and says once why the pod turns clients away.
func (c *Cluster) turn(s *Sandbox, of *corev1.Service, err error, why string) error {
	if !s.turnsAway {
		s.turnsAway = true
		c.Tell(trace.Event{Verb: trace.VerbRefuse, Kind: store.Pod.String(), Name: s.Name(), Reason: of.Name, Detail: why, Level: trace.Headline})
	}
	return err
}

// target names the port of the pods to which a port of a Service leads.
func target(port *corev1.ServicePort) string {
	if port == nil {
		return "any port"
	}
	return "port " + port.TargetPort.String()
}
