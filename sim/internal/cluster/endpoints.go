package cluster

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// asksOthers reports whether a probe of the process asks other members of etcd, too. Its result then changes without the process.
func (p *Process) asksOthers() bool {
	return slices.ContainsFunc([]kubelet.ProbeKind{kubelet.StartupProbe, kubelet.LivenessProbe, kubelet.ReadinessProbe}, func(kind kubelet.ProbeKind) bool {
		asked, all := p.endpoints(kind)
		return all || len(asked) > 1
	})
}

func (p *Process) endpoints(kind kubelet.ProbeKind) (asked []string, all bool) {
	if p.Sandbox.Runs.Kind != scenarios.Raft || !p.ServesAddress() {
		return nil, false
	}
	etcd := p.notices(kind).Etcd
	return slices.Clip(etcd.Asked), etcd.All
}

// missesMember reports whether a probe fails because one of the members that it asks does not answer.
func (p *Process) missesMember(kind kubelet.ProbeKind) bool {
	asked, all := p.endpoints(kind)
	if all { // those that the leader knows
		for _, name := range p.State().Voters {
			asked = append(asked, name[strings.LastIndexByte(name, '/')+1:])
		}
	}
	if len(asked) < 2 {
		return false
	}
	return slices.ContainsFunc(asked, func(name string) bool { return !p.reaches(name) })
}

// reaches reports whether a member of the process's own set, which a name in DNS stands for, runs and can be reached. Any other name is taken for one that answers.
func (p *Process) reaches(name string) bool {
	c, set := p.cluster(), p.Sandbox.Set
	if !strings.HasPrefix(name, set.Name+"-") {
		return true
	}
	if _, there := store.Get[*corev1.Pod](c.Store.View(), set.Namespace, name); !there {
		return false
	}
	for _, other := range c.MembersOf(set) {
		if other.Sandbox.Name() != trace.Name(set.Namespace, name) {
			continue
		}
		_, parted := c.PartedBy(p.Sandbox.Place, other.Sandbox.Place)
		return !parted && len(other.hangs) == 0 && other.Program.Ready() == nil
	}
	return false
}
