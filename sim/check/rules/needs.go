package rules

import (
	"slices"
	"strings"

	config "statefulsim/scenarios/software/settings"

	"statefulsim/scenarios"

	corev1 "k8s.io/api/core/v1"
)

// NeedsElsewhere is a server that the manifests do not have and without which a set serves nobody, with the address at which it is looked for; "" if there is none.
func (m *Manifests) NeedsElsewhere(s *Set) string {
	for _, needed := range (&subject{s, m}).profile().Needs.Servers {
		at := m.Server(s).Text(needed.At)
		inManifests := slices.ContainsFunc(strings.FieldsFunc(at, notInName), func(host string) bool {
			return slices.ContainsFunc(m.Objects, func(o scenarios.Manifest) bool {
				_, is := o.Object.(*corev1.Service)
				return is && slices.Contains(strings.Split(host, "."), o.Object.GetName())
			})
		})
		if at != "" && config.Known(at) && !strings.ContainsAny(at, "${") && !inManifests {
			return needed.Name + " (" + at + ")"
		}
	}
	return ""
}
