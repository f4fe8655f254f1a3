package sim

import (
	"time"

	"statefulsim/sim/internal/cluster"
)

// Primary is a period in which a pod was the primary of its database, that is, accepted writes. It applies to every kind of database. Two
// primaries of one part with overlapping periods are a split brain. A primary that is cut off stays one until it notices.
type Primary struct {
	Cluster     string // "" in a run with only one
	Set, Pod    string // prefixed by their namespace unless that is "default"
	Part        string // of the data; "" is all of it
	Node        string
	From, Until time.Duration // Until is the end of the run if it was still the primary
	Because     int           // the event that made it the primary
}

// primacy is a process that accepts writes to a part.
type primacy struct {
	*cluster.Process
	part string
}

// beginPrimacy records that a process starts to accept writes.
func (c *watched) beginPrimacy(p primacy, seq int) {
	s, rec := p.Sandbox, c.world.rec
	c.primacies[p] = len(rec.Primaries)
	rec.Primaries = append(rec.Primaries, Primary{Cluster: c.ClusterName, Set: DisplayName(s.Set.Namespace, s.Set.Name), Part: p.part, Pod: s.Name(), Node: s.Place.Node, From: c.Now(), Because: seq})
}

// endPrimacy records that a process no longer accepts writes.
func (c *watched) endPrimacy(p primacy) {
	c.world.rec.Primaries[c.primacies[p]].Until = c.Now()
	delete(c.primacies, p)
}

// closePrimacies sets the end of periods that last until the end of the run.
func (c *watched) closePrimacies(rec *Recording) {
	for _, at := range c.primacies {
		rec.Primaries[at].Until = rec.Virtual
	}
}
