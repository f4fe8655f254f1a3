package cluster

import (
	"errors"
	"time"

	"statefulsim/controller/store"
	"statefulsim/network"
	"statefulsim/sim/internal/apiserver"
	"statefulsim/sim/trace"
)

// The components of the control plane that the code refers to by name.
const (
	APIServer = apiserver.Name
	coreDNS   = "coredns"
	csiDriver = "csi-driver"

	veleroServer = "velero"
)

// errDown is the error of a call to an API server that is not running.
var errDown = errors.New("dial tcp " + apiserver.Address + ": connect: connection refused")

// componentFault is a fault of a component of the control plane.
type componentFault struct {
	name           string
	stopped, stale bool
	slow           time.Duration
}

// StopComponent ends a component's process. undo restarts it: see Component.begin.
func (c *Cluster) StopComponent(name string) (undo func(), err error) {
	ran := !c.stopped(name)
	end := c.Faults.components.Begin(componentFault{name: name, stopped: true})
	switch {
	case !ran:
	case name == APIServer:
		c.loseLeases()
		c.locks.hangUp(c.controlPlane, c.Cause)
	case c.component(name) != nil: // an operator that is installed later does not start
		c.ComponentOf(name).exit("Stopped")
	}
	return func() {
		end()
		for _, i := range c.Components {
			i.begin()
		}
	}, nil
}

// renewDeadline is how long a component with a leader lease continues without an API server to renew it. Then the component exits, and
// restarts when the server is back (k8s.io/component-base config/v1alpha1/defaults.go:RecommendedDefaultLeaderElectionConfiguration,
// cmd/kube-controller-manager/app/controllermanager.go:Run).
const renewDeadline = 10 * time.Second

// loseLeases ends the components with leader leases, unless the API server that has just stopped is back in time.
func (c *Cluster) loseLeases() {
	c.outages++
	outage := c.outages
	c.After(renewDeadline, func() {
		if !c.stopped(APIServer) || c.outages != outage {
			return
		}
		for _, i := range c.Components {
			if i.name != coreDNS {
				i.exit("LeaderElectionLost")
			}
		}
	})
}

func (c *Cluster) SlowComponent(name string, by time.Duration) (undo func(), err error) {
	c.resumeAll()
	end := c.Faults.components.Begin(componentFault{name: name, slow: by})
	return func() {
		c.resumeAll()
		end()
	}, nil
}

// StaleComponent withholds changes from a component until undo delivers all of them in order. With the API server, whose cache serves all
// watches, it affects all components and kubelets.
func (c *Cluster) StaleComponent(name string) (undo func(), err error) {
	end := c.Faults.components.Begin(componentFault{name: name, stale: true})
	return func() {
		end()
		if name != APIServer {
			if p := c.component(name); p != nil {
				p.catchUp()
			}
			return
		}
		news := c.unannounced
		c.unannounced = nil
		for _, n := range news {
			c.announce(n.change, n.cause)
		}
	}, nil
}

// Withholds reports whether the API server has changes that it has not announced.
func (c *Cluster) Withholds() bool { return len(c.unannounced) > 0 }

// news is a change that has not been delivered yet, with its event.
type news struct {
	change store.Change
	cause  int
}

// ComponentOf returns the control plane process of this name.
func (c *Cluster) ComponentOf(name string) *Component {
	if found := c.component(name); found != nil {
		return found
	}
	panic("sim: unknown component " + name)
}

// component is like ComponentOf, but returns nil if there is no such component.
func (c *Cluster) component(name string) *Component {
	for _, i := range c.Components {
		if i.name == name {
			return i
		}
	}
	return nil
}

func (c *Cluster) stopped(component string) bool {
	return c.ill(component, func(f *componentFault) bool { return f.stopped })
}

func (c *Cluster) stale(component string) bool {
	return c.ill(component, func(f *componentFault) bool { return f.stale })
}

func (c *Cluster) ill(component string, is func(*componentFault) bool) bool {
	for _, f := range c.Faults.components {
		if f.name == component && is(f) {
			return true
		}
	}
	return false
}

// Slowness returns how much longer than usual each operation of a component takes.
func (c *Cluster) Slowness(component string) (by time.Duration) {
	for _, f := range c.Faults.components {
		if f.name == component {
			by += f.slow
		}
	}
	return by
}

// call sends a call to the API server. The network may lose it. A slow server handles calls in order, and a stopped one refuses them. The
// caller must detect a lost call by itself and retry.
func (c *Cluster) call(from network.Place, kind string, apply func(api *store.Client)) {
	c.send(from, c.controlPlane, kind, func() {
		by := c.Slowness(APIServer)
		if now := c.Now(); by > 0 || c.lastCall > now {
			c.lastCall = max(now+by, c.lastCall+1)
			c.After(c.lastCall-now, func() { c.answer(kind, apply) })
			return
		}
		c.answer(kind, apply)
	})
}

func (c *Cluster) answer(kind string, apply func(api *store.Client)) {
	api := c.API()
	if api.Down != nil {
		c.Tell(trace.Event{Verb: trace.VerbFail, Kind: trace.KindCall, Name: kind, Reason: trace.ReasonRefused, Detail: api.Down.Error(), Level: trace.Detail})
		return
	}
	apply(api)
}
