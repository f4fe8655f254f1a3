package backups

import (
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
	"statefulsim/volume"
)

// FullOfLog explains a database that has filled its volume with segments of its log that cannot be archived. pod is its primary, or nil.
func FullOfLog(s *Snapshot, pod *corev1.Pod, f *Finding) bool {
	if pod == nil {
		return false
	}
	name := snapshot.NameOf(pod)
	full, failed := s.LastAbout(trace.KindInstance, name, trace.VerbClose, trace.ReasonDiskFailed), s.LastAbout(trace.KindInstance, name, trace.VerbFail, trace.ReasonArchiveFailed)
	if full == nil || failed == nil {
		return false
	}
	if serves := s.LastAbout(trace.KindInstance, name, trace.VerbServe, ""); serves != nil && serves.Seq > full.Seq {
		return false
	}
	claim := strings.Join(snapshot.ClaimsOf(pod), ", ")
	says := failed.Data.(trace.ArchiveFailed).Err
	fault := archiveFault(s, failed)
	lasts := fault == nil || s.StillLasts(fault.Name)
	f.Rule = "A database keeps each log segment on its volume until the segment is archived. " + map[bool]string{
		true:  fmt.Sprintf("Archiving has been failing%s: %s. The pending segments have filled the volume of claim %s", s.When(" since ", failed.At), says, claim),
		false: fmt.Sprintf("Archiving began to fail%s: %s. That failure is over, but the pending segments have filled the volume of claim %s", s.When(" at ", failed.At), says, claim),
	}[lasts]
	if condition.PodReady(pod) {
		f.Rule += ", so " + pod.Name + " takes no writes."
	} else {
		f.Rule += ". PostgreSQL does not start without room for its log, so it cannot archive either. It needs a larger volume first."
	}
	f.Source = "postgresql.org/docs/current/continuous-archiving.html#BACKUP-ARCHIVING-WAL"
	f.From = append(append(f.From, failed.Seq, full.Seq), s.FaultEvents("objectStore")...)
	if fault != nil {
		f.Accused = fault.Seq
	}
	if !lasts {
		f.Cure = append(f.Cure, storage.DoubleClaims(s, pod,
			"the database then archives the segments and deletes them")...)
		return true
	}
	mend := map[bool]string{
		true:  "free up space in the archive's bucket",
		false: "renew the archive's credentials or repair the archive",
	}[errors.Is(says, volume.ErrQuota)]
	if !condition.PodReady(pod) { // the repair alone does not start it
		if f.Cure = append(f.Cure, storage.DoubleClaims(s, pod, "lets the database start; also "+mend+", or the volume fills up again")...); len(f.Cure) == 0 {
			f.Cure = []Cure{stuck.Manual("move the data to a larger volume, since its class does not allow expansion, and " + mend)}
		}
		f.Cure = append(f.Cure, stuck.Repair(mend+": that helps only together with a larger volume"))
		return true
	}
	f.Cure = append(f.Cure, stuck.Repair(mend+": the database then archives the segments and deletes them from its volume"))
	f.Cure = append(f.Cure, storage.DoubleClaims(s, pod,
		"buys time until the larger volume fills up too: archiving still has to be fixed")...)
	return true
}
