package cluster

import (
	"errors"
	"slices"

	"statefulsim/controller/identity"
	"statefulsim/controller/kubelet"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// This file is the agent that an operator puts into each pod. It reads the set itself, so it works while the operator is down.

var (
	errFenced   = errors.New("the pod is fenced")
	errIsolated = errors.New("the primary reaches neither the API server nor any replica")
)

// isFenced reports whether the pod is fenced, according to its set. While there is no set, nothing changes.
func (s *Sandbox) isFenced() bool {
	if s.owner == nil {
		return s.fenced
	}
	return s.Runs.Operator.Exists() && lang.Fenced(s.owner.Annotations, s.Pod.Name)
}

// obeyFence stops or starts the database when its fence changes (cloudnative-pg: docs/src/fencing.md). A program ends only with its
// container here, so the container restarts once.
func (s *Sandbox) obeyFence() {
	if s.fenced == s.isFenced() {
		return
	}
	s.fenced = !s.fenced
	c, p := s.Machine.Cluster, s.Processes[s.Main]
	if p == nil {
		return
	}
	does := "starts the database in " + s.Pod.Name + " again"
	if s.fenced {
		does = "shuts down the database in " + s.Pod.Name + ", and keeps the pod"
	}
	c.Because(c.Cause, lang.LifecycleOperator, func() {
		c.Tell(trace.Event{Verb: trace.VerbAct, Kind: trace.KindOperator, Name: trace.Name(s.Set.Namespace, s.Set.Name), Reason: trace.TopicFence, Detail: does, Level: trace.Headline})
	})
	switch {
	case s.fenced && p.booted:
		p.Stop()
	case !s.fenced && p.parked:
		c.After(c.Latency("processStart", p.Name())+p.startsLater(), p.boot)
	}
}

// park keeps a process that is about to boot from doing so if its pod is fenced, and reports whether it must not boot.
func (p *Process) park() bool {
	if parked := p.Sandbox.fenced && p.ServesAddress(); parked != p.parked {
		p.parked = parked
		p.cluster().After(1, func() { p.health(p.cluster().Cause) })
	}
	return p.parked || p.booted
}

// parkedProbe returns the result of a probe of a fenced pod, which is alive but not Ready.
func parkedProbe(kind kubelet.ProbeKind) error {
	if kind == kubelet.ReadinessProbe {
		return errFenced
	}
	return nil
}

// isolated reports whether the process is a primary that should end itself, because a replica may have been promoted without its knowing
// (cloudnative-pg: docs/src/instance_manager.md, "Primary Isolation").
func (p *Process) isolated() bool {
	s, c := p.Sandbox, p.cluster()
	if !s.Runs.Operator.Isolation || s.owner == nil || identity.Replicas(s.owner) < 2 || c.reaches(s.Place) {
		return false
	}
	if member, is := p.Program.(workload.Member); !is || !member.Running() || !member.State().Leads {
		return false
	}
	return !slices.ContainsFunc(c.MembersOf(s.Set), func(other *Process) bool {
		_, parted := c.PartedBy(s.Place, other.Sandbox.Place)
		return other != p && !parted
	})
}
