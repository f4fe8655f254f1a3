package world

import (
	"slices"

	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/record"
)

// beginLife records that a member has opened its files, and what it has found there.
func (c *watched) beginLife(p *cluster.Process) {
	s, rec := p.Sandbox, c.world.rec
	life := record.Life{Cluster: c.ClusterName, Set: DisplayName(s.Set.Namespace, s.Set.Name), Pod: s.Name(), Node: s.Place.Node, Zone: s.Place.Zone,
		IP: s.IP(), Image: p.Image(), From: c.Now(), Began: p.Birth, Empty: p.FoundNoFiles}
	_, life.Volume = p.Claimed()
	for _, last := range slices.Backward(c.allMembers()) {
		if last.Ended && p.Started >= 0 && last.Sandbox.Name() == life.Pod {
			had, has := last.State().LastIndex, p.State().LastIndex
			life.Again, life.Emptied = true, life.Empty && (had > 0 || last.LeftFiles || !last.FoundNoFiles)
			life.Behind = !life.Empty && !p.SharesDisk(last) && (has < had || had == 0)
			break
		}
	}
	c.lives[p], rec.Lives = len(rec.Lives), append(rec.Lives, life)
	c.world.logs.open(c, p)
}

// endLife records the end of a process, if that was a member.
func (c *watched) endLife(p *cluster.Process, seq int) {
	if at, is := c.lives[p]; is {
		life := &c.world.rec.Lives[at]
		life.Until, life.Ended, life.Dark = c.Now(), seq, !p.Sandbox.Up()
		delete(c.lives, p)
		c.world.logs.hurry()
	}
}

// closeLives sets the end of the members that are still running.
func (c *watched) closeLives(rec *Recording) {
	for _, at := range c.lives {
		rec.Lives[at].Until = rec.Virtual
	}
}

// Unresolved implements cluster.Observer.
func (c *watched) Unresolved(p *cluster.Process, name string, answered bool) {
	rec, set := c.world.rec, DisplayName(p.Sandbox.Set.Namespace, p.Sandbox.Set.Name)
	same := func(l record.FailedLookup) bool {
		return l.Cluster == c.ClusterName && l.Set == set && l.Answered == answered
	}
	if !slices.ContainsFunc(rec.FailedLookups, same) {
		rec.FailedLookups = append(rec.FailedLookups, record.FailedLookup{Cluster: c.ClusterName, Set: set, Pod: p.Sandbox.Name(), Name: name,
			At: c.Now(), Answered: answered})
	}
}
