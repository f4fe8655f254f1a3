package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// connectTimeout is the timeout for opening a connection.
const connectTimeout = 3 * time.Second

// dial opens a connection from a pod, and calls done with the address of the pod at its other end. For a Service, the node's kube-proxy routes
// it to a pod, according to the endpoints that it knows.
func (p *Process) dial(ip string, port int, done func(pod string, err error)) {
	s, about := p.Sandbox, p.Name()
	c, from, proxy := s.Machine.Cluster, s.Place, s.Machine.routing()
	reached := &corev1.ServicePort{Port: int32(port)} // only kube-proxy translates a port, and a headless Service does not use it
	if service := proxy.Service(ip); service != nil {
		at := slices.IndexFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return int(p.Port) == port })
		if at < 0 {
			c.After(connectTimeout, func() { done("", trace.ErrNoPort) })
			return
		}
		pod, err := proxy.Endpoint(service, &service.Spec.Ports[at], about)
		if err != nil {
			c.After(1, func() { done("", err) })
			return
		}
		ip, reached = c.Behind(store.KeyOf(service), pod), &service.Spec.Ports[at]
	}
	ip = cmp.Or(c.meant(ip, func(s *Sandbox) bool { return s.backend().Listens(&corev1.ServicePort{Port: int32(port)}) }), ip)
	expired := c.After(connectTimeout, func() { done("", workload.ErrTimeout) })
	target := c.SandboxAt(ip)
	if target == nil {
		return // the address does not exist: packets are lost
	}
	if patience, err := p.barredFrom(target, lang.TargetPort(&target.Pod.Spec, reached)); err != nil {
		expired.Cancel()
		c.After(patience, func() { done("", err) })
		return
	}
	c.send(from, target.Place, "connect", func() {
		if target.Machine.Down != nil {
			return
		}
		err := workload.ErrRefused
		if p := target.Processes[target.Main]; p != nil && p.booted && target.backend().Serves(&corev1.ServicePort{Port: int32(port)}, nil) {
			err = target.closed(reached)
		}
		c.send(target.Place, from, "connect answer", func() {
			if expired.Cancel() {
				done(ip, err)
			}
		})
	})
}

// closed returns an error if the scenario says at which ports the pod listens, and a port of a Service leads to another one.
func (s *Sandbox) closed(port *corev1.ServicePort) error {
	if number := lang.TargetPort(&s.Pod.Spec, port); s.Runs.Listens.Refuses(&s.Pod.Spec, s.Main, number) {
		return fmt.Errorf("%w: %w", workload.ErrRefused, trace.ClosedPort{Port: number, Open: string(s.Runs.Listens)})
	}
	return nil
}
