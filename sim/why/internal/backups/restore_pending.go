package backups

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// loadsInto reports whether an event is a restore into a set.
func loadsInto(e *record.Event, set string) bool {
	load, is := e.Data.(trace.Loaded)
	return is && load.Into == set && !load.Elsewhere
}

// lacking returns the event with which a set lost its data, if nothing has brought any back since; nil if it has data.
func lacking(s *Snapshot, set *appsv1.StatefulSet) *record.Event {
	lost := lossOf(s, set)
	if lost == nil {
		return nil
	}
	for i := range slices.Backward(s.Events) {
		if e := &s.Events[i]; e.Seq < lost.Seq {
			break
		} else if loadsInto(e, set.Name) {
			return nil
		}
	}
	for _, pod := range s.PodsOf(set) {
		for _, name := range snapshot.ClaimsOf(pod) {
			claim, there := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name)
			if there && s.Since(claim.CreationTimestamp.Time) > lost.At && !slices.Contains([]string{stuck.BeganEmpty, stuck.WaitsEmpty}, s.BeganWith(claim)) {
				return nil
			}
		}
	}
	return lost
}

// copiedBy reports whether a CronJob has copied a set.
func copiedBy(s *Snapshot, cron *batchv1.CronJob, set string) bool {
	for i := range s.Rec.Copies {
		k := &s.Rec.Copies[i]
		if k.At <= s.At && jobs.Of(k.By) == stuck.ObjectOf(cron) && slices.ContainsFunc(k.Copies, func(held trace.Held) bool { return held.Of == set }) {
			return true
		}
	}
	return false
}

// copiesNothing describes what comes of the next copy of a set that has lost its data.
func copiesNothing(s *Snapshot, cron *batchv1.CronJob, set string) string {
	return "its next Job" + nextStart(s, cron) + " copies " + set +
		" without its data, which then becomes the newest copy"
}

// failsSince reports whether the Jobs of a CronJob have been failing since before an instant, and not by chance: several in a row. Then what happened at that
// instant is not why, and the next one makes no copy, either.
func failsSince(s *Snapshot, cron *batchv1.CronJob, before time.Duration) bool {
	failed := 0
	for _, run := range jobRuns(s) {
		switch {
		case run.Of != stuck.ObjectOf(cron) || run.Ended == nil:
		case run.Error() == "" && run.End != jobs.Failed:
			failed = 0
		case failed > 1 || run.Ended.At < before:
			failed++
		}
	}
	return failed > 1
}

// goesOn returns the CronJob that made a copy of a set which has lost its data since, at an instant, if it goes on with copies of nothing, and what comes of that.
func goesOn(s *Snapshot, last *keptCopy, set string, lost time.Duration) (*batchv1.CronJob, string) {
	for cron := range store.All[*batchv1.CronJob](s.View) {
		if stuck.ObjectOf(cron) == jobs.Of(last.By) && (cron.Spec.Suspend == nil || !*cron.Spec.Suspend) &&
			!failsSince(s, cron, lost) {
			return cron, copiesNothing(s, cron, set)
		}
	}
	return nil, ""
}

// notNow replaces the cures of a CronJob that copies a database which has lost its data: the newest copy would then be empty.
func (l *lastJob) notNow(f *Finding) {
	if l.cron == nil {
		return
	}
	for set := range store.In[*appsv1.StatefulSet](l.View, l.namespace()) {
		lost := lacking(l.Snapshot, set)
		if lost == nil || !copiedBy(l.Snapshot, l.cron, snapshot.NameOf(set)) {
			continue
		}
		f.Details = append(f.Details, set.Name+" has been without its data since "+l.Instant(lost.At)+", so a new copy would not have that data")
		if failsSince(l.Snapshot, l.cron, lost.At) {
			first := stuck.Manual("restore "+set.Name+" first", "then fix this too")
			first.First = true
			f.Cure = append([]Cure{first}, f.Cure...)
			return
		}
		f.Forever, f.Until = false, "a Job succeeds after "+set.Name+" has its data back"
		f.Goal = stuck.UrgentJobGoal{}
		f.Cure = []Cure{stuck.Urgent(stuck.Suspend(l.cron), "right away: "+copiesNothing(l.Snapshot, l.cron, set.Name)), stuck.Manual("then restore " + set.Name)}
		return
	}
}
