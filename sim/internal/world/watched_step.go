package world

import (
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/invariants"
	"statefulsim/sim/trace"
)

type invariant struct {
	invariants.Invariant
	judge invariants.Judge
}

func newInvariants() (all []invariant) {
	for _, i := range invariants.Invariants() {
		all = append(all, invariant{i, i.New()})
	}
	return all
}

func processFacts(p *cluster.Process) invariants.Process {
	pod := p.Sandbox.Pod
	return invariants.Process{Namespace: pod.Namespace, Pod: pod.Name, UID: pod.UID, Node: p.Sandbox.Place.Node, Container: p.Container, Started: p.Started}
}

// judge checks the invariants if the last step changed anything in the cluster, and adds a frame.
func (c *watched) judge() {
	moved := c.members.changed
	if moved {
		c.lookAtMembers()
	}
	c.world.logs.look(c.Now(), len(c.step.Changes) > 0 || len(c.step.Disks) > 0)
	if s := &c.step; len(s.Changes) > 0 || len(s.Started) > 0 || len(s.Stopped) > 0 || len(s.Disks) > 0 || c.peers || s.Peers != nil {
		c.judgeStep()
	} else if moved {
		c.frame()
	}
	c.step.Actor = ""
}

func (c *watched) judgeStep() {
	c.step.Now, c.step.After = c.Now(), c.Store.View()
	if c.peers {
		c.step.Peers, c.step.Owners = c.peerFacts(), c.ownerFacts()
	}
	for _, i := range c.invariants {
		for _, message := range i.judge(&c.step) {
			c.world.breach(Violation{Cluster: c.ClusterName, Invariant: i.Name, Why: i.Why, At: c.Now(), Message: message})
			// The latest event is the best guess for the cause of a violation.
			c.Because(c.world.rec.Total(), "invariant", func() {
				c.Tell(Event{Verb: trace.VerbViolate, Kind: trace.KindInvariant, Name: i.Name, Reason: trace.ReasonViolated, Detail: message, Level: Headline})
			})
		}
	}
	c.frame()
	c.step = invariants.Step{Before: c.step.After}
	c.peers = false
}

// frame adds a frame of the cluster to the recording.
func (c *watched) frame() {
	rec := c.world.rec
	rec.Frames = append(rec.Frames, Frame{Cluster: c.ClusterName, At: c.Now(), Seq: rec.Total(), Store: c.Store.View(), Members: c.members.states, Raft: c.members.raft})
}
