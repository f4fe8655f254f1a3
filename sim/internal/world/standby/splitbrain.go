package standby

import (
	"strings"

	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// WritersChanged records when two sets take writes at once, and when that ends.
func (c *Sets) WritersChanged(set store.Key, seq int) {
	s := c.sideOf(set)
	if s == nil {
		return
	}
	db, rec := s.db, s.db.all.rec
	switch all := db.writable(); {
	case len(all) > 1 && db.split < 0:
		db.split = len(rec.SplitBrains)
		rec.SplitBrains = append(rec.SplitBrains, splitOfSides(all, seq))
		b := &rec.SplitBrains[db.split]
		db.inCharge.tellPrimaries(seq, trace.Event{
			Verb: trace.VerbSplit, Reason: trace.ReasonTwoPrimaries,
			Detail: strings.Join(b.Pods, " and ") + " accept writes",
		})
	case len(all) <= 1 && db.split >= 0:
		b := &rec.SplitBrains[db.split]
		db.split, b.Until = -1, s.in.cluster.Now()
		db.inCharge.tellPrimaries(seq, trace.Event{Verb: trace.VerbUnite, Reason: trace.ReasonOnePrimary,
			Detail: s.String() + " no longer accepts writes, after " + trace.Seconds(b.Until-b.From) +
				" with two primaries"})
	}
}

func splitOfSides(all []*side, seq int) record.SplitBrain {
	newest := all[len(all)-1]
	b := record.SplitBrain{Cluster: newest.Cluster, Set: newest.name(), From: newest.in.cluster.Now(), Because: seq}
	for _, s := range all {
		p := s.writers()[0]
		b.Sides = append(b.Sides, s.Side)
		b.Names = append(b.Names, p.Sandbox.Name())
		b.Pods = append(b.Pods, record.InCluster(p.Whereabouts(), s.Cluster))
	}
	return b
}

func (s *side) tellPrimaries(cause int, e trace.Event) {
	e.Kind, e.Name, e.Level = trace.KindPrimary, s.name(), trace.Headline
	s.in.cluster.Because(cause, s.in.cluster.Actor, func() { s.in.cluster.Tell(e) })
}
