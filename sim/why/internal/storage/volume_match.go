package storage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/controller/words"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// asksFor describes what a volume must have to match a claim, besides its class.
func asksFor(claim *corev1.PersistentVolumeClaim) string {
	all := []string{"at least " + claim.Spec.Resources.Requests.Storage().String()}
	for _, mode := range claim.Spec.AccessModes {
		all = append(all, "the access mode "+string(mode))
	}
	if mode := claim.Spec.VolumeMode; mode != nil && *mode == corev1.PersistentVolumeBlock {
		all = append(all, "volumeMode: Block")
	}
	if claim.Spec.Selector != nil {
		all = append(all, "labels that match "+metav1.FormatLabelSelector(claim.Spec.Selector))
	}
	return words.And(all)
}

// byVolume says of each volume why a claim cannot have it. Free volumes come first, and of these the nearest to a match.
func byVolume(s *Snapshot, claim *corev1.PersistentVolumeClaim) (lines []string) {
	const most = 6
	volumes := slices.Collect(store.All[*corev1.PersistentVolume](s.View))
	distance := func(volume *corev1.PersistentVolume) int {
		if pv.Unused(volume) {
			return len(mismatches(volume, claim))
		}
		return 1 << 8
	}
	slices.SortStableFunc(volumes, func(a, b *corev1.PersistentVolume) int { return cmp.Compare(distance(a), distance(b)) })
	for _, volume := range volumes[:min(len(volumes), most)] {
		if why := mismatches(volume, claim); len(why) > 0 {
			lines = append(lines, "the volume "+volume.Name+" "+strings.Join(why, "; it "))
		} else if at := volume.Spec.NodeAffinity; at != nil && at.Required != nil {
			lines = append(lines, "the volume "+volume.Name+" matches, but belongs to "+stuck.Topology(at.Required))
		}
	}
	if len(volumes) > most {
		lines = append(lines, "and "+words.Count(len(volumes)-most, "other volume"))
	}
	return lines
}

// mismatches are the reasons for which a claim cannot have a volume (component-helpers/storage/volume/pv_helpers.go:FindMatchingVolume).
func mismatches(volume *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim) (why []string) {
	reserved := pv.BoundTo(volume, claim) // then neither its class nor its labels count
	if of := volume.Spec.ClaimRef; of != nil && !reserved {
		is := map[corev1.PersistentVolumePhase]string{corev1.VolumeBound: "is bound to", corev1.VolumeAvailable: "is reserved for"}[volume.Status.Phase]
		return []string{cmp.Or(is, "is "+string(volume.Status.Phase)+" but still names") + " the claim " + trace.Name(of.Namespace, of.Name)}
	}
	if volume.DeletionTimestamp != nil {
		why = append(why, "is being deleted")
	}
	if size, asked := volume.Spec.Capacity.Storage(), claim.Spec.Resources.Requests.Storage(); size.Cmp(*asked) < 0 {
		why = append(why, fmt.Sprintf("has %s but the claim requests %s", size, asked))
	}
	if class := pv.ClassOfVolume(volume); !reserved && class != pv.ClassOf(claim) {
		why = append(why, fmt.Sprintf("has class %q but the claim has %q", class, pv.ClassOf(claim)))
	}
	for _, mode := range claim.Spec.AccessModes {
		if !slices.Contains(volume.Spec.AccessModes, mode) {
			why = append(why, "lacks the access mode "+string(mode))
		}
	}
	if pv.ModesDiffer(claim, volume) {
		why = append(why, "has a different volumeMode")
	}
	if selector, err := metav1.LabelSelectorAsSelector(claim.Spec.Selector); claim.Spec.Selector != nil && !reserved && err == nil && !selector.Matches(labels.Set(volume.Labels)) {
		why = append(why, "does not match the claim's selector "+selector.String())
	}
	return why
}
