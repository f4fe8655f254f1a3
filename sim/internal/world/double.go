package world

import (
	"slices"

	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/trace"
)

// openDouble has the two processes of a double that has not ended.
type openDouble struct {
	old, young *cluster.Process
	record     int // its index in the recording
}

// startedBeside records a started process, and others of its identity that are still running.
func (c *watched) startedBeside(p *cluster.Process) {
	name := p.Name()
	for _, other := range c.live[name] {
		double := Double{Cluster: c.ClusterName, Pod: p.Sandbox.Name(), Container: p.Container, From: c.Now(), Began: p.Birth,
			Nodes: [2]string{other.Sandbox.Place.Node, p.Sandbox.Place.Node}, Apart: other.Sandbox.Machine.SilencedBy()}
		c.doubles = append(c.doubles, openDouble{other, p, len(c.world.rec.Doubles)})
		c.world.rec.Doubles = append(c.world.rec.Doubles, double)
	}
	c.live[name] = append(c.live[name], p)
}

// endedBeside records that a process ended because of event seq, and reports each double that this ends.
func (c *watched) endedBeside(p *cluster.Process, seq int) {
	name := p.Name()
	if c.live[name] = slices.DeleteFunc(c.live[name], func(other *cluster.Process) bool { return other == p }); len(c.live[name]) == 0 {
		delete(c.live, name)
	}
	c.doubles = slices.DeleteFunc(c.doubles, func(t openDouble) bool {
		if t.old != p && t.young != p {
			return false
		}
		double := &c.world.rec.Doubles[t.record]
		double.Until, double.Ended = c.Now(), seq
		left := double.Nodes[0]
		if t.old == p {
			left = double.Nodes[1]
		}
		remains := "runs on node " + left + " only"
		if double.Nodes[0] == double.Nodes[1] {
			remains = "runs only once on node " + left
		}
		c.Because(seq, c.Actor, func() {
			c.Tell(Event{Verb: trace.VerbRestore, Kind: trace.KindInvariant, Name: "one-process-per-identity", Reason: trace.ReasonRestored, Level: Headline,
				Detail: "container " + p.Container + " of pod " + double.Pod + " " + remains + ", after " +
					trace.Seconds(double.Until-double.From) + " with two processes"})
		})
		return true
	})
}

// closeDoubles sets the end of doubles that last until the end of the run.
func (c *watched) closeDoubles(rec *Recording) {
	for _, t := range c.doubles {
		rec.Doubles[t.record].Until = rec.Virtual
	}
}
