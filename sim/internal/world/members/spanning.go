package members

import (
	"slices"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/record"
)

// While a set moves to another cluster pod by pod, its database has members in both. Each of the two trackers then has
// all of them. Otherwise it would miss the data that has left, and the shards that are led from the other side.

// Opened records a member that has opened its files. If a member in another cluster had the same disk, the database
// spans both from now on.
func (t *Tracker) Opened(p *cluster.Process) {
	set := p.Sandbox.Set
	for _, other := range t.all {
		if other == t || slices.Contains(t.spans[set], other) {
			continue
		}
		if at := slices.IndexFunc(other.cluster.Members, p.Succeeds); at >= 0 {
			p.SharePulse(other.cluster.Members[at])
			t.span(set, other)
			other.span(set, t)
		}
	}
	t.add(p)
	for _, other := range t.spans[set] {
		if !slices.Contains(other.running, p) {
			other.add(p)
		}
	}
}

func (t *Tracker) span(set store.Key, other *Tracker) {
	if t.spans == nil {
		t.spans = map[store.Key][]*Tracker{}
	}
	t.spans[set] = append(t.spans[set], other)
	for _, p := range other.running {
		if p.Sandbox.Set == set && !slices.Contains(t.running, p) {
			t.add(p)
		}
	}
}

// Changed notes that a member has another state, also in the clusters that share a database with this one.
func (t *Tracker) Changed() {
	t.stale = true
	for _, others := range t.spans {
		for _, other := range others {
			other.stale = true
		}
	}
}

// Ever returns the members that ever opened their files, including those of its databases in other clusters, in the
// order of their start.
func (t *Tracker) Ever() []*cluster.Process {
	if t.spans == nil {
		return t.cluster.Members
	}
	all := slices.Clone(t.cluster.Members)
	for _, other := range t.all {
		shared := func(p *cluster.Process) bool { return slices.Contains(t.spans[p.Sandbox.Set], other) }
		all = append(all, record.Only(other.cluster.Members, shared)...)
	}
	slices.SortStableFunc(all, func(a, b *cluster.Process) int { return a.Birth - b.Birth })
	return all
}

// SharedWith returns the names of the other clusters that have members of a set's database.
func (t *Tracker) SharedWith(set store.Key) (names []string) {
	for _, other := range t.spans[set] {
		names = append(names, other.cluster.ClusterName)
	}
	return names
}
