package world

import (
	"slices"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/record"
)

// While a set moves to another cluster pod by pod, its database has members in both. Each of the two then looks at all of them. Otherwise it would
// miss the data that has left, and the parts that are led from the other side.

// opened records a member that has opened its files. If a member in another cluster had the same disk, the database spans both from now on.
func (c *watched) opened(p *cluster.Process) {
	set := p.Sandbox.Set
	for _, other := range c.world.clusters {
		if other == c || slices.Contains(c.spans[set], other) {
			continue
		}
		if at := slices.IndexFunc(other.Members, p.Succeeds); at >= 0 {
			p.SharePulse(other.Members[at])
			c.span(set, other)
			other.span(set, c)
		}
	}
	c.members.add(p)
	for _, other := range c.spans[set] {
		if !slices.Contains(other.members.live, p) {
			other.members.add(p)
		}
	}
}

func (c *watched) span(set store.Key, other *watched) {
	if c.spans == nil {
		c.spans = map[store.Key][]*watched{}
	}
	c.spans[set] = append(c.spans[set], other)
	for _, p := range other.members.live {
		if p.Sandbox.Set == set && !slices.Contains(c.members.live, p) {
			c.members.add(p)
		}
	}
}

// membersChanged notes that a member has another state, also in the clusters that share a database with this one.
func (c *watched) membersChanged() {
	c.members.changed = true
	for _, others := range c.spans {
		for _, other := range others {
			other.members.changed = true
		}
	}
}

// allMembers returns the members that ever opened their files, including those of its databases in other clusters, in the order of their start.
func (c *watched) allMembers() []*cluster.Process {
	if c.spans == nil {
		return c.Members
	}
	all := slices.Clone(c.Members)
	for _, other := range c.world.clusters {
		all = append(all, record.Only(other.Members, func(p *cluster.Process) bool { return slices.Contains(c.spans[p.Sandbox.Set], other) })...)
	}
	slices.SortStableFunc(all, func(a, b *cluster.Process) int { return a.Birth - b.Birth })
	return all
}

// serves reports that a member leads a part, in each cluster that waits for that.
func (c *watched) serves(p *cluster.Process, part string, cause int) {
	c.failovers.serves(c, p, p.Part(part), cause)
	for _, other := range c.spans[p.Sandbox.Set] {
		if other.failovers.of(p.Part(part)) != nil {
			other.failovers.end(other, p.Part(part), p.Sandbox.Name()+" took over in the cluster "+c.ClusterName)
		}
	}
}
