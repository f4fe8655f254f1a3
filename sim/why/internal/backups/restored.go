package backups

import (
	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// RestoreAwaitsPod reports a restore that waits for a pod which it has created, and which somebody has deleted. Only into that very pod are its files restored.
func RestoreAwaitsPod(s *Snapshot) (found []Finding) {
	for restore := range store.All[*velerov1.Restore](s.View) {
		if restore.Status.Phase != velerov1.RestorePhaseInProgress || restore.Status.StartTimestamp == nil {
			continue
		}
		began := s.Since(restore.Status.StartTimestamp.Time)
		for i := range s.Events {
			made := &s.Events[i]
			if made.At < began || made.Kind != "Pod" || made.Verb != trace.VerbCreate || made.Actor != velerosActor {
				continue
			}
			gone := s.LastAbout("Pod", made.Name, trace.VerbDelete, "")
			if gone == nil || gone.Seq < made.Seq || !s.Impatient(gone.At) {
				continue
			}
			f := Finding{
				State: string(restore.Status.Phase), Since: gone.At, From: []int{made.Seq, gone.Seq},
				Rule: "Velero copies files into a volume through the pod that the restore has created. " + made.Name + " was deleted first, so the restore waits for a pod that is gone. " +
					"No other restore starts in the meantime.",
				Source:  "velero pkg/podvolume/restorer.go:RestorePodVolumes; pkg/controller/pod_volume_restore_controller.go:shouldProcess",
				Details: []string{"at " + s.Instant(gone.At) + ", " + gone.Actor + " deleted the pod"},
				Until:   "Velero gives up, by default 4 h after the restore began (--fs-backup-timeout)",
				Cure:    []Cure{stuck.Manual("restart Velero's server, which ends the restore; then delete the StatefulSet and its claims and restore them all")},
			}
			found = append(found, stuck.Complete(s, stuck.ObjectOf(restore), f))
			break
		}
	}
	return found
}
