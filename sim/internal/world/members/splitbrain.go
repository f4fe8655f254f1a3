package members

import (
	"slices"
	"strings"

	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// splitOf returns the part's present split brain, or nil.
func (w *Writers) splitOf(part workload.Part) *record.SplitBrain {
	name := trace.Name(part.Set.Namespace, part.Set.Name)
	for i := range slices.Backward(w.rec.SplitBrains) {
		if s := &w.rec.SplitBrains[i]; s.Cluster == w.cluster.ClusterName && s.Set == name && s.Part == part.Name &&
			s.Until == 0 && s.Sides == nil {
			return s
		}
	}
	return nil
}

// split records that another member accepts writes.
func (w *Writers) split(part workload.Part, seq int) {
	youngest := w.writers[part][len(w.writers[part])-1]
	s := w.splitOf(part)
	if s == nil {
		w.rec.SplitBrains = append(w.rec.SplitBrains, record.SplitBrain{
			Cluster: w.cluster.ClusterName, Set: trace.Name(part.Set.Namespace, part.Set.Name), Part: part.Name,
			From: w.cluster.Now(), Because: seq,
		})
		s = &w.rec.SplitBrains[len(w.rec.SplitBrains)-1]
		oldest := w.writers[part][0]
		s.Pods, s.Names = append(s.Pods, oldest.Whereabouts()), append(s.Names, oldest.Sandbox.Name())
	}
	s.Pods, s.Names = append(s.Pods, youngest.Whereabouts()), append(s.Names, youngest.Sandbox.Name())
	w.cluster.Because(seq, youngest.Program.(workload.Member).Actor(), func() {
		w.cluster.Tell(trace.Event{
			Verb: trace.VerbSplit, Kind: trace.KindPrimary, Name: s.Set, Reason: trace.ReasonTwoPrimaries,
			Level: trace.Headline, Detail: strings.Join(s.Pods, " and ") + " accept writes",
		})
	})
}

// united records that only one member accepts writes again.
func (w *Writers) united(part workload.Part, seq int) {
	left, s := w.writers[part][0], w.splitOf(part)
	s.Until = w.cluster.Now()
	w.cluster.Because(seq, left.Program.(workload.Member).Actor(), func() {
		w.cluster.Tell(trace.Event{
			Verb: trace.VerbUnite, Kind: trace.KindPrimary, Name: s.Set, Reason: trace.ReasonOnePrimary,
			Data: trace.Writer(left.Sandbox.Name()), Level: trace.Headline,
			Detail: left.Whereabouts() + " is the only one to accept writes, after " + trace.Seconds(s.Until-s.From) +
				" with two primaries; " +
				trace.Number(uint64(s.Writes)) + " writes were acknowledged by the old one",
		})
	})
}

// Counting returns a reply that counts writes acknowledged by a primary while there is a newer one.
func (w *Writers) Counting(p *cluster.Process, answer workload.Reply) workload.Reply {
	return func(a any, err error) {
		if writers := w.writers[p.Part(workload.Whole)]; err == nil && len(writers) > 1 &&
			writers[len(writers)-1] != p {
			w.splitOf(p.Part(workload.Whole)).Writes++
		}
		answer(a, err)
	}
}
