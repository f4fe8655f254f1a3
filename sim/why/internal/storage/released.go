package storage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why/internal/stuck"
)

// RetainedVolumes lists the volumes whose claims were deleted, and that are kept. Those of a claim of the same name come first.
func RetainedVolumes(s *Snapshot, claim *corev1.PersistentVolumeClaim) (own, others []*corev1.PersistentVolume) {
	for volume := range store.All[*corev1.PersistentVolume](s.View) {
		ref := volume.Spec.ClaimRef
		switch {
		case volume.Status.Phase != corev1.VolumeReleased || ref == nil || volume.DeletionTimestamp != nil || volume.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimRetain:
		case ref.Namespace == claim.Namespace && ref.Name == claim.Name && ref.UID != claim.UID:
			own = append(own, volume)
		case volume.Spec.StorageClassName == pv.ClassOf(claim):
			others = append(others, volume)
		}
	}
	return own, others
}

// keptVolumes completes a finding about a claim that has no volume, if there are volumes whose claims were deleted: a new one would be empty.
func keptVolumes(s *Snapshot, claim *corev1.PersistentVolumeClaim, f *Finding) {
	own, others := RetainedVolumes(s, claim)
	if len(own)+len(others) == 0 {
		return
	}
	if deleted := s.Predecessor(claim.Namespace, claim.Name); deleted != nil {
		f.Accused = deleted.Seq
	}
	const most = 8
	var words []string
	for i, volume := range slices.Concat(own, others) {
		if i == most {
			words = append(words, "and others")
			break
		}
		words = append(words, fmt.Sprintf("%s (of %s/%s)", volume.Name, volume.Spec.ClaimRef.Namespace, volume.Spec.ClaimRef.Name))
	}
	f.Rule += " A volume whose claim was deleted is Released. It keeps its data but cannot be bound again while its claimRef names that claim: " + strings.Join(words, ", ") + "."
	f.Source = "pkg/controller/volume/persistentvolume/pv_controller.go:syncUnboundClaim, syncVolume"
	var cure []Cure
	for _, volume := range own {
		cure = append(cure, stuck.Typed(released(volume), "binds "+claim.Name+" to its former volume, with its data"))
	}
	if len(own) == 0 {
		command := kubecmd.On(others[0]).Edit(`{"op":"remove","path":"/spec/claimRef"}`)
		cure = append(cure, stuck.Naming(command, "if one of these has the claim's data, clear its claimRef: "+s.Command(command)))
	}
	f.Cure = append(cure, f.Cure...)
}

// ReleasedData describes the claims that began empty beside a Released volume with their data, of those that were asked about.
func ReleasedData(s *Snapshot, asked func(object string) bool) (lines []string) {
	for claim := range store.All[*corev1.PersistentVolumeClaim](s.View) {
		if !asked(stuck.ObjectOf(claim)) && !slices.ContainsFunc(s.Users(claim), func(pod *corev1.Pod) bool { return asked(stuck.ObjectOf(pod)) }) {
			continue
		}
		if own, _ := RetainedVolumes(s, claim); len(own) > 0 && claim.Status.Phase == corev1.ClaimBound {
			newest := slices.MaxFunc(own, func(a, b *corev1.PersistentVolume) int {
				return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), strings.Compare(a.Name, b.Name))
			})
			line := fmt.Sprintf("%s started %s at %s: the data of the previous claim of that name is on the volume %s, which is Released", snapshot.NameOf(claim),
				s.BeganWith(claim), s.Instant(s.Since(claim.CreationTimestamp.Time)), newest.Name)
			if deleted := s.Predecessor(claim.Namespace, claim.Name); deleted != nil {
				if step := s.BegunBy(deleted.Seq); step != nil {
					line += " because of " + snapshot.TheStep(step.Name) + " at " + s.Instant(step.At)
				}
			}
			lines = append(lines, line)
		}
	}
	return lines
}
