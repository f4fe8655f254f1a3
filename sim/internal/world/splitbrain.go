package world

import (
	"slices"
	"strings"

	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// takesWrites records whether a member accepts writes, because of event seq.
func (c *watched) takesWrites(p *cluster.Process, part workload.Part, takes bool, seq int) {
	at := slices.Index(c.writers[part], p)
	if takes == (at >= 0) {
		return
	}
	c.touch(sets)
	defer c.sideOf(part.Set).noteWriters(seq)
	if takes {
		c.beginPrimacy(primacy{p, part.Name}, seq)
		c.writers[part] = append(c.writers[part], p)
		if len(c.writers[part]) > 1 {
			c.split(part, seq)
		}
		return
	}
	c.endPrimacy(primacy{p, part.Name})
	c.writers[part] = slices.Delete(c.writers[part], at, at+1)
	if len(c.writers[part]) == 1 {
		c.united(part, seq)
	}
}

// splitOf returns the part's present split brain, or nil.
func (c *watched) splitOf(part workload.Part) *SplitBrain {
	name := DisplayName(part.Set.Namespace, part.Set.Name)
	for i := range slices.Backward(c.world.rec.SplitBrains) {
		if s := &c.world.rec.SplitBrains[i]; s.Cluster == c.ClusterName && s.Set == name && s.Part == part.Name && s.Until == 0 && s.Sides == nil {
			return s
		}
	}
	return nil
}

// split records that another member accepts writes.
func (c *watched) split(part workload.Part, seq int) {
	youngest := c.writers[part][len(c.writers[part])-1]
	s := c.splitOf(part)
	if s == nil {
		c.world.rec.SplitBrains = append(c.world.rec.SplitBrains, SplitBrain{Cluster: c.ClusterName, Set: DisplayName(part.Set.Namespace, part.Set.Name), Part: part.Name, From: c.Now(), Because: seq})
		s = &c.world.rec.SplitBrains[len(c.world.rec.SplitBrains)-1]
		s.Pods, s.Names = append(s.Pods, c.writers[part][0].Whereabouts()), append(s.Names, c.writers[part][0].Sandbox.Name())
	}
	s.Pods, s.Names = append(s.Pods, youngest.Whereabouts()), append(s.Names, youngest.Sandbox.Name())
	c.Because(seq, youngest.Program.(workload.Member).Actor(), func() {
		c.Tell(Event{Verb: trace.VerbSplit, Kind: trace.KindPrimary, Name: s.Set, Reason: trace.ReasonTwoPrimaries, Level: Headline,
			Detail: strings.Join(s.Pods, " and ") + " accept writes"})
	})
}

// united records that only one member accepts writes again.
func (c *watched) united(part workload.Part, seq int) {
	left, s := c.writers[part][0], c.splitOf(part)
	s.Until = c.Now()
	c.Because(seq, left.Program.(workload.Member).Actor(), func() {
		c.Tell(Event{Verb: trace.VerbUnite, Kind: trace.KindPrimary, Name: s.Set, Reason: trace.ReasonOnePrimary, Data: trace.Writer(left.Sandbox.Name()), Level: Headline,
			Detail: left.Whereabouts() + " is the only one to accept writes, after " + trace.Seconds(s.Until-s.From) + " with two primaries; " +
				trace.Number(uint64(s.Writes)) + " writes were acknowledged by the old one"})
	})
}

// counted returns a reply that counts writes acknowledged by a primary while there is a newer one.
func (c *watched) counted(p *cluster.Process, answer workload.Reply) workload.Reply {
	return func(a any, err error) {
		if writers := c.writers[p.Part(workload.Whole)]; err == nil && len(writers) > 1 && writers[len(writers)-1] != p {
			c.splitOf(p.Part(workload.Whole)).Writes++
		}
		answer(a, err)
	}
}
