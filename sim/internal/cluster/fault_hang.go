package cluster

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubelet"
	"statefulsim/network"
	"statefulsim/sim/trace"
)

// forEver is longer than the timeout of any probe.
const forEver = 365 * 24 * time.Hour

// Hang is the state of a suspended process.
type Hang struct {
	rule         string // the network rule that holds the messages of its pod
	ready, alive error  // the results of probes when it began
	release      func() // releases the held messages
}

// Hang suspends the process. If it serves the pod's address, the messages of the pod wait.
func (p *Process) Hang(step string, seq int) *Hang {
	c := p.cluster()
	h := &Hang{rule: step + " " + p.Name(), ready: p.Ready(), alive: p.Alive(kubelet.LivenessProbe), release: func() {}}
	if p.Container == p.Sandbox.Main {
		pod := network.Side{Cluster: p.cluster().ClusterName, Pods: []string{p.Sandbox.Place.Pod}}
		c.Network.Hold(h.rule, pod, pod.Rest())
		h.release = c.Blamed(h.rule, seq)
	}
	p.hangs = append(p.hangs, h)
	c.Tell(trace.Event{Verb: trace.VerbHang, Kind: trace.KindContainer, Name: p.Name(), Reason: trace.ReasonStopped, Level: trace.Headline})
	p.health(seq)
	return h
}

// Continue ends a hang: the waiting messages are delivered, and the process handles pending signals.
func (p *Process) Continue(h *Hang) {
	at := slices.Index(p.hangs, h)
	if at < 0 {
		return // it was killed in the meantime
	}
	p.hangs = slices.Delete(p.hangs, at, at+1)
	h.release()
	if len(p.hangs) > 0 {
		return
	}
	p.health(p.cluster().Cause)
	pending := p.pending
	p.pending = nil
	for _, f := range pending {
		f()
	}
}

// whenRunning calls a function of the process now, or once the process no longer hangs.
func (p *Process) whenRunning(f func()) {
	if len(p.hangs) > 0 {
		p.pending = append(p.pending, f)
		return
	}
	f()
}

// dropHangs ends the hangs of a process that has ended. Its waiting messages are lost.
func (p *Process) dropHangs() {
	c := p.cluster()
	for _, h := range p.hangs {
		c.held = slices.DeleteFunc(c.held, func(m held) bool { return m.rule == h.rule })
		h.release()
	}
	p.hangs, p.pending = nil, nil
}

// asksPort reports whether a probe asks only for an open port. The kernel accepts its connection for any process that listens, even if that hangs.
func (p *Process) asksPort(kind kubelet.ProbeKind) bool {
	probe := p.probe(kind)
	return probe != nil && probe.TCPSocket != nil
}

// asksNothing reports whether a probe only looks for the process, or for a file. Its command runs beside a process that hangs, and succeeds.
func (p *Process) asksNothing(kind kubelet.ProbeKind) bool {
	return p.notices(kind).AsksNothing
}

// probe returns one of the container's probes; nil if it has none of that kind.
func (p *Process) probe(kind kubelet.ProbeKind) *corev1.Probe {
	spec := p.Sandbox.spec(p.Container)
	switch kind {
	case kubelet.StartupProbe:
		return spec.StartupProbe
	case kubelet.LivenessProbe:
		return spec.LivenessProbe
	}
	return spec.ReadinessProbe
}
