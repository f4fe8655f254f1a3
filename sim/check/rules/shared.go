package rules

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/scenarios"
)

// bound finds a claim that all pods of the set name, and that one node at a time can have, as its place in the set (https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes).
// It is sure if the manifests have the claim: one that they do not have may be for several nodes.
func (s *subject) bound() (at, name string, sure bool) {
	for i, v := range s.Spec.Template.Spec.Volumes {
		if v.PersistentVolumeClaim == nil {
			continue
		}
		claim := s.Manifests.claim(s.Namespace, v.PersistentVolumeClaim.ClaimName)
		if claim == nil || !slices.ContainsFunc(claim.Spec.AccessModes, func(mode corev1.PersistentVolumeAccessMode) bool {
			return mode == corev1.ReadWriteMany || mode == corev1.ReadOnlyMany
		}) {
			if claim != nil && s.onNode(claim) { // nothing attaches a hostPath, and each node has its own
				continue
			}
			return fmt.Sprintf("%s.volumes[%d].persistentVolumeClaim", PodSpec, i), v.PersistentVolumeClaim.ClaimName, claim != nil
		}
	}
	return "", "", false
}

// claim is one of the manifests; nil if they do not have it.
func (m *Manifests) claim(namespace, name string) *corev1.PersistentVolumeClaim {
	at := slices.IndexFunc(m.Objects, func(o scenarios.Manifest) bool {
		claim, is := o.Object.(*corev1.PersistentVolumeClaim)
		return is && claim.Namespace == namespace && claim.Name == name
	})
	if at < 0 {
		return nil
	}
	return m.Objects[at].Object.(*corev1.PersistentVolumeClaim)
}

// together finds pods that cannot be on different nodes, because of a claim. A database that keeps its data there needs others, which is another piece of advice.
func (s *subject) together(at, claim string) []Spot {
	if oneClaim(s) != nil {
		return nil
	}
	return []Spot{{Path: at, What: fmt.Sprintf("the %d pods share the claim %s, which only one node can mount at a time (ReadWriteOnce)", identity.Replicas(s.StatefulSet), claim),
		Why: "They all have to run on that node and go down with it."}}
}
