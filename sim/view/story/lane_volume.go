package story

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/trace"
)

// attachments records which VolumeAttachments belong to which claim, as far as known.
type attachments struct {
	claims map[string]string   // by name of the attachment: the claim of its volume
	of     map[string][]string // by claim: the names of the attachments
}

// attachment handles an event about a VolumeAttachment. A deleted one still counts for its claim.
func (b *laneBuilder) attachment(name string) {
	claim := b.attachments.claims[name]
	if a, ok := store.Get[*storagev1.VolumeAttachment](b.view, "", name); ok && claim == "" && a.Spec.Source.PersistentVolumeName != nil {
		if claim = b.claimOfVolume(*a.Spec.Source.PersistentVolumeName); claim != "" {
			b.attachments.claims[name] = claim
			b.attachments.of[claim] = append(b.attachments.of[claim], name)
		}
	}
	if claim != "" {
		b.claim(claim)
	}
}

// volume handles an event about a PersistentVolume.
func (b *laneBuilder) volume(name string) {
	if claim := b.claimOfVolume(name); claim != "" {
		b.claim(claim)
	}
}

// claimOfVolume returns the claim that a PersistentVolume belongs to, or "".
func (b *laneBuilder) claimOfVolume(name string) string {
	pv, ok := store.Get[*corev1.PersistentVolume](b.view, "", name)
	if !ok || pv.Spec.ClaimRef == nil {
		return ""
	}
	return trace.Name(pv.Spec.ClaimRef.Namespace, pv.Spec.ClaimRef.Name)
}

// claim updates the lane of a claim, including where its volume is attached.
func (b *laneBuilder) claim(name string) {
	namespace, plain := trace.SplitName(name)
	claim, ok := store.Get[*corev1.PersistentVolumeClaim](b.view, namespace, plain)
	if !ok {
		b.end(b.claims, name)
		return
	}
	state, text := claimState(claim, b.attachmentsOf(claim, name))
	b.become(b.claims, name, state, text)
}

// attachmentsOf returns the existing attachments of a claim's volume, and forgets the deleted ones.
func (b *laneBuilder) attachmentsOf(claim *corev1.PersistentVolumeClaim, name string) (there []*storagev1.VolumeAttachment) {
	known := b.attachments.of[name]
	b.attachments.of[name] = slices.DeleteFunc(known, func(attachment string) bool {
		a, ok := store.Get[*storagev1.VolumeAttachment](b.view, "", attachment)
		if !ok {
			delete(b.attachments.claims, attachment)
			return true
		}
		if volume := a.Spec.Source.PersistentVolumeName; volume != nil && *volume == claim.Spec.VolumeName {
			there = append(there, a)
		}
		return false
	})
	return there
}

// claimState returns the state of a claim.
func claimState(claim *corev1.PersistentVolumeClaim, attachments []*storagev1.VolumeAttachment) (state State, text string) {
	switch phase := claim.Status.Phase; {
	case phase == corev1.ClaimLost:
		state, text = Failed, "its volume is lost"
	case phase != corev1.ClaimBound:
		state, text = Waiting, "not bound"
	default:
		state, text = attachedState(attachments)
	}
	if claim.DeletionTimestamp != nil {
		state, text = Ending, "being deleted, "+text
	}
	return state, text
}

// attachedState says where the volume of a bound claim is attached, where it is being attached, and where it is being detached.
func attachedState(attachments []*storagev1.VolumeAttachment) (state State, text string) {
	state = Apart
	var words []string
	for _, a := range attachments {
		switch {
		case a.Status.Attached:
			state = Serving
			words = append(words, "attached to "+a.Spec.NodeName+leaving(a))
		case a.DeletionTimestamp == nil:
			words = append(words, "attaching to "+a.Spec.NodeName)
		}
	}
	if words == nil {
		return state, "attached nowhere"
	}
	return state, strings.Join(words, ", ")
}

// leaving says whether an attachment is being removed.
func leaving(a *storagev1.VolumeAttachment) string {
	if a.DeletionTimestamp != nil {
		return " and being detached"
	}
	return ""
}
