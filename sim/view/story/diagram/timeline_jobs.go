package diagram

import (
	"maps"
	"slices"
	"time"

	robfig "github.com/robfig/cron/v3"
	batchv1 "k8s.io/api/batch/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/store/validate"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// jobBackups returns the backups that Jobs and sidecars took, and those that CronJobs missed.
func (t *Timeline) jobBackups(s *story.Story) (all []*Backup) {
	rec, runs := s.Rec, jobs.In(s.Rec.Events)
	files := filesOf(rec, t)
	copies := map[string]bool{} // by owner: one of its Jobs has copied a database
	for _, run := range runs {
		copies[run.Of] = copies[run.Of] || run.Copied != nil
	}
	starts := map[string][]time.Duration{} // by CronJob
	restores := map[string]bool{}          // by Job
	for i := range rec.Events {
		switch e := &rec.Events[i]; {
		case e.Kind == "CronJob" && story.NamesBackup(e.Name):
			starts[e.Name] = nil
		case e.Kind == trace.KindContainer && e.Verb == trace.VerbLoad:
			restores[jobs.Name(e.Name)] = true
		case e.Kind == trace.KindContainer && trace.Has[trace.Dumped](e) && jobs.Name(e.Name) == "":
			b := &Backup{Name: jobs.Of(e.Name), Series: e.Name}
			files.complete(b, e)
			all = append(all, b)
		}
	}
	for _, run := range runs {
		// Beside real dumps, a Job that succeeds without one does something else, such as pruning old backups.
		otherWork := restores[run.Job] || len(files.keptUntil) > 0 && run.End == jobs.Complete && run.Error() == ""
		if copies[run.Of] || story.NamesBackup(run.Job) && !otherWork {
			all = append(all, files.backupOf(run))
		}
		if _, named := starts[run.CronJob]; run.CronJob != "" && (named || copies[run.Of]) {
			starts[run.CronJob] = append(starts[run.CronJob], run.Began)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(starts)) {
		all = append(all, missedBackups(s, name, starts[name])...)
	}
	return all
}

// dumpFiles knows how long each dump was kept.
type dumpFiles struct {
	rec       *record.Recording
	keptUntil map[trace.Held]time.Duration // when the last file with a dump disappeared, or story.Never
	timeline  *Timeline
}

func filesOf(rec *record.Recording, timeline *Timeline) *dumpFiles {
	files := &dumpFiles{rec: rec, keptUntil: map[trace.Held]time.Duration{}, timeline: timeline}
	volumes := storageEnds(rec)
	for i := range rec.Copies {
		file, until := &rec.Copies[i], story.Never
		if len(file.Copies) == 0 {
			continue
		}
		later := rec.Copies[i+1:]
		if end := slices.IndexFunc(later, func(k trace.Kept) bool { return jobs.Displaces(&k, file) }); end >= 0 {
			until = later[end].At
		}
		if end, ends := volumes[file.Volume]; ends {
			until = min(until, end)
		}
		for _, held := range file.Copies {
			files.keptUntil[held] = max(files.keptUntil[held], until)
		}
	}
	return files
}

func (files *dumpFiles) backupOf(run *jobs.Run) *Backup {
	b := &Backup{Name: "Job " + run.Job, Series: run.Of, Reaches: run.Began}
	b.become(run.Began, Running)
	end := files.rec.Virtual
	if run.Ended != nil {
		end = run.Ended.At
	}
	if run.Waits != nil && end > max(run.Began+jobs.UsualStart, run.Waits.At) {
		b.become(run.Waits.At, Stuck)
	}
	switch {
	case run.Copied != nil:
		files.complete(b, run.Copied)
	case run.End == jobs.Failed, run.End == jobs.Complete && run.Error() != "":
		b.become(end, Failed)
	case run.End == jobs.Complete:
		b.become(end, Completed)
	}
	return b
}

// complete ends a backup with the event of its dump, and follows the files that have the dump.
func (files *dumpFiles) complete(b *Backup, dumped *record.Event) {
	if dump, known := dumped.Data.(trace.Dumped); known {
		b.Of, b.Reaches = dump.Of, dump.Until
	}
	earliest := b.Reaches
	if len(b.Phases) > 0 {
		earliest = b.Began()
	}
	own := trace.Held{Taken: -1}
	for held := range files.keptUntil {
		newer := held.Taken > own.Taken || held.Taken == own.Taken && held.Tables > own.Tables
		if held.Of == b.Of && earliest <= held.Taken && held.Taken <= dumped.At && newer {
			own = held
		}
	}
	until, kept := files.keptUntil[own]
	if kept && own.Tables == 0 && files.timeline.writtenBy(b.Of, own.Taken) > 0 {
		b.become(dumped.At, Empty)
		return
	}
	b.become(dumped.At, Completed)
	if kept && until != story.Never {
		b.become(until, Deleted)
	}
}

// missedBackups returns the times of a CronJob's schedule at which none of its Jobs started.
// A suspended CronJob and a stopped controller report nothing, so events cannot tell.
func missedBackups(s *story.Story, name string, starts []time.Duration) (all []*Backup) {
	const grace = 30 * time.Second
	end := snapshot.At(s.Rec, s.Rec.Virtual)
	namespace, plain := trace.SplitName(name)
	schedules := map[*batchv1.CronJob]robfig.Schedule{} // by version of the object
	for date := end.Date(0).Truncate(time.Minute).Add(time.Minute); ; date = date.Add(time.Minute) {
		due := end.Since(date)
		if due+grace > s.Rec.Virtual {
			return all
		}
		cron, exists := store.Get[*batchv1.CronJob](s.ViewAt(due-1), namespace, plain)
		next, _ := slices.BinarySearch(starts, due)
		started := next < len(starts) && starts[next] <= due+grace
		if !exists || started {
			continue
		}
		if schedules[cron] == nil {
			schedules[cron] = scheduleOf(cron)
		}
		if schedule := schedules[cron]; schedule != nil && schedule.Next(date.UTC().Add(-time.Second)).Equal(date) {
			all = append(all, &Backup{Name: "CronJob " + name, Series: "CronJob " + name,
				Phases: []Phase{{due, Missed}}})
		}
	}
}

// scheduleOf returns when a CronJob is meant to run, or nil if never.
func scheduleOf(cron *batchv1.CronJob) robfig.Schedule {
	onlyATemplate := cron.Spec.Suspend != nil && *cron.Spec.Suspend && cron.Status.LastScheduleTime == nil
	if onlyATemplate {
		return nil
	}
	spec := cron.Spec.Schedule
	if cron.Spec.TimeZone != nil {
		spec = "TZ=" + *cron.Spec.TimeZone + " " + spec
	}
	schedule, err := validate.ParseSchedule(spec)
	if err != nil {
		return nil
	}
	return schedule
}
