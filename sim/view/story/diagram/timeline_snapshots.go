package diagram

import (
	"slices"
	"time"

	snapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// snapshotBackups returns the VolumeSnapshots, except those that belong to a Velero Backup or import an older one.
func snapshotBackups(rec *record.Recording) (all []*Backup) {
	open, ends := map[string]*Backup{}, storageEnds(rec)
	for i := range rec.Events {
		e := &rec.Events[i]
		if e.Kind != "VolumeSnapshot" {
			continue
		}
		view := story.ViewAfter(rec, e)
		namespace, name := trace.SplitName(e.Name)
		object, exists := store.Get[*snapshotv1.VolumeSnapshot](view, namespace, name)
		switch b := open[e.Name]; {
		case exists && e.Verb == trace.VerbCreate:
			claim := object.Spec.Source.PersistentVolumeClaimName
			if claim == nil || object.Labels[velerov1.BackupNameLabel] != "" {
				continue
			}
			// If the run has databases, a snapshot of any other PVC saves none of their writes.
			if set := userOf(rec, view, namespace, *claim); set != "" || len(rec.Lives) == 0 {
				b = &Backup{Name: "VolumeSnapshot " + e.Name, Series: *claim, Of: set, Reaches: e.At}
				b.become(e.At, Running)
				open[e.Name], all = b, append(all, b)
			}
		case b == nil:
		case !exists:
			b.become(e.At, Failed)
			delete(open, e.Name)
		case object.Status == nil:
		case e.Verb == trace.VerbUpdate && e.Reason == trace.ReasonReady:
			b.become(e.At, Completed)
			if content := object.Status.BoundVolumeSnapshotContentName; content != nil && ends[*content] > 0 {
				b.become(ends[*content], Deleted)
			}
			delete(open, e.Name)
		case object.Status.Error != nil:
			b.Reaches = e.At // a later attempt may succeed
			b.become(e.At, Failed)
		}
	}
	return all
}

// userOf returns the StatefulSet whose database has its data on a PVC, or "".
func userOf(rec *record.Recording, view *store.View, namespace, name string) string {
	claim, exists := store.Get[*corev1.PersistentVolumeClaim](view, namespace, name)
	if !exists || claim.Spec.VolumeName == "" {
		return ""
	}
	if i := slices.IndexFunc(rec.Lives, func(l record.Life) bool { return l.Volume == claim.Spec.VolumeName }); i >= 0 {
		return rec.Lives[i].Set
	}
	return ""
}

// storageEnds returns when the data of PersistentVolumes and VolumeSnapshotContents was destroyed, by their names.
func storageEnds(rec *record.Recording) map[string]time.Duration {
	ends := map[string]time.Duration{}
	endContent := func(e *record.Event, name string) {
		content, existed := store.Get[*snapshotv1.VolumeSnapshotContent](story.ViewBefore(rec, e), "", name)
		if existed && content.Spec.DeletionPolicy != snapshotv1.VolumeSnapshotContentRetain {
			ends[name] = e.At
		}
	}
	for i := range slices.Backward(rec.Events) { // so that the earliest end counts
		switch e := &rec.Events[i]; {
		case e.Verb == trace.VerbRemove && e.Kind == "PersistentVolume":
			volume, existed := store.Get[*corev1.PersistentVolume](story.ViewBefore(rec, e), "", e.Name)
			if existed && volume.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimRetain {
				ends[e.Name] = e.At
			}
		case e.Verb == trace.VerbRemove && e.Kind == "VolumeSnapshotContent":
			endContent(e, e.Name)
		case e.Verb == trace.VerbDelete && e.Kind == "VolumeSnapshot": // it fills no PVC while it is being deleted
			namespace, name := trace.SplitName(e.Name)
			object, existed := store.Get[*snapshotv1.VolumeSnapshot](story.ViewBefore(rec, e), namespace, name)
			if existed && object.Status != nil && object.Status.BoundVolumeSnapshotContentName != nil {
				endContent(e, *object.Status.BoundVolumeSnapshotContentName)
			}
		case e.Verb == trace.VerbBegin && e.Kind == trace.KindStep:
			for _, name := range destroyedBy(rec, e) {
				ends[name] = e.At
			}
		}
	}
	return ends
}

// destroyedBy returns the volumes and snapshots that a step destroys. Their objects stay.
func destroyedBy(rec *record.Recording, begin *record.Event) (names []string) {
	for i := range rec.Scenario.Steps {
		loss, loses := rec.Scenario.Steps[i].Do.(lang.LoseStorage)
		if !loses || rec.Scenario.Steps[i].Name != begin.Name {
			continue
		}
		view := story.ViewBefore(rec, begin)
		for volume := range store.All[*corev1.PersistentVolume](view) {
			if volume.Spec.CSI != nil && volume.Spec.CSI.Driver == loss.Driver {
				names = append(names, volume.Name)
			}
		}
		for content := range store.All[*snapshotv1.VolumeSnapshotContent](view) {
			if content.Spec.Driver == loss.Driver {
				names = append(names, content.Name)
			}
		}
	}
	return names
}

// veleroBackups returns Velero's Backups, as Velero reports them.
func veleroBackups(rec *record.Recording) (all []*Backup) {
	known, outcomes := map[string]*Backup{}, map[string]BackupState{}
	for i := range rec.Events {
		e := &rec.Events[i]
		if e.Kind != "Backup" {
			continue
		}
		switch b := known[e.Name]; {
		case e.Verb == trace.VerbCreate && outcomes[e.Name] != "": // Velero has found it in the bucket again
			b.become(e.At, outcomes[e.Name])
		case e.Verb == trace.VerbCreate:
			b = &Backup{Name: "Backup " + e.Name, Reaches: e.At, Phases: []Phase{{e.At, Running}}}
			known[e.Name], all = b, append(all, b)
		case b == nil:
		case e.Verb == trace.VerbUpdate && e.Reason != "":
			outcomes[e.Name] = Failed
			if e.Reason == trace.ReasonCompleted {
				outcomes[e.Name] = Completed
			}
			b.become(e.At, outcomes[e.Name])
		case e.Verb == trace.VerbRemove:
			b.become(e.At, Deleted)
		}
	}
	return all
}
