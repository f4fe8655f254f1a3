package rules

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile/fact"
)

// StoredElsewhere reports whether a set has its data in a database or a store that is not in the manifests.
func (m *Manifests) StoredElsewhere(s *Set) bool {
	program, kind := m.Recognised(s)
	return program != nil && program.Data != "" && kind.Elsewhere() && !slices.ContainsFunc(m.Objects, func(o scenarios.Manifest) bool {
		template := templateOf(o.Object)
		return template != nil && slices.ContainsFunc(template.Spec.Containers, func(c corev1.Container) bool {
			other := ProgramOf(&c)
			return other == nil || other != program && other.Data != "" && !other.Kind.Stateless // which may be that
		})
	})
}

// leans reports whether a set is told the name of a Service that leads to a database which is down whenever its pod is replaced: nobody simulates what that does to the set.
func (m *Manifests) leans(s *Set) bool {
	hosts := (&subject{s, m}).hostNames()
	return slices.ContainsFunc(m.Objects, func(o scenarios.Manifest) bool {
		service, is := o.Object.(*corev1.Service)
		named := slices.ContainsFunc(hosts, func(host string) bool { return shortName(host) == o.Object.GetName() })
		return is && len(service.Spec.Selector) > 0 && named && slices.ContainsFunc(m.Objects, func(other scenarios.Manifest) bool {
			d, is := other.Object.(*appsv1.Deployment)
			if !is || d.Namespace != service.Namespace || !labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(d.Spec.Template.Labels)) {
				return false
			}
			return slices.ContainsFunc(d.Spec.Template.Spec.Containers, func(c corev1.Container) bool {
				program := ProgramOf(&c)
				return program != nil && program.Profile.Setting(fact.Irreplaceable) != nil
			})
		})
	})
}
