package cluster

import (
	"errors"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/workload"
)

// publishing is more time than the name of a Ready pod needs to reach DNS.
const publishing = 30 * time.Second

// noteLookup tells the observer that a database has not got the address of a name, unless that is the usual effect of something else.
func (p *Process) noteLookup(name string, err error) {
	c, s := p.cluster(), p.Sandbox
	if err == nil || p.Ended || c.prelude != nil || isScript(p.Program) {
		return
	}
	pod, _, _ := strings.Cut(name, ".")
	faulty := slices.ContainsFunc(c.Faults.Names, func(f *DNSFault) bool { return f.From.Has(s.Place) && Matches(f.Names, name) })
	switch denied := errors.Is(err, workload.ErrNoSuchHost); {
	case faulty, denied && c.longReady(s.Pod.Namespace, pod), !denied && !p.cutOffFrom(pod):
		c.observer.Unresolved(p, name, denied || errors.Is(err, errServFail))
	}
}

// longReady reports whether a pod has been Ready for so long that every resolver should have its name.
func (c *Cluster) longReady(namespace, name string) bool {
	pod, there := store.Get[*corev1.Pod](c.Store.View(), namespace, name)
	return there && pod.DeletionTimestamp == nil && slices.ContainsFunc(pod.Status.Conditions, func(is corev1.PodCondition) bool {
		return is.Type == corev1.PodReady && is.Status == corev1.ConditionTrue &&
			c.Time().Sub(is.LastTransitionTime.Time) > c.Scenario.Cluster.DNS.Negative+publishing
	})
}

// cutOffFrom reports whether an address would have been of no use, or the silence of DNS is that of the network: the process is, or just was, cut off from DNS,
// and reaches no running member in a pod of that name either.
func (p *Process) cutOffFrom(pod string) bool {
	c, place := p.cluster(), p.Sandbox.Place
	if _, cut := c.OutOfReachBy(place); !cut {
		return !c.DNS.down && c.plugin == nil // the cut has healed meanwhile, or packets were lost
	}
	return !slices.ContainsFunc(c.Members, func(other *Process) bool {
		_, parted := c.PartedBy(place, other.Sandbox.Place)
		return !other.Ended && !parted && other.Sandbox.Pod.Name == pod
	})
}
