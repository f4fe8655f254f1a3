package release

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
)

// patroniImage are the images that start PostgreSQL with Patroni.
var patroniImage = lazy.Regexp(`patroni|spilo|crunchy-postgres`)

// Patroni reports whether a pod runs PostgreSQL with Patroni. That remembers in Kubernetes that a cluster was founded, and never begins an empty database for it:
// members without data wait for a leader (patroni/patroni: patroni/ha.py, bootstrap).
func Patroni(spec *corev1.PodSpec) bool {
	return slices.ContainsFunc(spec.Containers, func(c corev1.Container) bool {
		return patroniImage.MatchString(c.Image) || slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return strings.HasPrefix(e.Name, "PATRONI_") })
	})
}
