package world

import (
	"slices"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/internal/world/facts"
	"statefulsim/sim/internal/world/fault"
	"statefulsim/sim/internal/world/judge"
	"statefulsim/sim/internal/world/site"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/trace"
)

// watched is the cluster.Observer of one cluster. It passes what happens there on to the parts of the world that need
// to know. Several of them add events, so the order of the calls is part of the trace.
type watched struct {
	*site.Site
	world      *World
	facts      *facts.Cluster
	invariants *judge.Invariants
	injector   *fault.Injector
	onAnnounce func(store.Change) // may be nil

	led map[*cluster.Process][]string // the shards that a process has ever led, in that order
}

func (c *watched) Changed(change store.Change, seq int) {
	c.invariants.Changed(change)
	c.facts.Changed(change)
	c.world.dirty.Add(variable.AffectedBy(change.Kind))
	c.Failovers.Changed(change, seq)
}

func (c *watched) Announced(change store.Change, seq int) {
	c.world.clients.Announced(c.Cluster, change, seq)
	c.world.terminals.Announced(c.Cluster, change)
	if c.onAnnounce != nil {
		c.onAnnounce(change)
	}
}

func (c *watched) Noted()                       { c.world.dirty.Add(variable.Events) }
func (c *watched) MachineChanged()              { c.world.dirty.Add(variable.Nodes) }
func (c *watched) Reconciles(controller string) { c.invariants.Reconciles(controller) }
func (c *watched) DiskMoved(disk string)        { c.invariants.DiskMoved(disk) }

func (c *watched) DiskPaced(disk string) {
	c.facts.DiskPaced(disk)
	c.world.dirty.Add(variable.Claims)
}

func (c *watched) Started(p *cluster.Process) {
	c.invariants.Started(p)
	c.Processes.Started(p)
}

func (c *watched) Ended(p *cluster.Process, seq int) {
	c.invariants.Ended(p)
	c.Processes.Ended(p, seq)
	c.world.clients.Disconnect(c.Cluster, p)
}

func (c *watched) Serving(p *cluster.Process, request any, answer workload.Reply) workload.Reply {
	if _, writes := request.(workload.Write); writes {
		return c.Writers.Counting(p, answer)
	}
	return answer
}

func (c *watched) Kept(k trace.Kept) {
	k.Volume = c.Volumes[k.Volume]
	c.world.rec.Copies = append(c.world.rec.Copies, k)
}

func (c *watched) Connected(p *cluster.Process) int { return c.world.clients.Connected(c.Cluster, p) }
func (c *watched) Acted(p *cluster.Process)         { c.world.logs.Touch(p) }
func (c *watched) AsksVote(p *cluster.Process, voter string) {
	c.world.logs.AsksVote(c.Cluster, p, voter)
}

func (c *watched) GotVote(p *cluster.Process, voter string, granted bool) {
	c.world.logs.GotVote(c.Cluster, p, voter, granted)
}

func (c *watched) PeersChanged() {
	c.invariants.PeersChanged()
	c.Membership.PeersChanged()
	c.world.dirty.Add(variable.Sets | variable.Peers)
}

func (c *watched) Opened(p *cluster.Process) {
	c.Membership.Opened(p)
	c.Processes.Opened(p)
}

func (c *watched) Unresolved(p *cluster.Process, name string, answered bool) {
	c.Processes.Unresolved(p, name, answered)
}

func (c *watched) MembersChanged() {
	c.Membership.Changed()
	if !c.Standbys.Empty() {
		c.world.dirty.Add(variable.Sets) // their lag
	}
}

func (c *watched) Serves(p *cluster.Process, part string, cause int) {
	c.leads(p, part)
	c.Failovers.Serves(p, p.Part(part), cause)
	for _, other := range c.Membership.SharedWith(p.Sandbox.Set) {
		c.world.in(other).Failovers.End(p.Part(part), p.Sandbox.Name()+" took over in the cluster "+c.ClusterName)
	}
}

func (c *watched) TakesWrites(p *cluster.Process, part string, takes bool, cause int) {
	if takes {
		c.leads(p, part)
	}
	if changed := c.Writers.Set(p, p.Part(part), takes, cause); changed {
		c.Standbys.WritersChanged(p.Sandbox.Database(), cause)
	}
}

// leads remembers a part that is lost when the process dies.
func (c *watched) leads(p *cluster.Process, part string) {
	if !slices.Contains(c.led[p], part) {
		c.led[p] = append(c.led[p], part)
	}
}

func (c *watched) Lost(p *cluster.Process, part string, why trace.Lost) {
	if c.Standbys.Demoted(p) {
		c.Failovers.Demoted(p)
		return
	}
	if p.StoppedBy > 0 {
		c.Failovers.Left(p, cluster.Fault{At: c.Now(), Seq: p.StoppedBy})
	}
	c.Failovers.Lost(p, p.Part(part), why)
}

func (c *watched) Missed(part workload.Part, cause int) { c.Failovers.Noticed(part, cause) }

func (c *watched) Silence(p *cluster.Process, own int) int { return c.Failovers.Silence(p, own) }

func (c *watched) Died(p *cluster.Process, why string) {
	c.Membership.Changed()
	c.Failovers.Left(p, cluster.Fault{At: c.Now(), Seq: c.Cause})
	for _, part := range c.led[p] {
		c.Lost(p, part, trace.Lost{Why: why})
		c.TakesWrites(p, part, false, c.Cause)
	}
	delete(c.led, p)
	c.Failovers.Deserted(p.Sandbox.Set)
}

func (c *watched) GaveUp(set store.Key, pod, why string) {
	if p := c.Failovers.PrimaryOf(set); p != nil && p.Sandbox.Pod.Name == pod {
		c.Failovers.Lost(p, p.Part(workload.Whole), trace.Lost{Why: "the operator replaced it: " + why, Operator: true})
	}
}
