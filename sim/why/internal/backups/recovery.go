package backups

import (
	"errors"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// BeyondItsArchive explains a database that does not open because the log that it recovers from ends before the target, or has no base backup.
func BeyondItsArchive(s *Snapshot, pod *corev1.Pod) *Finding {
	halted := stuck.LastOfDatabase(s.Events, snapshot.NameOf(pod))
	if halted == nil || halted.Verb != trace.VerbHalt {
		return nil
	}
	failed, is := errors.AsType[trace.RecoveryError](halted.Err())
	if !is {
		return nil
	}
	f, _ := stuck.NotReadyDraft(s, pod)
	if started := s.LastStart(pod); f == nil && snapshot.Settled(pod) && started != nil && s.Impatient(started.At+stuck.ReportsWithin(pod)) { // no probe reports it
		f = &Finding{State: "serves nobody", Symptom: stuck.ServesNobody, Since: started.At, Forever: true,
			Goal: stuck.ReplacedGoal{}}
	}
	if f == nil {
		return nil
	}
	f.From = append(f.From, halted.Seq)
	if failed.Cause == trace.ArchiveNotEmpty {
		f.Rule, f.Source = "The database does not open: "+halted.Detail+".", "cloudnative-pg.io/documentation/current/recovery; barman-cloud-check-wal-archive(1)"
		f.Cure = []Cure{stuck.Manual("make the new cluster archive to another folder (archive in the scenario, serverName in CloudNativePG), then recreate it")}
		return f
	}
	if failed.Cause == trace.NoBaseBackup {
		f.Rule, f.Source = "The database does not open: "+halted.Detail+".", "postgresql.org/docs/current/continuous-archiving.html#BACKUP-PITR-RECOVERY"
		f.Cure = []Cure{stuck.Manual("restore another copy; for next time, make sure that the pg_basebackup Job succeeds")}
		return f
	}
	end := failed.LogEnd
	f.Rule = "PostgreSQL replays the archived log until it reaches the recovery target. If the log ends earlier, the database does not open. " +
		strings.ToUpper(end[:min(1, len(end))]) + end[min(1, len(end)):] + "."
	f.Source = "src/backend/access/transam/xlogrecovery.c:PerformWalRecovery of PostgreSQL"
	f.Cure = []Cure{stuck.Manual("recover into an empty volume, either without a target or to a time before that write (recoverUntil in the scenario, recovery_target_time in PostgreSQL)")}
	return f
}

// RecoversFrom returns the archive from which the database in a pod has yet to recover, or "".
func RecoversFrom(s *Snapshot, pod *corev1.Pod) string {
	set := s.SetOf(pod)
	if set == nil || s.LastAbout(trace.KindInstance, snapshot.NameOf(pod), trace.VerbRecover, "") != nil {
		return ""
	}
	return s.Rec.Scenario.Runs.Of(set).Replication.Recovers
}
