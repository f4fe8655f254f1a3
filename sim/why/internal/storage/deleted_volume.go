package storage

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// MarkedVolumes reports volumes that somebody has deleted while their claims use them. The pods go on, until one of them has to start on another node.
func MarkedVolumes(s *Snapshot) (found []Finding) {
	for volume := range store.All[*corev1.PersistentVolume](s.View) {
		claim := keeping(s, volume)
		if claim == nil || !s.Impatient(s.Since(volume.DeletionTimestamp.Time)) {
			continue
		}
		f := Finding{State: "Terminating", Since: s.Since(volume.DeletionTimestamp.Time), Forever: true,
			Goal: stuck.GoneGoal{}, Related: []string{stuck.ObjectOf(claim)}}
		f.Rule = fmt.Sprintf("The volume of claim %s stays only as long as that claim does.", claim.Name)
		marked(s, volume, claim, &f)
		found = append(found, stuck.Complete(s, stuck.ObjectOf(volume), f))
	}
	return found
}

// keeping is the claim that keeps a deleted volume from going: one that is to stay itself (pkg/controller/volume/pvprotection/pv_protection_controller.go:isBeingUsed).
// It is nil if there is none.
func keeping(s *Snapshot, volume *corev1.PersistentVolume) *corev1.PersistentVolumeClaim {
	ref := volume.Spec.ClaimRef
	if volume.DeletionTimestamp == nil || ref == nil {
		return nil
	}
	claim, there := store.Get[*corev1.PersistentVolumeClaim](s.View, ref.Namespace, ref.Name)
	if !there || claim.DeletionTimestamp != nil || claim.Spec.VolumeName != volume.Name {
		return nil
	}
	return claim
}

// marked says what a deleted volume comes to, and how its claim gets it back: a deletion cannot be undone, but what the volume stands for outlives the object.
func marked(s *Snapshot, volume *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim, f *Finding) {
	f.Rule += " A deletion cannot be undone. A volume that is marked for deletion cannot be attached to another node."
	f.Source = "github.com/kubernetes-csi/external-attacher pkg/controller/csi_handler.go:csiAttach"
	if e := s.LastAbout(store.PersistentVolume.String(), volume.Name, trace.VerbDelete, ""); e != nil {
		f.From, f.Accused = append(f.From, e.Seq), e.Seq
		f.Details = append(f.Details, "it was deleted at "+s.Instant(e.At))
	}
	f.Cure = nil
	users := s.Users(claim)
	if len(users) == 1 {
		f.Cure, f.Files = rescueCure(s, claim, users[0])
	}
	if len(f.Cure) == 0 {
		f.Cure = []Cure{stuck.Manual("save the volume's YAML now; stop whatever uses it, let the claim and the volume be deleted, then recreate both", "without uid and resourceVersion in the claimRef; first set its reclaim policy to Retain")}
	}
}
