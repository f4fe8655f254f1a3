package scrape

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/types"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/sim/alerts/series"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// The metrics of Velero (vmware-tanzu/velero: pkg/metrics/metrics.go, pkg/controller/backup_controller.go).
const (
	backupTotal       = "velero_backup_total"
	backupAttempts    = "velero_backup_attempt_total"
	backupSuccesses   = "velero_backup_success_total"
	backupFailures    = "velero_backup_failure_total"
	backupPartials    = "velero_backup_partial_failure_total"
	backupInvalids    = "velero_backup_validation_failure_total"
	backupLastStatus  = "velero_backup_last_status"
	backupLastSuccess = "velero_backup_last_successful_timestamp"
)

var (
	backupCounters = []string{backupAttempts, backupSuccesses, backupFailures, backupPartials, backupInvalids}
	backupEnds     = map[velerov1.BackupPhase]string{velerov1.BackupPhaseCompleted: backupSuccesses, velerov1.BackupPhaseFailed: backupFailures,
		velerov1.BackupPhasePartiallyFailed: backupPartials, velerov1.BackupPhaseFailedValidation: backupInvalids}
)

// statusLasts is how long velero_backup_last_status shows the failure of a scheduled backup at most. Velero reconciles each Schedule once a
// minute, and sets the metric to 1 each time (InitSchedule).
const statusLasts = time.Minute

// backups has what became of the Backups of a run, in order.
type backups []backupChange

// backupChange is a Backup that begins or ends.
type backupChange struct {
	at        time.Duration
	schedule  string
	counter   string // "" for a Backup that Velero has found in the bucket
	completed time.Time
}

// backups returns nil if the run has nothing of Velero.
func (w *world) backups() (all backups) {
	phases, backup, schedule := map[types.UID]velerov1.BackupPhase{}, kinds.Backup.String(), kinds.Schedule.String()
	for i := range w.rec.Events {
		e := &w.rec.Events[i]
		if all == nil && (e.Kind == backup || e.Kind == schedule) {
			all = backups{}
		}
		if e.Kind != backup {
			continue
		}
		namespace, name := trace.SplitName(e.Name)
		b, there := store.Get[*velerov1.Backup](story.ViewAfter(w.rec, e), namespace, name)
		if !there {
			continue
		}
		if was, known := phases[b.UID]; was != b.Status.Phase {
			all = append(all, changeOf(b, e.At, known))
		}
		phases[b.UID] = b.Status.Phase
	}
	return all
}

func changeOf(b *velerov1.Backup, at time.Duration, known bool) backupChange {
	c := backupChange{at: at, schedule: b.Labels[velerov1.ScheduleNameLabel]}
	if b.Status.Phase == velerov1.BackupPhaseInProgress {
		c.counter = backupAttempts
	} else if known || b.Status.Phase == velerov1.BackupPhaseFailedValidation {
		c.counter = backupEnds[b.Status.Phase]
	}
	if b.Status.Phase == velerov1.BackupPhaseCompleted && b.Status.CompletionTimestamp != nil {
		c.completed = b.Status.CompletionTimestamp.Time
	}
	return c
}

func (all backups) samples(now *instant, emit series.Emit) {
	emit(backupTotal, float64(now.frame.Store.Len(kinds.Backup)))
	all.ofSchedule("", now.state, emit)
	for schedule := range store.All[*velerov1.Schedule](now.frame.Store) {
		all.ofSchedule(schedule.Name, now.state, emit)
	}
}

// ofSchedule emits the metrics of a Schedule, or with "" those of the Backups that have none.
func (all backups) ofSchedule(name string, at time.Duration, emit series.Emit) {
	counts, status, latest := map[string]float64{}, 1.0, time.Time{}
	for _, c := range all {
		if c.schedule != name || c.at > at {
			continue
		}
		counts[c.counter]++
		if c.completed.After(latest) {
			latest = c.completed
		}
		if cmp.Or(c.counter, backupAttempts) != backupAttempts {
			status = 0
			if c.counter == backupSuccesses || name != "" && at-c.at >= statusLasts {
				status = 1
			}
		}
	}
	for _, counter := range backupCounters {
		emit(counter, counts[counter], "schedule", name)
	}
	emit(backupLastStatus, status, "schedule", name)
	if !latest.IsZero() {
		emit(backupLastSuccess, float64(latest.Unix()), "schedule", name)
	}
}
