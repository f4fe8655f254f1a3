package cluster

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/endpoints"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/workload"
)

// Proxy is a kube-proxy. It routes new connections by its knowledge of Services and endpoints.
type Proxy struct {
	cluster *Cluster
	name    string // to draw separate delays
	node    string // "" for that of a client outside of the nodes
	routes  store.View
	last    time.Duration // when the latest change arrives, since changes arrive in order
	heard   []store.Change
	due     bool
	free    time.Duration // when it may write its rules again
	behind  bool          // a change could not reach it
}

// NewProxy returns a proxy that knows no Services. node is where it runs, or "" for a client that is on no node.
func (c *Cluster) NewProxy(name, node string) *Proxy {
	return &Proxy{cluster: c, name: name, node: node}
}

// InformedProxy returns the proxy of a client that begins to use the cluster later. It knows the Services as they are now.
func (c *Cluster) InformedProxy(name string) *Proxy {
	return &Proxy{cluster: c, name: name, routes: *c.Store.View()}
}

// MinSyncPeriod is the minimum time between the end of a sync of kube-proxy and the start of the next. An idle kube-proxy syncs at once.
// Source: pkg/proxy/runner/bounded_frequency_runner.go, pkg/proxy/apis/config/v1alpha1/defaults.go.
const MinSyncPeriod = time.Second

// Watch delivers a change of a Service or of endpoints to the proxy.
func (p *Proxy) Watch(change store.Change) {
	c := p.cluster
	p.last = max(c.Now()+c.Latency("watch", p.name)+c.Slowness(APIServer), p.last+1)
	c.After(p.last-c.Now(), func() {
		p.heard = append(p.heard, change)
		if !p.due {
			p.due = true
			c.After(max(p.free-c.Now(), 1), p.sync)
		}
	})
}

// sync writes the rules for all changes received so far. Changes that arrive meanwhile wait for the next sync.
func (p *Proxy) sync() {
	c, heard := p.cluster, p.heard
	p.heard = nil
	c.After(c.Latency("kubeProxy", p.name), func() {
		for _, change := range heard {
			p.routes.Follow(change)
		}
		p.free, p.due = c.Now()+MinSyncPeriod, len(p.heard) > 0
		if p.due {
			c.After(MinSyncPeriod, p.sync)
		}
	})
}

// Service returns the Service with a cluster IP, or nil.
func (p *Proxy) Service(ip string) *corev1.Service { return store.ServiceAt(&p.routes, ip) }

// Endpoint picks one of the endpoints of a Service for a new connection to a port.
func (p *Proxy) Endpoint(service *corev1.Service, port *corev1.ServicePort, about string) (ip string, err error) {
	routes := endpoints.Routes(&p.routes, service, port.Name, p.node)
	if len(routes) == 0 {
		return "", workload.ErrNoBackend
	}
	return routes[p.cluster.Dice.Choose("endpoint", about, len(routes))], nil
}

// routing returns the kube-proxy of a machine. It exists from the first connection on, and learns of changes like any other then. After a
// disconnection it knows everything as soon as it can reach the API server again.
func (m *Machine) routing() *Proxy {
	if m.proxy == nil {
		m.proxy = m.Cluster.NewProxy("kube-proxy/"+m.Place.Node, m.Place.Node)
		m.proxy.behind = true
	}
	if m.proxy.behind && m.connected() {
		m.proxy.routes, m.proxy.behind = *m.Cluster.Store.View(), false
	}
	return m.proxy
}

// tellProxies passes a change of Services or endpoints to the machines on which programs connect to Services.
func (c *Cluster) tellProxies(change store.Change, cause int) {
	if change.Kind != store.EndpointSlice && change.Kind != store.Service {
		return
	}
	for _, m := range c.Machines {
		switch {
		case m.proxy == nil || m.proxy.behind:
		case m.connected():
			c.Because(cause, m.proxy.name, func() { m.proxy.Watch(change) })
		default:
			m.proxy.behind = true
		}
	}
}
