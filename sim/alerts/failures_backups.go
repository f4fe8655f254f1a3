//go:build !slim

package alerts

import (
	"slices"
	"strings"
	"time"

	"github.com/robfig/cron/v3"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
	"statefulsim/controller/store/validate"
	"statefulsim/sim"
	"statefulsim/sim/alerts/verdict"
	"statefulsim/sim/internal/jobs"
)

// schedule is a CronJob, or a Schedule of Velero.
type schedule struct {
	kind, name string // the name is as events have it
	times      cron.Schedule
	paused     bool
	since      time.Duration // its last success, or its creation
	succeeded  bool
	zero       time.Time // the date at which the run began
}

// next returns its first start after an instant.
func (s *schedule) next(after time.Duration) time.Duration {
	at := s.times.Next(s.zero.Add(after))
	if at.IsZero() { // such as on February 30
		return forever
	}
	return at.Sub(s.zero)
}

func schedulesIn(view *store.View, zero time.Time) (all []schedule) {
	add := func(kind string, o store.Object, text string, paused bool, success *metav1.Time) {
		times, err := validate.ParseSchedule(text)
		if err != nil {
			return
		}
		s := schedule{kind: kind, name: nameOf(o), times: times, paused: paused, since: o.GetCreationTimestamp().Sub(zero), zero: zero}
		if success != nil {
			s.since, s.succeeded = success.Sub(zero), true
		}
		all = append(all, s)
	}
	for c := range store.All[*batchv1.CronJob](view) {
		zone := "TZ=UTC "
		if c.Spec.TimeZone != nil {
			zone = "TZ=" + *c.Spec.TimeZone + " "
		}
		add("CronJob", c, zoned(zone, c.Spec.Schedule), c.Spec.Suspend != nil && *c.Spec.Suspend, c.Status.LastSuccessfulTime)
	}
	for s := range store.All[*velerov1.Schedule](view) {
		add("Schedule", s, zoned("TZ=UTC ", s.Spec.Schedule), s.Spec.Paused, lastBackup(view, s))
	}
	return all
}

func zoned(zone, schedule string) string {
	if strings.Contains(schedule, "TZ=") {
		return schedule
	}
	return zone + schedule
}

func lastBackup(view *store.View, of *velerov1.Schedule) (last *metav1.Time) {
	for b := range store.In[*velerov1.Backup](view, of.Namespace) {
		done := b.Status.CompletionTimestamp
		if b.Labels[velerov1.ScheduleNameLabel] == of.Name && b.Status.Phase == velerov1.BackupPhaseCompleted && done != nil && (last == nil || last.Before(done)) {
			last = done
		}
	}
	return last
}

// missedBackups returns the periods in which a schedule had no success for two of its periods. Each begins with the first start that brought none.
func missedBackups(rec *sim.Recording) (all []*failure) {
	const grace = 10 * time.Minute // for the second one to finish, or half a period if that is less
	latest, open := map[string]schedule{}, map[string]*failure{}
	looked := -forever
	for at, view := range samples(rec) {
		if at < looked+verdict.Threshold && at < rec.Virtual {
			continue
		}
		looked = at
		for _, s := range schedulesIn(view, startOf(rec)) {
			key := s.kind + s.name
			if had, known := latest[key]; known && had.since >= s.since { // Velero deletes old backups
				s.since, s.succeeded = had.since, had.succeeded
			} else if f := open[key]; f != nil {
				f.until, open[key] = s.since, nil
			}
			latest[key] = s
			first := s.next(s.since)
			if first >= at || open[key] != nil {
				continue
			}
			if second := s.next(first); at > second+min(grace, (second-first)/2) {
				open[key] = s.missed(first)
				all = append(all, open[key])
			}
		}
	}
	return all
}

func (s *schedule) missed(from time.Duration) *failure {
	f := named(verdict.NoBackup, "", s.name, span{from, forever})
	if f.what = "the " + s.kind + " " + f.object + " stopped succeeding"; !s.succeeded {
		f.what = "the " + s.kind + " " + f.object + " has never succeeded"
	}
	return f
}

// badBackups returns, for each CronJob or Job, the first Job that is Complete although its script failed to copy the database.
func badBackups(rec *sim.Recording) (all []*failure) {
	for _, run := range jobs.In(rec.Events) {
		if run.End != jobs.Complete || run.Vain != nil || run.Error() == "" {
			continue
		}
		kind, name, _ := strings.Cut(run.Of, " ")
		f := named(verdict.BadBackup, "", name, span{run.Began, forever})
		f.last, f.what = run.Ended.At, "the "+kind+" "+f.object+" reported success, although its copy failed"
		if !slices.ContainsFunc(all, f.sameObject) {
			all = append(all, f)
		}
	}
	return all
}
