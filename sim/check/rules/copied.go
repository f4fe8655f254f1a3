package rules

import (
	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/sim/check/software"
)

// copiers are the other sets whose pods copy the database of a set.
func (m *Manifests) copiers(s *appsv1.StatefulSet) (all []*appsv1.StatefulSet) {
	for _, o := range m.Objects { // the set may be the only one that is tried
		other, is := o.Object.(*appsv1.StatefulSet)
		if !is || other == s || other.Namespace != s.Namespace || identity.Replicas(other) == 0 {
			continue
		}
		from, known := m.sources[other]
		if !known {
			set := &Set{StatefulSet: other, Manifest: o, Replicas: identity.Replicas(other)}
			if set.FindServer(m.Objects); MainContainer(set) != nil {
				from = m.source(set)
			}
			if m.sources != nil {
				m.sources[other] = from
			}
		}
		if from == s {
			all = append(all, other)
		}
	}
	return all
}

// family are the sets that have the same data: that of a primary, and those that copy it.
func (m *Manifests) family(s *Set) []*appsv1.StatefulSet {
	first := s.StatefulSet
	if from := m.source(s); from != nil {
		first = from
	}
	return append([]*appsv1.StatefulSet{first}, m.copiers(first)...)
}

// Copied reports whether the set is a single Redis that the pods of other sets copy, and whether a Redis Sentinel is to watch it. Replicas of a primary that comes back empty
// delete what they have (https://redis.io/docs/latest/operate/oss_and_stack/management/replication/#safety-of-replication-when-master-has-persistence-turned-off).
func (m *Manifests) Copied(s *Set) (is, watched bool) {
	if program := ProgramOf(MainContainer(s)); program == nil || program.Name != software.Redis || s.Replicas != 1 || s.Said || len(m.copiers(s.StatefulSet)) == 0 {
		return false, false
	}
	return true, len(m.sentinels(s)) > 0
}
