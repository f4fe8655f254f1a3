package world

import (
	"slices"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/invariants"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// watched is a cluster of the world, with everything that the run records about it. It is the cluster's Observer.
type watched struct {
	*cluster.Cluster
	world *world

	clients   []*client      // those that use its Services
	terminals []*terminal    // running kubectl commands
	upgrade   *replacement   // the latest upgrade of nodes, or nil
	announced []store.Change // that the holder of the world has not been shown
	facts     keptFacts
	told      tally // the Kubernetes Events, for expressions that read them

	invariants []invariant
	step       invariants.Step // the changes since the last check
	peers      bool            // whether a member changed whose log the invariants check
	members    members
	spans      map[store.Key][]*watched // the other clusters that have members of a set's database

	writers   map[workload.Part][]*cluster.Process // the members that accept writes, in the order in which they began
	live      map[string][]*cluster.Process        // by identity: the names of pod and container
	doubles   []openDouble                         // those that have not ended
	primacies map[primacy]int                      // the index in the recording of each that lasts
	led       map[*cluster.Process][]string        // the parts that a process has ever led, in that order
	lives     map[*cluster.Process]int             // the index in the recording of each member that runs
	failovers failovers
	followed  map[string]*side // the sets whose databases have several, by their keys in the runs
}

// addCluster adds an empty cluster with a running control plane.
func (w *world) addCluster(run *core.Run, disks *volume.Disks) *watched {
	c := &watched{
		world: w, invariants: newInvariants(), facts: newKeptFacts(), lives: map[*cluster.Process]int{},
		live: map[string][]*cluster.Process{}, writers: map[workload.Part][]*cluster.Process{}, primacies: map[primacy]int{}, led: map[*cluster.Process][]string{},
		failovers: failovers{primaries: map[workload.Part]*cluster.Process{}, members: map[store.Key]map[string]gone{}, last: map[workload.Part]int{}},
	}
	c.Cluster = cluster.New(run, w.Scenario.In(run.ClusterName), w.network, disks, c)
	c.step.Before = c.Store.View()
	w.clusters = append(w.clusters, c)
	return c
}

// The following methods implement cluster.Observer.

func (c *watched) Changed(change store.Change, seq int) {
	c.step.Changes = append(c.step.Changes, change)
	c.facts.changed(change)
	c.touch(readBy[change.Kind])
	c.failovers.changed(c, change, seq)
}

func (c *watched) Announced(change store.Change, seq int) {
	for _, cl := range c.clients {
		cl.watch(change, seq)
	}
	for _, t := range c.terminals {
		t.watch(change)
	}
	if c.world.held {
		c.announced = append(c.announced, change)
	}
}

func (c *watched) Noted()                       { c.touch(events) }
func (c *watched) Reconciles(controller string) { c.step.Actor = controller }
func (c *watched) MachineChanged()              { c.touch(nodes) }

// touch marks variables of expressions as changed.
func (c *watched) touch(v variables) { c.world.judge.touch(v) }

func (c *watched) DiskMoved(id string) {
	c.step.Disks = append(c.step.Disks, invariants.Disk{Volume: c.Volumes[id], Nodes: c.AttachedTo(id)})
}

func (c *watched) DiskPaced(id string) {
	c.facts.claims.touch(c.facts.claimed[volumeKey(c.Volumes[id])]...)
	c.touch(claims)
}

func (c *watched) PeersChanged() {
	c.peers, c.members.changed = true, true
	c.touch(sets | peers)
}

func (c *watched) Started(p *cluster.Process) {
	c.step.Started = append(c.step.Started, processFacts(p))
	noteStart(c.world.rec, p)
	c.startedBeside(p)
}

func (c *watched) Ended(p *cluster.Process, seq int) {
	c.step.Stopped = append(c.step.Stopped, processFacts(p))
	noteEnd(c.world.rec, p, c.Now(), seq)
	c.endLife(p, seq)
	c.endedBeside(p, seq)
	c.serverEnded(p)
}

func (c *watched) Serving(p *cluster.Process, request any, answer workload.Reply) workload.Reply {
	if _, writes := request.(workload.Write); writes {
		return c.counted(p, answer)
	}
	return answer
}

func (c *watched) Connected(p *cluster.Process) (n int) {
	for _, cl := range c.world.clients {
		if c.Sandboxes[cl.latest] == p.Sandbox && cl.active() && cl.runs() {
			n++
		}
	}
	return n
}

func (c *watched) Kept(k trace.Kept) {
	k.Volume = c.Volumes[k.Volume]
	c.world.rec.Copies = append(c.world.rec.Copies, k)
}

func (c *watched) Opened(p *cluster.Process) {
	c.opened(p)
	c.beginLife(p)
}

func (c *watched) MembersChanged() {
	if c.membersChanged(); c.followed != nil {
		c.touch(sets) // their lag
	}
}

func (c *watched) Serves(p *cluster.Process, part string, cause int) {
	c.leads(p, part)
	c.serves(p, part, cause)
}

func (c *watched) TakesWrites(p *cluster.Process, part string, takes bool, cause int) {
	if takes {
		c.leads(p, part)
	}
	c.takesWrites(p, p.Part(part), takes, cause)
}

// leads remembers a part that is lost when the process dies.
func (c *watched) leads(p *cluster.Process, part string) {
	if !slices.Contains(c.led[p], part) {
		c.led[p] = append(c.led[p], part)
	}
}

func (c *watched) Lost(p *cluster.Process, part string, why trace.Lost) {
	if c.demoted(p) {
		return
	}
	if p.StoppedBy > 0 {
		c.failovers.left(p, cluster.Fault{At: c.Now(), Seq: p.StoppedBy})
	}
	c.failovers.lost(c, p, p.Part(part), why)
}
func (c *watched) Missed(part workload.Part, cause int)    { c.failovers.noticed(c, part, cause) }
func (c *watched) Silence(p *cluster.Process, own int) int { return c.failovers.silence(c, p, own) }

func (c *watched) Died(p *cluster.Process, why string) {
	c.membersChanged()
	c.failovers.left(p, cluster.Fault{At: c.Now(), Seq: c.Cause})
	for _, part := range c.led[p] {
		c.Lost(p, part, trace.Lost{Why: why})
		c.takesWrites(p, p.Part(part), false, c.Cause)
	}
	delete(c.led, p)
	c.failovers.deserted(c, p.Sandbox.Set)
}

func (c *watched) GaveUp(set store.Key, pod, why string) {
	if p := c.primaryOf(set); p != nil && p.Sandbox.Pod.Name == pod {
		c.failovers.lost(c, p, p.Part(workload.Whole), trace.Lost{Why: "the operator replaced it: " + why, Operator: true})
	}
}
