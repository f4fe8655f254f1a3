package backups

import (
	"path"
	"slices"
	"strings"
	"time"

	"github.com/robfig/cron/v3"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/software/settings"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// keptCopy is a file with a copy of a set from before its data was lost.
type keptCopy struct {
	trace.Kept
	taken time.Duration // the moment of its data
	gone  *trace.Kept   // what has replaced or deleted it; nil if it is still there
}

// copyBefore returns the file with the newest copy of a set from before an instant. If none is left, it returns the last one that there was; nil if there
// was none.
func copyBefore(s *Snapshot, set string, before time.Duration) (best *keptCopy) {
	var there, gone []*keptCopy
	for i := range s.Rec.Copies {
		k := &s.Rec.Copies[i]
		if k.At > s.At {
			break
		}
		there = slices.DeleteFunc(there, func(old *keptCopy) bool {
			hit := jobs.Displaces(k, &old.Kept)
			if hit {
				old.gone, gone = k, append(gone, old)
			}
			return hit
		})
		next := &keptCopy{Kept: *k, taken: -1}
		for _, held := range k.Copies {
			if held.Of == set && held.Taken < before && held.Tables > 0 {
				next.taken = max(next.taken, held.Taken)
			}
		}
		if next.taken >= 0 {
			there = append(there, next)
		}
	}
	newest := func(all []*keptCopy) (best *keptCopy) {
		for _, c := range all {
			if best == nil || c.taken >= best.taken {
				best = c
			}
		}
		return best
	}
	there = slices.DeleteFunc(there, func(c *keptCopy) bool {
		_, exists := store.Get[*corev1.PersistentVolume](s.View, "", c.Volume)
		return c.Volume != "" && !exists
	})
	if best = newest(there); best != nil {
		return best
	}
	return newest(gone)
}

// locate names the file, and the claim that it is on.
func locate(s *Snapshot, c *keptCopy) string {
	if volume, there := store.Get[*corev1.PersistentVolume](s.View, "", c.Volume); there && volume.Spec.ClaimRef != nil {
		return c.Seen + " on the claim " + volume.Spec.ClaimRef.Name
	}
	if strings.HasPrefix(c.Seen, "/") {
		return c.File
	}
	return c.Seen + " in the object store"
}

// tells says what is left of a set's copies from before an instant, where both have been named.
func (c *keptCopy) tells(s *Snapshot) string { return c.tellsAs(s, "copy from before that") }

// tellsOf is the same where the set and the instant have not been named.
func (c *keptCopy) tellsOf(s *Snapshot, set string, before time.Duration) string {
	return c.tellsAs(s, "copy of "+set+" from before "+s.Instant(before))
}

func (c *keptCopy) tellsAs(s *Snapshot, which string) string {
	if c.gone == nil {
		return "the last " + which + " was taken at " + s.Instant(c.taken) + ": " + locate(s, c) + ", which " +
			jobs.Of(c.By) + " made"
	}
	return "no " + which + " is left: " + c.howLost(s)
}

// howLost says what has become of a copy that is gone.
func (c *keptCopy) howLost(s *Snapshot) string {
	how := "replaced"
	if c.gone.Gone {
		how = "deleted"
	}
	return "at " + s.Instant(c.gone.At) + ", " + jobs.Of(c.gone.By) + " " + how + " the last one, " + locate(s, c) + ", taken at " + s.Instant(c.taken)
}

// endangered returns the CronJob that is about to replace or delete a copy, and how; nil if none is. deletes says that it would not replace it.
func endangered(s *Snapshot, c *keptCopy) (by *batchv1.CronJob, why string, deletes bool) {
	for cron := range store.All[*batchv1.CronJob](s.View) {
		if stuck.ObjectOf(cron) != jobs.Of(c.By) || cron.Spec.Suspend != nil && *cron.Spec.Suspend {
			continue
		}
		spec := cron.Spec.JobTemplate.Spec.Template.Spec
		pod := stuck.ForReader(s, &corev1.Pod{ObjectMeta: cron.ObjectMeta, Spec: spec})
		var script settings.Script
		for _, container := range slices.Concat(spec.InitContainers, spec.Containers) {
			script = append(script, pod.Script(container.Name)...)
		}
		switch {
		case script.Touches(path.Base(c.File)) || wroteTwice(s, c):
			why = "its next Job" + nextStart(s, cron) + " replaces " + locate(s, c) + ", the last good copy"
		case prunes(script):
			why, deletes = "its Jobs delete old copies and "+locate(s, c)+" is the last good one", true
		default:
			continue
		}
		return cron, why, deletes
	}
	return nil, "", false
}

// prunes reports whether a script deletes files that it has looked up, as one does with old copies.
func prunes(script settings.Script) bool {
	lookedUp := func(c *settings.Command) bool {
		return slices.ContainsFunc(c.Words, func(word string) bool { return path.Base(word) == settings.Hidden })
	}
	return script.Runs("find -delete", "find -exec* rm", "xargs rm", "restic forget") ||
		script.HasOption("--delete") || slices.ContainsFunc(script.Of("rm", "* rm"), lookedUp)
}

// risks puts before other cures that a CronJob has to stop whose Jobs make no copies, and yet delete or replace good ones.
func (l *lastJob) risks(f *Finding) {
	if l.cron == nil {
		return
	}
	for i := range l.Rec.Copies {
		k := &l.Rec.Copies[i]
		if jobs.Of(k.By) != stuck.ObjectOf(l.cron) || k.At > l.At {
			continue
		}
		for _, held := range k.Copies {
			last := copyBefore(l.Snapshot, held.Of, l.At)
			if last == nil || last.gone != nil {
				continue
			}
			if by, why, deletes := endangered(l.Snapshot, last); by == l.cron && (l.run.End == jobs.Complete || !deletes) { // a script that ends at the error deletes nothing
				f.Cure = append([]Cure{stuck.Urgent(stuck.Suspend(by), "at once: "+why)}, f.Cure...)
				return
			}
		}
	}
}

// Reason is a sentence about why data is missing. It ends with a fact that a finding may have as well.
type Reason struct{ Lead, Fact string }

func (r Reason) String() string { return r.Lead + r.Fact }

// AsReasons returns facts that are whole sentences.
func AsReasons(facts []string) (all []Reason) {
	for _, fact := range facts {
		all = append(all, Reason{Fact: fact})
	}
	return all
}

// BetterCopy says that a set had a newer copy from before a disaster than the one that was loaded, whose data reach until an instant;
// or, if none was loaded, that none is left.
func BetterCopy(
	s *Snapshot, set string, disaster time.Duration, loaded *record.Event, until time.Duration,
) (all []Reason) {
	best := copyBefore(s, set, disaster)
	switch {
	case best == nil:
	case best.gone != nil && loaded == nil:
		all = append(all, Reason{"no copy of " + set + " from before the disaster is left: ", best.howLost(s)})
	case best.gone == nil && loaded != nil:
		if used := takenAfter(s, set, until); used >= 0 && used < best.taken {
			older := jobs.Of(loaded.Name) + " restores the copy from " + s.Instant(used) + " although there is a newer one from " + s.Instant(best.taken)
			all = append(all, Reason{older + ": ", locate(s, best)})
		}
	}
	return all
}

// takenAfter returns when the copy of a set was made whose newest write is of this instant, or -1.
func takenAfter(s *Snapshot, set string, until time.Duration) (at time.Duration) {
	at = -1
	for i := range s.Rec.Copies {
		for _, held := range s.Rec.Copies[i].Copies {
			if held.Of == set && held.Taken >= until && (at < 0 || held.Taken < at) {
				at = held.Taken
			}
		}
	}
	return at
}

// wroteTwice reports whether several Jobs of one CronJob have written the same file, whose name does not have the time then.
func wroteTwice(s *Snapshot, c *keptCopy) bool {
	return slices.ContainsFunc(s.Rec.Copies, func(k trace.Kept) bool {
		return k.At <= s.At && k.Volume == c.Volume && k.File == c.File && jobs.Of(k.By) == jobs.Of(c.By) && jobs.Name(k.By) != jobs.Name(c.By)
	})
}

// nextStart describes when a CronJob starts its next Job.
func nextStart(s *Snapshot, of *batchv1.CronJob) string {
	schedule, err := cron.ParseStandard(of.Spec.Schedule)
	if err != nil {
		return ""
	}
	created := of.CreationTimestamp.Time
	now := created.Add(s.At - s.Since(created)).UTC()
	if of.Spec.TimeZone != nil {
		if zone, err := time.LoadLocation(*of.Spec.TimeZone); err == nil {
			now = now.In(zone)
		}
	}
	next := schedule.Next(now)
	if next.IsZero() {
		return ""
	}
	return ", at " + s.Instant(s.Since(next)) + ","
}
