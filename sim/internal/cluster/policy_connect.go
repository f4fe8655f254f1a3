package cluster

import (
	"cmp"
	"fmt"
	"net"
	"net/netip"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/policy"
	"statefulsim/scenarios/software/waits"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// This file judges the connections of clients, of scripts, and of containers that wait for a server.

// droppedConnect is how long a script waits for a connection whose packets are dropped (tcp(7), tcp_syn_retries).
const droppedConnect = 127 * time.Second

// Connect opens a connection to a host. Only scripts connect this way.
func (s *seat) Connect(host string, port int, done func(ip string, err error)) {
	c, from := s.p.cluster(), s.p.Sandbox
	checked := func(ip string, err error) {
		if to := c.Sandboxes[ip]; err == nil && to != nil && to != from && to.deafAt(int32(port)) {
			err = fmt.Errorf("%w on port %d", workload.ErrRefused, port)
		}
		done(ip, err)
	}
	if net.ParseIP(host) != nil {
		s.p.dial(host, port, checked)
		return
	}
	s.p.reach(s.names, waits.Address{Host: host, Port: port}.Names(from.Pod.Namespace), port, checked)
}

// barredFrom returns why the process cannot connect to a port of a pod, and after how long it gives up.
func (p *Process) barredFrom(to *Sandbox, port int32) (time.Duration, error) {
	c := p.cluster()
	if c.plugin == nil {
		return 0, nil
	}
	one := policy.Connection{From: p.Sandbox.end(), To: to.end(), Port: policy.Port{Number: port}, Client: to.Set != p.Sandbox.Set}
	if !isScript(p.Program) || to.Machine.Cluster != c {
		return connectTimeout, c.admitTo(to, one)
	}
	v := c.plugin.rules.Judge(one)
	whether := fmt.Sprintf(" lets this pod connect to port %d of %s", port, to.Name())
	switch other := c.plugin.rules.Foreign(one); {
	case other != "":
		p.undecided("whether " + other + whether + " is not simulated")
	case v.Passage == policy.Doubtful:
		p.undecided("whether " + v.Policy() + whether + " depends on " + v.Depends)
	case v.Passage == policy.Barred:
		v.From.Name = "this pod"
		return droppedConnect, dropped(v)
	}
	return 0, nil
}

// doubtStore says that policies may keep a script from the object store, whose address the simulation does not know.
func (p *Process) doubtStore() {
	g := p.cluster().plugin
	if g == nil {
		return
	}
	for _, one := range []policy.Connection{policy.ToDNS(p.Sandbox.end()), policy.ToObjectStore(p.Sandbox.end())} {
		if v := g.rules.Judge(one); v.Passage == policy.Barred {
			p.undecided("by " + v.Policy() + ", this pod may not reach DNS or port 443 outside the cluster. Whether it reaches the object store is not simulated")
			return
		}
	}
}

// undecided says once that the run goes on although the real one may not. A drill does not pass then.
func (p *Process) undecided(what string) {
	if c := p.cluster(); !c.scripts[what] {
		c.scripts[what] = true
		c.Tell(trace.Event{Verb: trace.VerbSkip, Kind: trace.KindContainer, Name: p.Name(), Reason: trace.ReasonUndecided, Detail: what, Level: trace.Headline})
	}
}

// clientEnd returns a client as policies see it. known is false if the scenario says nothing about it.
func (c *Cluster) clientEnd(client *scenarios.Client) (e policy.End, known bool) {
	e = policy.End{Name: "client " + client.Name, Group: client.Name, Namespace: cmp.Or(client.RunsIn, client.Namespace), Labels: client.Labels.Set()}
	e.Selector = &metav1.LabelSelector{MatchLabels: e.Labels}
	e.Address, _ = netip.ParseAddr(client.Address) // none is not valid
	if client.Labels != "" || client.RunsIn != "" {
		return e, true
	}
	if own, is := store.Get[*appsv1.Deployment](c.Store.View(), client.Namespace, client.Deployment); is {
		e.Labels, e.Selector, e.Spec = own.Spec.Template.Labels, own.Spec.Selector, &own.Spec.Template.Spec
		return e, true
	}
	e.Is, e.Namespace = policy.Outside, ""
	return e, e.Address.IsValid()
}

// ResolveFor is Resolve for a client, which policies may keep from DNS.
func (c *Cluster) ResolveFor(client *scenarios.Client, from network.Place, cache *network.Cache, name string, done func(ips []string, err error)) {
	if c.plugin != nil {
		if e, known := c.clientEnd(client); known && c.dropsQuery(e, cache, name, done) {
			return
		}
	}
	c.Resolve(from, cache, name, done)
}

// Bars returns why a client cannot open a connection to the pod at an address, or nil. A client of which nothing is known stands for those that may.
func (c *Cluster) Bars(client *scenarios.Client, ip string) error {
	if c.plugin == nil || c.SandboxAt(ip) == nil {
		return nil
	}
	to := c.SandboxAt(ip)
	from, known := c.clientEnd(client)
	one := policy.Connection{From: from, To: to.end(), Port: policy.Of(&to.Runs).ForClients(&to.Pod.Spec), Client: true}
	if !known {
		if by := to.Machine.Cluster.plugin.rules.Isolating(one.To); by != nil {
			c.assume(one, policy.Named(by)+words.Plural(len(by), " lets", " let")+" the clients of "+one.To.Group+" in: the simulated ones have no labels")
		}
		return nil
	}
	service, there := store.Get[*corev1.Service](c.Store.View(), client.Namespace, client.Service)
	if there && service.Spec.ClusterIP != corev1.ClusterIPNone && len(service.Spec.Ports) > 0 { // policies see the port to which kube-proxy leads
		one.Port = policy.Port{Number: lang.TargetPort(&to.Pod.Spec, c.ClientPort(service))}
	}
	return c.admitTo(to, one)
}
