package world

import (
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world/client"
	"statefulsim/sim/invariants"
)

// stepHooks implements steps.World. It connects the schedule to faults and judges, which import package steps.
type stepHooks struct{ w *World }

func (h stepHooks) Cluster(name string) *cluster.Cluster { return h.w.in(name).Cluster }
func (h stepHooks) When(e *scenarios.Expr, then func())  { h.w.conditions.When(e, then) }
func (h stepHooks) ErrandDone()                          { h.w.liveness.Disturbed() }

func (h stepHooks) Inject(in *cluster.Cluster, action scenarios.Action, step string, seq int) (func(), error) {
	return h.w.in(in.ClusterName).injector.Inject(action, step, seq)
}

func (h stepHooks) Began(step string) {
	h.w.conditions.StepBegan(step)
	h.w.liveness.Disturbed()
}

func (h stepHooks) Healed(seq int) {
	for _, c := range h.w.clusters {
		c.Healed = seq
	}
	h.w.liveness.Healed(seq)
}

// clientHooks implements client.Databases. It connects the clients to the trackers, which import package client.
type clientHooks struct{ w *World }

func (h clientHooks) DatabaseOf(pod *cluster.Sandbox) store.Key {
	return h.w.in(pod.Place.Cluster).DatabaseOf(pod.Set)
}

func (h clientHooks) Members(in *cluster.Cluster) []*cluster.Process {
	return h.w.in(in.ClusterName).Membership.Running()
}

func (h clientHooks) Answered(c *client.Client, conn client.Connection, op invariants.Operation, err error) {
	h.w.standbys.Answered(c, conn, op, err)
}

func (h clientHooks) Acknowledged(in *cluster.Cluster, pod string, seq int) {
	h.w.in(in.ClusterName).Failovers.Acknowledged(pod, seq)
}

func (h clientHooks) Left(in *cluster.Cluster, cause int) {
	h.w.in(in.ClusterName).Failovers.SettleAll(cause)
}
