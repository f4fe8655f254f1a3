package cluster

import (
	"strings"
	"time"

	"statefulsim/controller/kubelet"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
)

// crashes reports whether a process ends as soon as it starts.
func (p *Process) crashes() bool {
	for _, c := range p.cluster().Faults.CrashLoops {
		if c.is(p.Sandbox, p.Container) {
			return true
		}
	}
	return false
}

// Fail makes the process exit with an error.
func (p *Process) Fail() {
	if !p.Ended {
		p.End("exit", "Error", trace.Headline)
		p.Sandbox.Machine.Exited(p, 1, "Error")
	}
}

// SlowStart is a fault of containers whose processes take longer to serve after their start. Without a name it affects all containers except
// init containers. An init container takes longer to finish.
type SlowStart struct {
	Containers
	By time.Duration
}

// startsLater returns how much longer than usual the process takes until it serves.
func (p *Process) startsLater() (by time.Duration) {
	for _, slow := range p.cluster().Faults.SlowStarts {
		all := slow.Name == "" && !p.Sandbox.initContainer(p.Container)
		if all && slow.isOf(p.Sandbox) || slow.Name != "" && slow.is(p.Sandbox, p.Container) {
			by += slow.By
		}
	}
	return by
}

// ProbeFault makes probes of a container fail, or delays their answers.
type ProbeFault struct {
	Containers
	Probe string // "" means all
	Fails bool
	Late  time.Duration
}

// SpoilProbes begins a fault of probes, and notifies the kubelets when their results change.
func (c *Cluster) SpoilProbes(f ProbeFault, err error) (undo func(), _ error) {
	if err != nil {
		return nil, err
	}
	look := func() {
		for _, p := range c.Running(&f.Containers) {
			p.health(c.Cause)
		}
	}
	end := c.Faults.probes.Begin(f)
	look()
	return func() {
		end()
		look()
	}, nil
}

// Hindrance returns the faults that affect a kind of probe. It implements kubelet.Hindered.
func (p *Process) Hindrance(kind kubelet.ProbeKind) (late time.Duration, fails bool) {
	if len(p.hangs) > 0 && !p.asksPort(kind) && !p.asksNothing(kind) {
		late = forEver
	}
	for _, f := range p.cluster().Faults.probes {
		if f.is(p.Sandbox, p.Container) && (f.Probe == "" || strings.EqualFold(f.Probe, string(kind))) {
			late += f.Late
			fails = fails || f.Fails
		}
	}
	return late, fails || p.missesMember(kind)
}

// Listens implements kubelet.Listener. A port that the container does not name is for the kubelet to find.
func (p *Process) Listens(kind kubelet.ProbeKind) bool {
	if p.Sandbox.Runs.Listens == "" {
		return true
	}
	port := lang.ProbedPort(p.Sandbox.spec(p.Container), p.probe(kind))
	return port == 0 || !p.ServesAddress() || p.Sandbox.Runs.Listens.Has(port)
}

// hindered reports whether a fault affects any probe of the process.
func (p *Process) hindered() bool {
	for _, f := range p.cluster().Faults.probes {
		if f.is(p.Sandbox, p.Container) {
			return true
		}
	}
	return len(p.hangs) > 0
}
