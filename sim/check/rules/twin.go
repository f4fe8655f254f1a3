package rules

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
)

// Twin is the Deployment whose pods run the same image as the members of a database, and may be members, too, such as one that founds it; "" if there is none.
func (m *Manifests) Twin(s *Set) string {
	c := MainContainer(s)
	if program, kind := m.Recognised(s); program == nil || !kind.Copies || !s.Stores() || s.Said {
		return ""
	}
	for _, o := range m.Objects {
		other, is := o.Object.(*appsv1.Deployment)
		if is && other.Namespace == s.Namespace && (other.Spec.Replicas == nil || *other.Spec.Replicas > 0) &&
			slices.ContainsFunc(other.Spec.Template.Spec.Containers, func(is corev1.Container) bool { return is.Image == c.Image && is.Command == nil }) {
			return other.Name
		}
	}
	return ""
}
