package rules

import (
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/scenarios/lang"
)

// Roles of the pods of a simulated database, and the label by which it tells who has which.
const (
	roleLabel = "role"
	Primary   = "primary"
	Replica   = "replica"
)

// KindOf is the kind of a process in the words of --runs.
func KindOf(runs string) string {
	kind, _, _ := strings.Cut(runs, ",")
	return kind
}

// ProcessOf returns the kind and the preset that the words of --runs name, with their defaults.
func ProcessOf(runs string) lang.Process {
	if _, preset, has := strings.Cut(runs, ",preset="); has {
		runs = preset
	}
	return lang.DefaultProcess(KindOf(runs))
}

// Stores reports whether the set's pods are simulated as members of a database.
func (s *Set) Stores() bool { return ProcessOf(s.Runs).Stores() }

// Leads reports whether one of them takes the writes.
func (s *Set) Leads() bool { return ProcessOf(s.Runs).Leads() }

// Votes reports whether they serve only with a majority.
func (s *Set) Votes() bool { return ProcessOf(s.Runs).Is().Family == lang.Quorum || s.Divides() }

// Peers reports whether they need each other to serve.
func (s *Set) Peers() bool { return peers(s.Runs) }

// peers reports whether members of a kind need each other: they vote, or several of them confirm each write.
func peers(runs string) bool {
	kind := ProcessOf(runs).Is()
	return kind.Family == lang.Quorum || !kind.Leads && len(kind.Levels) > 0
}

// WantsPrimary names a Service that only the primary of the set can serve; "" if there is none.
func (m *Manifests) WantsPrimary(s *Set) string {
	for _, m := range m.Objects {
		if service, is := m.Object.(*corev1.Service); is && service.Namespace == s.Namespace && Selects(service, s, Primary) && !Selects(service, s, "") {
			return service.Name
		}
	}
	return ""
}

// Selects reports whether a Service selects a pod of the set that has the role; "" is a pod without any.
func Selects(service *corev1.Service, s *Set, role string) bool {
	if len(service.Spec.Selector) == 0 || service.Namespace != s.Namespace {
		return false
	}
	for key, value := range service.Spec.Selector { // most Services are those of other sets, and what follows is costly
		if own, has := s.Spec.Template.Labels[key]; has && own != value && key != roleLabel && key != appsv1.StatefulSetPodNameLabel {
			return false
		}
	}
	has := s.podLabels(role)
	if pod := service.Spec.Selector[appsv1.StatefulSetPodNameLabel]; s.number(pod) >= 0 {
		has = labels.Merge(has, labels.Set{appsv1.StatefulSetPodNameLabel: pod}) // which the controller sets
	}
	return labels.SelectorFromSet(s.Simulated(service.Spec.Selector)).Matches(has)
}

// podLabels are those of a pod of the set that has the role; "" is a pod without any.
func (s *Set) podLabels(role string) labels.Set {
	has := labels.Set(s.Spec.Template.Labels)
	if own := s.Spec.Template.Labels[roleLabel]; role == "" || s.Fixed || s.Unmanaged || own != "" && own != Primary && own != Replica {
		return has // nobody labels pods that have a role of their own
	}
	return labels.Merge(has, labels.Set{roleLabel: role})
}
