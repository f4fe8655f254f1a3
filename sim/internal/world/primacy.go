package world

import (
	"statefulsim/sim/internal/cluster"
)

// primacy is a process that accepts writes to a part.
type primacy struct {
	*cluster.Process
	part string
}

// beginPrimacy records that a process starts to accept writes.
func (c *watched) beginPrimacy(p primacy, seq int) {
	s, rec := p.Sandbox, c.world.rec
	c.primacies[p] = len(rec.Primaries)
	rec.Primaries = append(rec.Primaries, Primary{Cluster: c.ClusterName, Set: DisplayName(s.Set.Namespace, s.Database().Name), Part: p.part, Pod: s.Name(), Node: s.Place.Node, From: c.Now(), Because: seq})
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
