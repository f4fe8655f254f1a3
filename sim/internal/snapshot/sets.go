package snapshot

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
)

// Wanted reports whether a pod's ordinal is in the range of its set.
func Wanted(set *appsv1.StatefulSet, pod *corev1.Pod) bool {
	return identity.Wants(set, identity.Ordinal(pod))
}

// LowestUnready returns the first pod in a set's range that blocks others, or nil.
func (s *Snapshot) LowestUnready(set *appsv1.StatefulSet) *corev1.Pod {
	for _, pod := range s.PodsOf(set) {
		if Wanted(set, pod) && !Settled(pod) {
			return pod
		}
	}
	return nil
}

// Absent returns the names of missing pods in a set's range.
func (s *Snapshot) Absent(set *appsv1.StatefulSet) (names []string) {
	for i := range identity.Replicas(set) {
		name := identity.PodName(set, identity.Start(set)+i)
		if _, there := store.Get[*corev1.Pod](s.View, set.Namespace, name); !there {
			names = append(names, name)
		}
	}
	return names
}

// Outdated returns the pods in a set's range that do not have its update revision.
func (s *Snapshot) Outdated(set *appsv1.StatefulSet) (pods []*corev1.Pod) {
	for _, pod := range s.PodsOf(set) {
		if Wanted(set, pod) && Revision(pod) != set.Status.UpdateRevision {
			pods = append(pods, pod)
		}
	}
	return pods
}

// Rolls reports whether a rolling update of a set is incomplete.
func (s *Snapshot) Rolls(set *appsv1.StatefulSet) bool {
	return set.Spec.UpdateStrategy.Type == appsv1.RollingUpdateStatefulSetStrategyType && len(s.Outdated(set)) > 0
}
