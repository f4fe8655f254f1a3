package cluster

import (
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/endpoints"
	"statefulsim/controller/store"
	"statefulsim/network"
	"statefulsim/scenarios/software/waits"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// waitSleep is how long a waiting loop sleeps between two attempts.
const waitSleep = 2 * time.Second

// wait is the state of a container that checks names and addresses, one after the other, and continues when all are available.
type wait struct {
	p     *Process
	left  []waits.Address
	names *network.Cache
	why   error // the error of the last attempt
	then  func()
}

// await calls then once everything that the process waits for is available. If that is nothing, it calls then at once.
func (p *Process) await(then func()) {
	is := p.awaited()
	if !p.Sandbox.initContainer(p.Container) {
		for _, disk := range p.Sandbox.Volumes {
			p.cluster().used[disk] = true
		}
	}
	if len(is.For) == 0 {
		then()
		return
	}
	w := &wait{p: p, left: is.For, names: network.NewCache(CachedNames), then: then}
	p.waits = w
	if is.GivesUp > 0 {
		p.cluster().After(is.GivesUp, func() {
			if p.waits == w {
				p.whenRunning(p.Fail)
			}
		})
	}
	w.try()
}

// awaited returns what a container waits for: as set in the scenario, or for an init container or a Job's container according to its command. A script that
// copies or restores a database waits by itself.
func (p *Process) awaited() (w waits.Wait) {
	s, container := p.Sandbox, p.Container
	if said, is := s.Runs.Waits[container]; is || !s.initContainer(container) && !(s.hasTask(container) && !isScript(s.Processes[container].Program)) {
		return said
	}
	read := waits.Of(s.forReader(), container)
	for _, unknown := range read.Unknown {
		if unknown.For.Host == "" || p.cluster().serves(unknown.For, s.Pod.Namespace) {
			p.tellGap(trace.ReasonSkipped, trace.Skipped{Why: unknown.String()})
		}
	}
	w.GivesUp = read.GivesUp
	for _, a := range read.For {
		if s.Machine.Cluster.serves(a, s.Pod.Namespace) {
			w.For = append(w.For, a)
		}
	}
	return w
}

// serves reports whether an address belongs to a Service whose pods are simulated. All other addresses are assumed to answer.
func (c *Cluster) serves(a waits.Address, namespace string) bool {
	if _, imported := a.Imported(); imported {
		return len(c.Siblings) > 0 // otherwise it is meant for a cluster that the scenario does not have
	}
	for _, is := range a.Services(namespace) {
		if service, found := store.Get[*corev1.Service](c.Store.View(), is.Namespace, is.Name); found {
			if service.Spec.Type == corev1.ServiceTypeExternalName {
				return len(endpoints.Records(c.Store.View(), service.Spec.ExternalName)) > 0
			}
			return len(service.Spec.Selector) > 0
		}
		for _, m := range c.Scenario.Objects { // it may have been deleted
			if service, of := m.Object.(*corev1.Service); of && service.Namespace == is.Namespace && service.Name == is.Name {
				return len(service.Spec.Selector) > 0
			}
		}
	}
	return false
}

// try checks the next address, or continues if there is none.
func (w *wait) try() {
	w.p.whenRunning(func() {
		switch {
		case w.p.Ended:
		case len(w.left) == 0:
			w.p.waits = nil
			w.then()
		default:
			w.resolve(w.left[0].Names(w.p.Sandbox.Pod.Namespace))
		}
	})
}

// resolve queries DNS for several names until one exists.
func (w *wait) resolve(names []string) {
	w.p.reach(w.names, names, w.left[0].Port, func(_ string, err error) { w.answered(err) })
}

// reach queries DNS for several names until one exists, and opens a connection to it unless the port is 0.
func (p *Process) reach(cache *network.Cache, names []string, port int, done func(pod string, err error)) {
	s := p.Sandbox
	p.resolve(cache, names[0], func(ips []string, err error) {
		switch {
		case errors.Is(err, workload.ErrNoSuchHost) && len(names) > 1:
			p.reach(cache, names[1:], port, done)
		case err != nil || port == 0:
			done("", err)
		default:
			ip := ips[s.Machine.Cluster.Dice.Choose("address", p.Name(), len(ips))]
			p.dial(ip, port, done)
		}
	})
}

// answered handles the result of an attempt.
func (w *wait) answered(err error) {
	c := w.p.cluster()
	switch {
	case w.p.Ended:
		return
	case err == nil:
		if w.why != nil {
			w.tell(nil)
		}
		w.left = w.left[1:]
		w.try()
		return
	case w.why == nil || w.why.Error() != err.Error():
		w.tell(err)
	}
	c.After(waitSleep, w.try)
}

// tell records an event if the result of an attempt differs from the previous one.
func (w *wait) tell(why error) {
	w.why = why
	w.p.cluster().Tell(trace.Event{Verb: trace.VerbAwait, Kind: trace.KindContainer, Name: w.p.Name(), Reason: "Waiting", Level: trace.Normal,
		Data: trace.Waiting{For: w.left[0].String(), Because: why}})
}
