package databases

import (
	"cmp"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/internal/stuck"
)

// parted is a database that cuts its data into parts.
type parted struct {
	*story.Data
	history *story.Placements
	sets    []*appsv1.StatefulSet
}

// partedDatabases returns those that cut their data into parts, and have data. It leaves out those whose sets are all
// scaled to zero.
func partedDatabases(s *Snapshot) (all []*parted) {
	type key struct{}
	var placements map[string]*story.Placements // by database
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		name := story.DatabaseOf(s.Rec.Scenario, snapshot.NameOf(set))
		if name != "" {
			placements = stuck.Cached(s, key{}, func() map[string]*story.Placements {
				return story.PlacementsOf(s.Rec)
			})
		}
		if known := slices.IndexFunc(all, func(d *parted) bool { return d.Name == name }); known >= 0 {
			all[known].sets = append(all[known].sets, set)
		} else if data := placements[name].At(s.At); data != nil {
			all = append(all, &parted{data, placements[name], []*appsv1.StatefulSet{set}})
		}
	}
	return slices.DeleteFunc(all, func(d *parted) bool {
		return !slices.ContainsFunc(d.sets, func(set *appsv1.StatefulSet) bool { return identity.Replicas(set) > 0 })
	})
}

// OfflineParts reports databases with parts that are offline or take no writes.
func OfflineParts(s *Snapshot, earlier Earlier) (found []Finding) {
	for _, d := range partedDatabases(s) {
		if d.Worst() < story.Unwritable {
			continue
		}
		if f := ailing(s, earlier, d, story.Unwritable); f != nil {
			found = append(found, aboutAllSets(s, d, *f))
		}
	}
	return found
}

// UnderReplicated reports databases with parts that take writes but lack copies, unless those are on their way.
func UnderReplicated(s *Snapshot, earlier Earlier) (found []Finding) {
	for _, d := range partedDatabases(s) {
		if d.Worst() != story.Degraded {
			continue
		}
		if f := ailing(s, earlier, d, story.Degraded); f != nil && f.Forever {
			found = append(found, aboutAllSets(s, d, *f))
		}
	}
	return found
}

// aboutAllSets completes the finding about the StatefulSet that keeps the data. It speaks for the other ones, too.
func aboutAllSets(s *Snapshot, d *parted, f Finding) Finding {
	for _, set := range d.sets {
		f.Related = append(append(f.Related, stuck.ObjectOf(set)), s.PodsAndServices(set)...)
	}
	return stuck.Complete(s, stuck.ObjectOf(d.keeper()), f)
}

// toldByParts reports whether a finding about the parts of its database explains a set.
func toldByParts(earlier Earlier, set *appsv1.StatefulSet) bool {
	return earlier.Any(func(f Finding) bool {
		return stuck.Is[stuck.PartsGoal](f.Goal) && f.About(stuck.ObjectOf(set))
	})
}

// keeper returns the first set whose members keep copies.
func (d *parted) keeper() *appsv1.StatefulSet {
	return d.sets[max(slices.IndexFunc(d.sets, d.keeps), 0)]
}

func (d *parted) keeps(set *appsv1.StatefulSet) bool {
	return slices.ContainsFunc(d.Holders, func(h story.Holder) bool { return inSet(h.Pod, set) })
}

func inSet(pod string, set *appsv1.StatefulSet) bool {
	of, _ := identity.OfName(pod)
	return of == snapshot.NameOf(set)
}

// ailing returns the finding about the parts that are at least so unwell, or nil if they have not been for long.
func ailing(s *Snapshot, earlier Earlier, d *parted, least story.Health) *Finding {
	since := d.history.Since(s.At, func(then *story.Data) bool { return then.Worst() >= least })
	if !s.Impatient(since) {
		return nil
	}
	ailments := slices.DeleteFunc(d.Ailments(), func(a story.Ailment) bool { return a.Health < least })
	goal := stuck.PartsGoal{Database: d.Name, Word: story.PartWord(d.Runs), Intact: least == story.Degraded}
	for _, set := range d.sets {
		goal.Sets = append(goal.Sets, stuck.ObjectOf(set))
	}
	f := &Finding{State: d.Count(d.Counts[d.Worst()]) + " " + d.Worst().String(), Since: since, Forever: true,
		Goal: goal}
	describeParts(s, d, ailments, f)
	var away, behind []string
	for i := range ailments {
		away, behind = story.Union(away, ailments[i].Away), story.Union(behind, ailments[i].Behind)
	}
	coming := regather(s, earlier, d, away, f)
	expect(s, earlier, d, &ailments[0], behind, coming, f)
	if f.Accused = cmp.Or(f.Accused, lastBefore(s, since, f.From)); f.Forever {
		f.Cure = append(f.Cure, lastResort(s, d)...)
	}
	if len(f.Cure) == 0 {
		f.Cure = []Cure{stuck.Manual("check the members' logs to see what they are waiting for")}
	}
	return f
}

// lastBefore returns the one of some events that goes back to the latest step up to an instant, or 0. Earlier steps only left the parts without a spare copy.
func lastBefore(s *Snapshot, at time.Duration, events []int) (last int) {
	latest := 0
	for _, seq := range events {
		if step := s.BegunBy(seq); step != nil && step.At <= at && step.Seq > latest {
			last, latest = seq, step.Seq
		}
	}
	return last
}
