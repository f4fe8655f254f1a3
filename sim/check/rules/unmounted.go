package rules

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/check/software"
)

// unmounted finds a claim template that no container of a database mounts, while nothing else holds the data: each pod gets a disk, and writes into its container
// (k8s.io/api/apps/v1 StatefulSetSpec.VolumeClaimTemplates: "Every claim in this list must have at least one matching (by name) volumeMount in one container in the template").
func (s *subject) unmounted() []Spot {
	at := slices.IndexFunc(s.Spec.VolumeClaimTemplates, func(t corev1.PersistentVolumeClaim) bool { return !s.uses(t.Name) })
	if at < 0 || !s.keeps() || s.Manifests.Caches(s.Set) || s.dataMount() != nil || s.likelyData() != nil {
		return nil
	}
	home := s.Manifests.home(s.Set)
	if s.claims() && (home == "" || slices.ContainsFunc(MainContainer(s.Set).VolumeMounts, func(m corev1.VolumeMount) bool { return software.Around(m.MountPath, home) })) {
		return nil // another volume may have them
	}
	name := s.Spec.VolumeClaimTemplates[at].Name
	return []Spot{{Path: s.container(), Into: s.container(), YAML: s.laid(name), Empties: true,
		What: fmt.Sprintf("no container mounts the volume %s, so the data of %s are in the container", name, MainContainer(s.Set).Name),
		Why:  "A restart wipes the container's filesystem."}}
}
