package cluster

import (
	"slices"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/sim/trace"
)

// outcome is what the status of a backup or restore says about its progress.
type outcome struct {
	phase            string
	warnings, errors int
	problems         []string // of validation
	why              string   // it failed
}

func ofBackup(s *velerov1.BackupStatus) outcome {
	return outcome{string(s.Phase), s.Warnings, s.Errors, s.ValidationErrors, s.FailureReason}
}

func ofRestore(s *velerov1.RestoreStatus) outcome {
	return outcome{string(s.Phase), s.Warnings, s.Errors, s.ValidationErrors, s.FailureReason}
}

func ofSchedule(s *velerov1.ScheduleStatus) outcome {
	return outcome{phase: string(s.Phase), problems: s.ValidationErrors}
}

// ended has the last phases of backups and restores.
var ended = []velerov1.BackupPhase{velerov1.BackupPhaseCompleted, velerov1.BackupPhasePartiallyFailed, velerov1.BackupPhaseFailed, velerov1.BackupPhaseFailedValidation}

// progress adds the phase of a backup or restore. Its end is a headline, with the number of warnings and errors and why it failed.
func (d *differences) progress(was, is outcome) {
	if was.phase == is.phase {
		return
	}
	d.changed("phase", was.phase, is.phase)
	if !slices.Contains(ended, velerov1.BackupPhase(is.phase)) {
		return
	}
	d.headline(is.phase)
	if is.warnings > 0 {
		d.add("warnings %d", is.warnings)
		d.event.Data = trace.Warnings(is.warnings)
	}
	if is.errors > 0 {
		d.add("errors %d", is.errors)
	}
	for _, problem := range append(is.problems, is.why) {
		if problem != "" {
			d.add("%s", problem)
		}
	}
}

// ofVelero adds what changed in an object of Velero.
func (d *differences) ofVelero(old, obj any) {
	switch obj := obj.(type) {
	case *velerov1.Backup:
		d.progress(ofBackup(&old.(*velerov1.Backup).Status), ofBackup(&obj.Status))
	case *velerov1.Restore:
		d.progress(ofRestore(&old.(*velerov1.Restore).Status), ofRestore(&obj.Status))
	case *velerov1.Schedule:
		d.progress(ofSchedule(&old.(*velerov1.Schedule).Status), ofSchedule(&obj.Status))
	case *velerov1.BackupStorageLocation:
		d.changed("phase", string(old.(*velerov1.BackupStorageLocation).Status.Phase), string(obj.Status.Phase))
	}
}
