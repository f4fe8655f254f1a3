package rules

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/software"
)

// Pinned is the pod of a set to which alone a Service leads, by its name, although the members elect which of them takes the writes; "" if it is none such. Members of most
// databases pass on what they are asked.
func (m *Manifests) Pinned(s *Set, service *corev1.Service) string {
	pod := service.Spec.Selector[appsv1.StatefulSetPodNameLabel]
	elects := s.Votes() && s.Leads() || KindOf(s.Runs) == software.Watched.Runs
	if s.Replicas < 2 || !elects || s.number(pod) < 0 || !Selects(service, s, "") || !s.Said && !m.refusesAtReplicas(s) {
		return ""
	}
	return pod
}

// PassesOn reports whether each member of a set takes writes, whoever leads.
func (m *Manifests) PassesOn(s *Set) bool {
	return s.Peers() && !s.Leads() || !s.Said && s.Votes() && !m.refusesAtReplicas(s)
}

func (m *Manifests) refusesAtReplicas(s *Set) bool {
	program, kind := m.Recognised(s)
	return program == nil || settingOf(m, s, fact.OnlyPrimaryWrites) || onePrimary(kind)
}

// Prefers reports whether the manifests may say which member is to lead.
func (m *Manifests) Prefers(s *Set) bool { return settingOf(m, s, fact.PrefersLeader) }
