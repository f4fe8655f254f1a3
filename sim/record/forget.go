package record

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"statefulsim/controller/store"
	"statefulsim/sim/trace"
)

// Forget drops routine events such as heartbeats from a recording, except for the latest ones (at least fresh events, and those of the last
// minute). It keeps the causes of all kept events, and the events to which the recording refers. If there are many details of other kinds, it
// drops them too. It also drops the frames between which nothing else happened.
func (r *Recording) Forget(fresh int) { r.Thin(fresh, 0) }

// Thin is Forget for a run that goes on. If recent is not 0, older frames are kept only for the plot and at regular intervals.
func (r *Recording) Thin(fresh int, recent time.Duration) {
	if len(r.Events) <= fresh {
		return
	}
	now := r.Events[len(r.Events)-1].At
	old := sort.Search(len(r.Events)-fresh, func(i int) bool { return r.Events[i].At > now-time.Minute })
	kept, dull := r.choose(old)
	r.Whole = r.Events[old].At
	r.Frames = roomy(r.livelyOfAll(dull, r.Events[old].Seq, now, recent))
	n := 0
	for i := range old {
		if kept[i] {
			r.Events[n] = r.Events[i]
			n++
		}
	}
	r.Events = roomy(slices.Delete(r.Events, n, old))
}

// roomy copies a list that has become much shorter to a smaller array, with room to double.
func roomy[T any](all []T) []T {
	if cap(all) < 4*len(all) {
		return all
	}
	return append(make([]T, 0, 2*len(all)+len(all)/4), all...)
}

// choose marks the events to keep, by index: all from old on, the most important earlier ones, and the causes of these. Events with interest
// dull or less are kept only as causes.
func (r *Recording) choose(old int) (kept []bool, dull interest) {
	var count [routine + 1]int
	for i := range old {
		count[interestOf(&r.Events[i])]++
	}
	dull = routine
	for left := old - count[routine]; left > enough && dull > change; left -= count[dull] {
		dull--
	}
	kept = make([]bool, len(r.Events))
	keep := func(seq int) {
		if i := r.Place(seq); i < len(kept) && r.Events[i].Seq == seq {
			kept[i] = true
		}
	}
	r.pointedTo(keep)
	for i := range slices.Backward(r.Events) {
		e := &r.Events[i]
		if kept[i] = kept[i] || i >= old || interestOf(e) < dull; kept[i] && e.Cause > 0 {
			keep(e.Cause)
		}
	}
	return kept, dull
}

// enough is how many old events are kept before more important ones are dropped too.
const enough = 1 << 15

// interest is how long an event is worth keeping.
type interest uint8

const (
	plot    interest = iota // always kept
	change                  // writes to the API server: kept unless there are too many
	detail                  // the same, but dropped first
	routine                 // kept only while it is fresh, since it happens all the time in a healthy cluster
)

func interestOf(e *Event) interest {
	switch {
	case e.Level == Headline:
		return plot
	case e.Level == Normal:
		return change
	case e.Kind == "Message" && e.Verb != "lose" && (e.Reason == "AppendEntries" || e.Reason == "Heartbeat"),
		e.Kind == "Lease" && e.Level == Detail, e.Kind == "Request" && e.Verb == "ack", e.Kind == trace.KindStep: // a request that renews a lease
		return routine
	}
	return detail
}

// pointedTo calls name for each event to which the rest of the recording refers.
func (r *Recording) pointedTo(name func(seq int)) {
	for i := range r.Failovers {
		name(r.Failovers[i].CauseSeq)
		for _, p := range r.Failovers[i].Phases {
			name(p.Seq)
		}
	}
	for i := range r.Doubles {
		name(r.Doubles[i].Began)
		name(r.Doubles[i].Apart)
		name(r.Doubles[i].Ended)
	}
	for i := range r.SplitBrains {
		name(r.SplitBrains[i].Because)
	}
	for i := range r.Cutovers {
		name(r.Cutovers[i].Because)
	}
	for i := range r.Cuts {
		name(r.Cuts[i].Seq)
	}
}

// crowd is the number of pods above which the start or end of a single one is not worth a frame. Each frame holds on to the objects of its time, and with
// one for every pod these take more memory than the cluster itself.
const crowd = 1000

// livelyOfAll is lively for each cluster, since a frame stands only for those of its own cluster that follow it.
func (r *Recording) livelyOfAll(dull interest, fresh int, now, recent time.Duration) (kept []Frame) {
	if r.Scenario == nil || len(r.Scenario.Clusters) < 2 {
		return r.lively(r.Frames, dull, fresh, now, recent)
	}
	for _, name := range r.Scenario.ClusterNames() {
		kept = append(kept, r.lively(Only(r.Frames, func(f Frame) bool { return f.Cluster == name }), dull, fresh, now, recent)...)
	}
	slices.SortStableFunc(kept, func(a, b Frame) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Seq, b.Seq)) })
	return kept
}

// lively returns the frames to keep: those after the event fresh, those with an event that is not dull, those in which a leader changes, and
// one at regular intervals. It also keeps the last of every 30 s, so that Prometheus' scrapes see no older state than that. In runs of
// more than a day, those periods grow. For recent, see retention.
func (r *Recording) lively(all []Frame, dull interest, fresh int, now, recent time.Duration) []Frame {
	const seen = 1000 // about how many frames are kept at regular intervals
	stretch := time.Second
	for now/stretch > seen {
		stretch *= 2 // so that previously kept frames are kept again
	}
	scrape := 30 * time.Second
	for now/scrape > 3*seen {
		scrape *= 2
	}
	n, from := 0, 0
	var before Frame
	for i, f := range all {
		until := r.Place(f.Seq + 1)
		crowded := f.Store.Len(store.Pod) > crowd
		faded := recent > 0 && f.At < now-recent
		matters := slices.ContainsFunc(r.Events[from:until], func(e Event) bool {
			return interestOf(&e) < dull && (!crowded || e.Kind == trace.KindStep) && (!faded || interestOf(&e) == plot)
		})
		leads := !f.sameStandings(&before) || i+1 < len(all) && !f.sameStandings(&all[i+1])
		scraped := !faded && i+1 < len(all) && f.At/scrape != all[i+1].At/scrape
		if i == 0 || f.Seq >= fresh || matters || leads || scraped || f.At/stretch != before.At/stretch {
			all[n] = f
			n++
		}
		from, before = until, f
	}
	return slices.Delete(all, n, len(all))
}

// sameStandings reports whether two frames have the same members in the same roles.
func (f *Frame) sameStandings(other *Frame) bool {
	return f.SamePeers(other) || SameStandings(f.Members, other.Members)
}
