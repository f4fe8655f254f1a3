package check

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// lacks says which key a container of the Job is to have as a variable, and its ConfigMap or Secret does not have: then it is never started (pkg/kubelet/kubelet_pods.go:makeEnvironmentVariables). It is "" if there is
// none. An object that the manifests do not have is not looked at.
func (d *dump) lacks(b *baseScenario) string {
	for _, c := range slices.Concat(d.pod.InitContainers, d.pod.Containers) {
		for _, v := range c.Env {
			if v.ValueFrom == nil {
				continue
			}
			if from := v.ValueFrom.ConfigMapKeyRef; from != nil && (from.Optional == nil || !*from.Optional) && b.lacksKey(d.home, "ConfigMap", from.Name, from.Key) {
				return fmt.Sprintf("the ConfigMap %s has no key %s", from.Name, from.Key)
			}
			if from := v.ValueFrom.SecretKeyRef; from != nil && (from.Optional == nil || !*from.Optional) && b.lacksKey(d.home, "Secret", from.Name, from.Key) {
				return fmt.Sprintf("the Secret %s has no key %s", from.Name, from.Key)
			}
		}
	}
	return ""
}

// lacksKey reports whether the manifests have a ConfigMap or a Secret with other keys than one.
func (b *baseScenario) lacksKey(namespace, kind, name, key string) bool {
	for _, m := range b.Objects {
		if m.Object.GetNamespace() != namespace || m.Object.GetName() != name {
			continue
		}
		switch o := m.Object.(type) {
		case *corev1.ConfigMap:
			_, text := o.Data[key]
			if _, binary := o.BinaryData[key]; kind == "ConfigMap" {
				return len(o.Data)+len(o.BinaryData) > 0 && !text && !binary
			}
		case *corev1.Secret:
			_, data := o.Data[key]
			if _, text := o.StringData[key]; kind == "Secret" {
				return len(o.Data)+len(o.StringData) > 0 && !data && !text
			}
		}
	}
	return false
}
