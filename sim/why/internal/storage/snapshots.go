package storage

import (
	"strings"

	snapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	csi "statefulsim/controller/addon/snapshot"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// SnapshotNotReady reports snapshots that the controller does not get ready.
func SnapshotNotReady(s *Snapshot) (found []Finding) {
	for snap := range store.All[*snapshotv1.VolumeSnapshot](s.View) {
		born := s.LastAbout("VolumeSnapshot", snapshot.NameOf(snap), trace.VerbCreate, "")
		if born == nil || !s.Impatient(born.At) {
			continue
		}
		f := Finding{State: "not ready", Since: born.At, Forever: true, From: []int{born.Seq}}
		if unready(s, snap, &f) {
			found = append(found, stuck.Complete(s, stuck.ObjectOf(snap), f))
		}
	}
	return found
}

// unready explains a snapshot by the error in its status; false says that there is none.
func unready(s *Snapshot, snap *snapshotv1.VolumeSnapshot, f *Finding) bool {
	if snap.DeletionTimestamp != nil || csi.Ready(snap) || snap.Status == nil || snap.Status.Error == nil || snap.Status.Error.Message == nil {
		return false
	}
	says, driver := *snap.Status.Error.Message, driverOf(s, snap)
	f.Details = append(f.Details, "the status of the snapshot "+snap.Name+" says: "+says)
	f.Source = "kubernetes-csi/external-snapshotter pkg/common-controller/snapshot_controller_base.go:checkAndUpdateSnapshotClass"
	switch name := snap.Spec.VolumeSnapshotClassName; {
	case name != nil && strings.Contains(says, `"`+*name+`" not found`):
		f.Rule = "A snapshot is taken by the driver of its VolumeSnapshotClass, but there is no class named " + *name + "."
		SnapshotClass(s, f, *name, driver, "", "")
	case name == nil && strings.Contains(says, "cannot find default snapshot class"):
		f.Rule = "A snapshot that names no VolumeSnapshotClass needs a default class for the driver of its volume. There is none for " + driver + "."
		SnapshotClass(s, f, "snapshots", driver, "annotate", csi.DefaultClass)
	default:
		f.Source = "kubernetes-csi/external-snapshotter pkg/common-controller/snapshot_controller.go:updateSnapshotErrorStatusWithEvent"
		f.Rule = "The snapshot " + snap.Name + " is not ready. Its controller fails on every retry."
		f.Cure = []Cure{stuck.Manual("fix the cause that the snapshot's status reports")}
		if deleted := sourceDeletion(s, snap); deleted != nil {
			f.Rule += " Its PVC was deleted at " + s.Instant(deleted.At) + ", before the snapshot could be taken."
			f.From, f.Accused = append(f.From, deleted.Seq), deleted.Seq
		}
	}
	if snap.Status.CreationTime == nil {
		for i := range f.Cure {
			f.Cure[i].Note = stuck.Clauses(f.Cure[i].Note, "the snapshot is taken only then: it has the data of that moment, not of "+s.Instant(s.Since(snap.CreationTimestamp.Time)))
		}
	}
	return true
}

// sourceDeletion returns the deletion of the PVC of a snapshot that was never taken. It returns nil if a PVC of that
// name is usable, or has been there since before the snapshot.
func sourceDeletion(s *Snapshot, snap *snapshotv1.VolumeSnapshot) *record.Event {
	name := snap.Spec.Source.PersistentVolumeClaimName
	if name == nil || snap.Status.BoundVolumeSnapshotContentName != nil {
		return nil
	}
	pvc, exists := store.Get[*corev1.PersistentVolumeClaim](s.View, snap.Namespace, *name)
	stays := exists && pvc.DeletionTimestamp == nil
	if stays && (pvc.Status.Phase == corev1.ClaimBound || !snap.CreationTimestamp.Before(&pvc.CreationTimestamp)) {
		return nil
	}
	return s.LastAbout("PersistentVolumeClaim", trace.Name(snap.Namespace, *name), trace.VerbDelete, "")
}

// driverOf is the driver of the volume that a snapshot is taken of.
func driverOf(s *Snapshot, snap *snapshotv1.VolumeSnapshot) string {
	if claim := snap.Spec.Source.PersistentVolumeClaimName; claim != nil {
		if volume := s.VolumeOf(snap.Namespace, *claim); volume != nil && volume.Spec.CSI != nil {
			return volume.Spec.CSI.Driver
		}
	}
	return pv.DriverOf(anyClass(s))
}

// SnapshotClass provides a VolumeSnapshotClass for a driver, with a mark that is a label or an annotation: one that there is gets the mark, or a new one is
// created.
func SnapshotClass(s *Snapshot, f *Finding, name, driver, verb, mark string) {
	f.Cure = nil
	for class := range store.All[*snapshotv1.VolumeSnapshotClass](s.View) {
		switch on := kubecmd.On(class); {
		case class.Driver != driver:
		case verb == "label":
			f.Cure = append(f.Cure, stuck.Typed(on.Label(cmdline.Pair{Key: mark, Value: "true"})))
		case verb == "annotate":
			f.Cure = append(f.Cure, stuck.Typed(on.Annotate(mark, "true")))
		}
	}
	if f.Cure != nil {
		return
	}
	class := &snapshotv1.VolumeSnapshotClass{TypeMeta: metav1.TypeMeta{APIVersion: snapshotv1.SchemeGroupVersion.String(), Kind: "VolumeSnapshotClass"},
		ObjectMeta: metav1.ObjectMeta{Name: name}, Driver: driver, DeletionPolicy: snapshotv1.VolumeSnapshotContentDelete}
	with := ""
	switch marks := map[string]string{mark: "true"}; verb {
	case "label":
		class.Labels, with = marks, ", with the label "+mark+": \"true\""
	case "annotate":
		class.Annotations, with = marks, ", with the annotation "+mark+": \"true\""
	}
	f.Files = map[string][]lang.Manifest{name + ".yaml": {{Object: class}}}
	f.Cure = []Cure{stuck.Applying(kubecmd.Apply(name+".yaml"), name+".yaml", "a VolumeSnapshotClass for the driver "+driver+with)}
}

// unreadySource explains a claim that is made from a snapshot that is not ready.
func unreadySource(s *Snapshot, claim *corev1.PersistentVolumeClaim, f *Finding) bool {
	snap, found := store.Get[*snapshotv1.VolumeSnapshot](s.View, claim.Namespace, claim.Spec.DataSource.Name)
	if !found || claim.Spec.DataSource.Kind != "VolumeSnapshot" || !unready(s, snap, f) {
		return false
	}
	f.Rule = "A claim is filled from its snapshot only once the snapshot is ready. " + f.Rule
	return true
}

// elsewhere returns the snapshot that a claim names, and its content, if it is ready in another namespace. A claim can use only those of its own.
func elsewhere(
	s *Snapshot, claim *corev1.PersistentVolumeClaim,
) (*snapshotv1.VolumeSnapshot, *snapshotv1.VolumeSnapshotContent) {
	source := claim.Spec.DataSource
	if source == nil || source.Kind != "VolumeSnapshot" {
		return nil, nil
	}
	if _, found := store.Get[*snapshotv1.VolumeSnapshot](s.View, claim.Namespace, source.Name); found {
		return nil, nil
	}
	for snap := range store.All[*snapshotv1.VolumeSnapshot](s.View) {
		if snap.Name != source.Name || !csi.Ready(snap) || snap.Status.BoundVolumeSnapshotContentName == nil {
			continue
		}
		if content, found := store.Get[*snapshotv1.VolumeSnapshotContent](s.View, "", *snap.Status.BoundVolumeSnapshotContentName); found && content.Status != nil && content.Status.SnapshotHandle != nil {
			return snap, content
		}
	}
	return nil, nil
}
