package storage

import (
	"fmt"
	"slices"
	"strings"

	groupv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumegroupsnapshot/v1"
	snapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/addon/kro"
	csi "statefulsim/controller/addon/snapshot"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// KeptObjects reports objects other than pods that were deleted and stay because of a finalizer.
func KeptObjects(s *Snapshot, earlier Earlier) (found []Finding) {
	for _, kind := range s.View.Watchable() {
		for obj := range s.View.Objects(kind) {
			deleted, left := obj.GetDeletionTimestamp(), slices.DeleteFunc(slices.Clone(obj.GetFinalizers()), removedInTime)
			if kind == store.Pod || deleted == nil || len(left) == 0 || !s.Impatient(s.Since(deleted.Time)) || earlier.Of(stuck.ObjectOf(obj)) != nil {
				continue
			}
			if stuck.Explains(found, stuck.ObjectOf(obj)) { // two API groups may have a kind of this name
				continue
			}
			if slices.Contains(left, kro.Finalizer) { // see pods.Instances
				continue
			}
			covers := func(f Finding) bool { return f.About(stuck.ObjectOf(obj)) }
			if kind == store.VolumeAttachment && (earlier.Any(covers) || slices.ContainsFunc(found, covers)) {
				continue
			}
			if volume, is := obj.(*corev1.PersistentVolume); is && volume.Status.Phase == corev1.VolumeBound { // its finalizers go with its claim
				continue
			}
			f := Finding{State: "Terminating", Since: s.Since(deleted.Time), Forever: true, Goal: stuck.GoneGoal{},
				Rule:   fmt.Sprintf("A deleted object stays until all its finalizers are removed. This one still has %s.", strings.Join(left, ", ")),
				Source: FinalizerSource,
			}
			if e := s.LastAbout(kind.String(), snapshot.NameOf(obj), trace.VerbDelete, ""); e != nil {
				f.Since, f.From = e.At, []int{e.Seq}
			}
			if keeper(s, obj, &f); len(f.Cure) == 0 {
				f.Cure = []Cure{RemoveFinalizers(obj)}
			}
			found = append(found, stuck.Complete(s, stuck.ObjectOf(obj), f))
		}
	}
	return found
}

// FinalizerSource is where upstream keeps a deleted object for its finalizers.
const FinalizerSource = "k8s.io/apiserver pkg/registry/generic/registry/store.go:ShouldDeleteDuringUpdate; kubernetes.io/docs/concepts/overview/working-with-objects/finalizers"

// removedInTime reports whether Kubernetes itself removes a finalizer. Other rules explain what it waits for.
func removedInTime(finalizer string) bool {
	return strings.HasPrefix(finalizer, "kubernetes.io/") || finalizer == store.CleanupFinalizer || finalizer == metav1.FinalizerDeleteDependents || finalizer == metav1.FinalizerOrphanDependents
}

// RemoveFinalizers is the command that removes an object's finalizers.
func RemoveFinalizers(obj store.Object) Cure {
	return stuck.Typed(stuck.WithoutFinalizers(obj), "skips the cleanup that the finalizer's controller would do")
}

// keeper adds what the owner of a known finalizer waits for, and what lets the object go.
func keeper(s *Snapshot, obj store.Object, f *Finding) {
	switch obj := obj.(type) {
	case *storagev1.VolumeAttachment: // without its finalizer the disk would stay attached, and Kubernetes would no longer know it
		notDetached(s, obj, f)
	case *corev1.PersistentVolumeClaim:
		wantedCopies(s, obj, f)
	case *snapshotv1.VolumeSnapshot:
		if status := obj.Status; status != nil && status.VolumeGroupSnapshotName != nil {
			if group, found := store.Get[*groupv1.VolumeGroupSnapshot](s.View, obj.Namespace, *status.VolumeGroupSnapshotName); found {
				f.Rule += " A snapshot that belongs to a group is deleted only with its group, here " + group.Name + "."
				f.Cure = []Cure{deleteGroup(s, group)}
				return
			}
		}
		for claim := range store.In[*corev1.PersistentVolumeClaim](s.View, obj.Namespace) {
			if from := claim.Spec.DataSource; from != nil && from.Kind == "VolumeSnapshot" && from.Name == obj.Name && claim.Status.Phase == corev1.ClaimPending {
				f.Rule += " A snapshot stays while a claim is waiting to be restored from it, here " + claim.Name + "."
				f.Cure = []Cure{stuck.FixFirst(stuck.ObjectOf(claim), ", or delete it")}
			}
		}
	case *snapshotv1.VolumeSnapshotContent:
		ref := obj.Spec.VolumeSnapshotRef
		if of, found := store.Get[*snapshotv1.VolumeSnapshot](s.View, ref.Namespace, ref.Name); found && of.DeletionTimestamp == nil {
			f.Rule += " The content of a snapshot is deleted only with its VolumeSnapshot, here " + of.Name + "."
			f.Cure = []Cure{deleteRetaining(of, obj, obj.Spec.DeletionPolicy)}
		}
	}
}

func deleteGroup(s *Snapshot, group *groupv1.VolumeGroupSnapshot) Cure {
	const note = "deletes all VolumeSnapshots of the group"
	for content := range store.All[*groupv1.VolumeGroupSnapshotContent](s.View) {
		if content.Spec.VolumeGroupSnapshotRef.UID == group.UID {
			return deleteRetaining(group, content, content.Spec.DeletionPolicy, note)
		}
	}
	return stuck.Typed(kubecmd.On(group).Delete(), note)
}

// deleteRetaining deletes a VolumeSnapshot or a group, and keeps its data in the storage system
// (kubernetes.io/docs/concepts/storage/volume-snapshots/#delete).
func deleteRetaining(obj, content store.Object, policy snapshotv1.DeletionPolicy, notes ...string) Cure {
	line := kubecmd.On(obj).Delete()
	if policy != snapshotv1.VolumeSnapshotContentRetain {
		line = kubecmd.On(content).Merge(`{"spec":{"deletionPolicy":"Retain"}}`).Then(line)
		notes = append(notes, "Retain keeps the data in the storage system: delete it there when you no longer need it")
	}
	return stuck.Typed(line, notes...)
}

// wantedCopies explains a claim that stays because a snapshot of it is not ready. A snapshot without a class has no finalizer: if it is deleted, the
// controller does not look at the claim again (external-snapshotter pkg/common-controller/snapshot_controller.go:checkandRemovePVCFinalizer).
func wantedCopies(s *Snapshot, claim *corev1.PersistentVolumeClaim, f *Finding) {
	if !slices.Contains(claim.Finalizers, csi.ClaimFinalizer) {
		return
	}
	for snap := range store.In[*snapshotv1.VolumeSnapshot](s.View, claim.Namespace) {
		if of := snap.Spec.Source.PersistentVolumeClaimName; of == nil || *of != claim.Name || csi.Ready(snap) {
			continue
		}
		f.Rule += " A claim stays while a snapshot of it is not ready, here " + snap.Name + "."
		var g Finding
		if unready(s, snap, &g) {
			f.Details, f.Cure, f.Files = append(f.Details, g.Details...), append(f.Cure, g.Cure...), g.Files
		}
		if e := s.LastAbout("VolumeSnapshot", snapshot.NameOf(snap), trace.VerbCreate, ""); e != nil {
			f.From, f.Accused = append(f.From, e.Seq), e.Seq
		}
		f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(snap).Delete()))
	}
	f.Cure = append(f.Cure, RemoveFinalizers(claim))
}

// FullNamespaces reports namespaces that were deleted and stay because of what is in them.
func FullNamespaces(s *Snapshot, earlier Earlier) (found []Finding) {
	for namespace := range store.All[*corev1.Namespace](s.View) {
		deleted := s.LastAbout("Namespace", namespace.Name, trace.VerbDelete, "")
		if namespace.DeletionTimestamp == nil || deleted == nil || !s.Impatient(deleted.At) ||
			earlier.Of(stuck.ObjectOf(namespace)) != nil {
			continue
		}
		f := Finding{State: "Terminating", Since: deleted.At, Forever: true, Goal: stuck.GoneGoal{},
			From: []int{deleted.Seq},
			Rule: "A deleted namespace stays until everything in it is gone.", Source: "pkg/controller/namespace/deletion/namespaced_resources_deleter.go:Delete"}
		for _, c := range namespace.Status.Conditions {
			if c.Status == corev1.ConditionTrue {
				f.Details = append(f.Details, c.Message)
			}
		}
		for kept := range earlier.All() {
			if kept.State == "Terminating" && strings.Contains(kept.Object, " "+namespace.Name+"/") {
				f.Cure = append(f.Cure, stuck.FixFirst(kept.Object, ""))
			}
		}
		if len(f.Cure) > 0 {
			found = append(found, stuck.Complete(s, stuck.ObjectOf(namespace), f))
		}
	}
	return found
}
