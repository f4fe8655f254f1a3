package rules

import (
	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/scenarios/software/profile/fact"
)

// copiers are the other sets whose pods copy the database of a set.
func (m *Manifests) copiers(s *appsv1.StatefulSet) (all []*appsv1.StatefulSet) {
	for _, o := range m.Objects { // the set may be the only one that is tried
		other, is := o.Object.(*appsv1.StatefulSet)
		if is && other != s && other.Namespace == s.Namespace && identity.Replicas(other) > 0 && m.source(m.setOf(other)) == s {
			all = append(all, other)
		}
	}
	return all
}

// setOf returns a StatefulSet of the manifests as a set, whether or not it is among those that are tried.
func (m *Manifests) setOf(object *appsv1.StatefulSet) *Set {
	s := &Set{StatefulSet: object, Replicas: identity.Replicas(object)}
	m.FindServer(s)
	return s
}

// family are the sets that have the same data: that of a primary, and those that copy it.
func (m *Manifests) family(s *Set) []*appsv1.StatefulSet {
	first := s.StatefulSet
	if from := m.source(s); from != nil {
		first = from
	}
	return append([]*appsv1.StatefulSet{first}, m.copiers(first)...)
}

// Copied reports whether the set is a single primary whose replicas in other sets delete their data if it comes back empty, and whether a
// monitor is to watch it.
func (m *Manifests) Copied(s *Set) (is, watched bool) {
	if s.Replicas != 1 || s.Said || !settingOf(m, s, fact.EmptiesReplicas) || len(m.copiers(s.StatefulSet)) == 0 {
		return false, false
	}
	return true, m.monitors(s) != nil
}
