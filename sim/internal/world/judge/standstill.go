package judge

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/internal/world/site"
)

// halted is a program that can be in a state which only a person's command ends.
type halted interface{ Halted() bool }

// StopAtStandstill lets the verdict come before the deadline if the cluster cannot recover until a person acts.
func (l *Liveness) StopAtStandstill() {
	if l != nil {
		l.stopsAtStandstill = true
	}
}

// atStandstill reports whether the cluster cannot recover by itself, so that waiting for the deadline would show
// nothing new: a member waits for a person, no step is left, and no pod has changed for longer than a kubelet or a
// controller takes to act.
func (l *Liveness) atStandstill() bool {
	if !l.stopsAtStandstill || l.run.Now() < max(l.calm, l.moved)+steady || len(l.conditions.waiting) > 0 ||
		l.schedule.MoreToCome() {
		return false
	}
	quiet := l.run.Now() - max(l.calm, l.moved)
	return slices.ContainsFunc(l.sites, hasHalted) &&
		!slices.ContainsFunc(l.sites, func(c *site.Site) bool { return mayAct(c, quiet) })
}

// mayAct reports whether a pod may still be started, restarted or evicted, although none has changed for the given
// time.
func mayAct(c *site.Site, quiet time.Duration) bool {
	for pod := range store.All[*corev1.Pod](c.Store.View()) {
		m := c.MachineOf[pod.Spec.NodeName]
		stays := m != nil && m.Down == nil && measure.Settled(pod, quiet)
		if !stays && !condition.PodTerminal(pod) {
			return true
		}
	}
	return false
}

func hasHalted(c *site.Site) bool {
	return c.Processes.AnyRunning(func(p *cluster.Process) bool {
		member, is := p.Program.(halted)
		return is && member.Halted()
	})
}
