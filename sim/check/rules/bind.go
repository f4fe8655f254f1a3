package rules

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/volumebinding/pv"
	"statefulsim/scenarios"
)

// bind finds the PersistentVolumes of the manifests that some claims get.
func (m *Manifests) bind(claims []*corev1.PersistentVolumeClaim) (all []scenarios.Manifest) {
	for _, p := range m.pairs(m.ByHand.Volumes != nil) {
		if p.volume.Object != nil && slices.ContainsFunc(claims, func(is *corev1.PersistentVolumeClaim) bool {
			return is.Name == p.claim.Name && is.Namespace == p.claim.Namespace
		}) {
			all = append(all, p.volume)
		}
	}
	return all
}

// pair is a claim, and the volume of the manifests that it gets, if it gets one.
type pair struct {
	claim  *corev1.PersistentVolumeClaim
	volume scenarios.Manifest
}

// pairs lets each claim take the best volume that is left, as the binder has it: those of the manifests first, and then those that the sets create
// (component-helpers/storage/volume/pv_helpers.go:FindMatchingVolume). Claims that say nothing of their class take some only by hand: otherwise the default class makes new ones.
func (m *Manifests) pairs(byHand bool) (all []pair) {
	var free []*corev1.PersistentVolume
	in := map[string]scenarios.Manifest{}
	for _, o := range m.Objects {
		if volume, is := o.Object.(*corev1.PersistentVolume); is {
			volume = volume.DeepCopy()
			volume.Status.Phase = corev1.VolumeAvailable
			free, in[volume.Name] = append(free, volume), o
		}
	}
	if free == nil {
		return nil
	}
	for _, claim := range m.everyClaim() {
		if unclassed(claim) && !byHand {
			continue
		}
		choice := free
		if name := claim.Spec.VolumeName; name != "" {
			choice = slices.DeleteFunc(slices.Clone(free), func(v *corev1.PersistentVolume) bool { return v.Name != name })
		}
		is := pair{claim: claim}
		if got := (pv.Choice{Claim: claim}).Best(choice); got != nil {
			free = slices.DeleteFunc(free, func(v *corev1.PersistentVolume) bool { return v == got })
			is.volume = in[got.Name]
		}
		all = append(all, is)
	}
	return all
}

// everyClaim are those of the manifests, and then those that their sets create.
func (m *Manifests) everyClaim() (all []*corev1.PersistentVolumeClaim) {
	for _, o := range m.Objects {
		if claim, is := o.Object.(*corev1.PersistentVolumeClaim); is {
			all = append(all, claim)
		}
	}
	for _, o := range m.Objects {
		set, is := o.Object.(*appsv1.StatefulSet)
		if !is {
			continue
		}
		for _, claim := range (&subject{&Set{StatefulSet: set}, m}).ownClaims() {
			if m.claim(claim.Namespace, claim.Name) == nil {
				all = append(all, claim)
			}
		}
	}
	return all
}
