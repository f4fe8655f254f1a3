package velero

import (
	"maps"
	"time"

	"github.com/robfig/cron/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/controller/store/validate"
)

// schedulePeriod is how often the server looks whether a schedule is due (pkg/controller/schedule_controller.go).
const schedulePeriod = time.Minute

// schedule makes a Backup when a Schedule is due, unless an earlier one is New or InProgress.
func (s *Server) schedule(schedule *velerov1.Schedule, api *store.Client) (again time.Duration, err error) {
	if schedule.Spec.Paused {
		return 0, nil
	}
	if skip := schedule.Spec.SkipImmediately; skip != nil && *skip {
		next := schedule.DeepCopy()
		next.Spec.SkipImmediately = new(bool)
		written, err := api.Update(next)
		if err != nil {
			return 0, err
		}
		if schedule, err = update(api, written.(*velerov1.Schedule), func(s *velerov1.Schedule) { s.Status.LastSkipped = timeOf(api) }); err != nil {
			return 0, err
		}
	}
	times, problem := timesOf(schedule)
	phase := velerov1.SchedulePhaseEnabled
	var problems []string
	if problem != "" {
		phase, problems = velerov1.SchedulePhaseFailedValidation, []string{problem}
	}
	if schedule, err = update(api, schedule, func(s *velerov1.Schedule) { s.Status.Phase, s.Status.ValidationErrors = phase, problems }); err != nil || problem != "" {
		return 0, err
	}
	due := times.Next(lastRun(schedule))
	if due.IsZero() {
		return 0, nil
	}
	if !api.Now.After(due) {
		return s.tick(api.Now, due.Add(1), schedulePeriod), nil
	}
	if !working(api.View(), schedule) {
		if err := s.submit(schedule, api); err != nil {
			return 0, err
		}
		due = times.Next(api.Now.UTC())
	}
	return s.tick(api.Now, due.Add(1), schedulePeriod), nil
}

// timesOf parses the cron expression of a schedule, in UTC.
func timesOf(schedule *velerov1.Schedule) (times cron.Schedule, problem string) {
	if schedule.Spec.Schedule == "" {
		return nil, "Schedule must be a non-empty valid Cron expression"
	}
	times, err := validate.ParseSchedule(schedule.Spec.Schedule)
	if err != nil {
		return nil, "invalid schedule: " + err.Error()
	}
	return times, ""
}

// lastRun returns from when the next run is counted. Missed runs are not made up for.
func lastRun(schedule *velerov1.Schedule) time.Time {
	last := schedule.CreationTimestamp.Time
	if backup := schedule.Status.LastBackup; backup != nil {
		last = backup.Time
	}
	if skipped := schedule.Status.LastSkipped; skipped != nil && skipped.After(last) {
		last = skipped.Time
	}
	return last.UTC()
}

// working reports whether a backup of the schedule has not begun or is in progress.
func working(view *store.View, schedule *velerov1.Schedule) bool {
	for b := range store.In[*velerov1.Backup](view, schedule.Namespace) {
		switch b.Status.Phase {
		case "", velerov1.BackupPhaseNew, velerov1.BackupPhaseInProgress:
			if b.Labels[velerov1.ScheduleNameLabel] == schedule.Name {
				return true
			}
		}
	}
	return false
}

// submit creates the backup that is due (pkg/builder/backup_builder.go:FromSchedule).
func (s *Server) submit(schedule *velerov1.Schedule, api *store.Client) error {
	labels := maps.Clone(schedule.Spec.Template.Metadata.Labels)
	if labels == nil {
		labels = maps.Clone(schedule.Labels)
	}
	if labels == nil {
		labels = map[string]string{}
	}
	labels[velerov1.ScheduleNameLabel] = schedule.Name
	b := &velerov1.Backup{
		ObjectMeta: metav1.ObjectMeta{Namespace: schedule.Namespace, Name: schedule.Name + api.Now.UTC().Format("-20060102150405"), Labels: labels, Annotations: maps.Clone(schedule.Annotations)},
		Spec:       *schedule.Spec.Template.DeepCopy(),
	}
	if owns := schedule.Spec.UseOwnerReferencesInBackup; owns != nil && *owns {
		b.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(schedule, kinds.Schedule.GroupVersionKind())}
	}
	if _, err := api.Create(b); err != nil {
		return err
	}
	_, err := update(api, schedule, func(s *velerov1.Schedule) { s.Status.LastBackup = timeOf(api) })
	return err
}
