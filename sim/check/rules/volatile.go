package rules

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// Volatile reports whether a set that may have data to keep has no storage for it that outlives a pod.
func (m *Manifests) Volatile(s *Set) bool {
	onNode := func(v corev1.Volume) bool { return v.HostPath != nil && (&subject{s, m}).uses(v.Name) }
	persists := m.Outlives(s) || slices.ContainsFunc(s.Spec.Template.Spec.Volumes, onNode)
	return s.Replicas > 0 && !persists && !m.KeepsNothing(s) && !m.Caches(s)
}

// NeedsVolume reports whether a set is known to have data that must be kept, and has no storage for it.
func (m *Manifests) NeedsVolume(s *Set) bool {
	must := func(found Spot) bool { return found.Severity != Should }
	return m.Volatile(s) && (m.Forgets(s) || slices.ContainsFunc(noDataVolume(&subject{s, m}), must))
}
