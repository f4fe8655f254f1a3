package backups

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/stuck"
)

// segment is the size of a segment of PostgreSQL's log, also of one that archive_timeout ends early.
const segment = 16 << 20

// Unarchived reports databases that serve, and whose log the archive does not take: each segment stays on the volume until it does.
func Unarchived(s *Snapshot, earlier Earlier) (found []Finding) {
	if len(s.FaultsOf("objectStore")) == 0 {
		return nil
	}
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		primary, runs := membership.PrimaryOf(s, set), s.Rec.Scenario.Runs.Of(set)
		if primary == nil || runs.Replication.Archive == "" || earlier.Of(stuck.ObjectOf(set)) != nil || earlier.Of(stuck.ObjectOf(primary)) != nil {
			continue
		}
		failed := s.LastAbout(trace.KindInstance, snapshot.NameOf(primary), trace.VerbFail, trace.ReasonArchiveFailed)
		fault := archiveFault(s, failed)
		if fault == nil || !s.StillLasts(fault.Name) || !s.Impatient(failed.At) {
			continue
		}
		says := failed.Data.(trace.ArchiveFailed).Err
		f := Finding{State: "archives nothing", Since: failed.At, Forever: true, From: []int{failed.Seq, fault.Seq}, Accused: fault.Seq, Related: s.PodsAndServices(set),
			Rule: fmt.Sprintf("A database keeps each log segment on its volume until the segment is archived. Archiving has been failing%s: %s. Until it works again, the database cannot be recovered to any later point in time.",
				s.When(" since ", failed.At), says),
			Source: "postgresql.org/docs/current/continuous-archiving.html#BACKUP-ARCHIVING-WAL",
			Cure:   []Cure{stuck.Manual("renew the archive's credentials or repair the archive: the database then archives the segments and deletes them from its volume")}}
		if left := untilFull(s, primary, failed.At, runs); left > 0 {
			f.Forever, f.Due = false, s.At+left
			f.Until = "its volume is full, in about " + words.Length(left.Round(time.Minute)) + " if clients keep writing"
			f.Rule += " Once the volume is full, the database takes no writes."
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), f))
	}
	return found
}

// archiveFault returns the begin of the fault of the object store because of which a segment was not archived; nil if there is none.
func archiveFault(s *Snapshot, failed *record.Event) (fault *record.Event) {
	for i := range s.Events {
		e := &s.Events[i]
		if failed == nil || e.Seq > failed.Seq {
			break
		}
		if step := s.Step(e.Name); e.Kind == trace.KindStep && e.Verb == trace.VerbBegin && step != nil {
			if _, is := step.Do.(lang.ObjectStore); is {
				fault = e
			}
		}
	}
	return fault
}

// untilFull is how long the volume of a primary has room for a segment each time that archive_timeout ends one; 0 if that is not known.
func untilFull(s *Snapshot, pod *corev1.Pod, since time.Duration, runs lang.Process) time.Duration {
	for _, name := range snapshot.ClaimsOf(pod) {
		if volume := s.VolumeOf(pod.Namespace, name); volume != nil {
			segments := (volume.Spec.Capacity.Storage().Value() - runs.DataSize()) / segment
			return since + time.Duration(segments)*runs.Replication.ArchiveTimeout - s.At
		}
	}
	return 0
}
