package backups

import (
	"statefulsim/controller/addon/velero"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/storage"
)

// snapshotDeleted returns the deletion of the snapshot that a line of Velero's log misses, or nil.
func snapshotDeleted(s *Snapshot, line *record.Event) *record.Event {
	said := storage.LogLine(line)
	if said.Topic != velero.SnapshotGone {
		return nil
	}
	return s.LastAbout("VolumeSnapshot", trace.Name(said.Snapshot.Namespace, said.Snapshot.Name), trace.VerbDelete, "")
}

// explained returns a line of Velero's log, with the actor that deleted the missing snapshot.
func explained(s *Snapshot, line *record.Event) string {
	deleted := snapshotDeleted(s, line)
	if deleted == nil {
		return line.Detail
	}
	by := deleted.Actor
	if step := s.Event(deleted.Cause); step != nil && step.Kind == trace.KindStep {
		by = snapshot.TheStep(step.Name)
	}
	return line.Detail + " (" + by + " deleted it at " + s.Instant(deleted.At) + ")"
}
