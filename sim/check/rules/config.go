package rules

import (
	"iter"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/shell"
	"statefulsim/scenarios/surroundings"
	"statefulsim/sim/check/software"
)

// settings are a ConfigMap or a Secret of the manifests.
type settings struct {
	secret bool
	name   string
	data   map[string]string
}

// settingsOf reads an object as such; is reports whether it is one.
func settingsOf(object scenarios.Object) (from settings, is bool) {
	switch o := object.(type) {
	case *corev1.ConfigMap:
		return settings{false, o.Name, o.Data}, true
	case *corev1.Secret:
		from = settings{true, o.Name, maps.Clone(o.StringData)}
		if from.data == nil {
			from.data = map[string]string{}
		}
		for key, value := range o.Data {
			from.data[key] = string(value)
		}
		return from, true
	}
	return settings{}, false
}

// assumed reports whether nobody has written it: the manifests name it without having it, and a trial of them creates it with the keys that they use.
func (from *settings) assumed() bool {
	return !slices.ContainsFunc(slices.Collect(maps.Values(from.data)), func(value string) bool { return value != surroundings.AssumedValue })
}

// configured are the values of ConfigMaps and Secrets that some containers of a set are given, and the files that their scripts write, without comments, each with the name of its
// variable; "" is a file.
func (m *Manifests) configured(s *Set, containers []corev1.Container) iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		for _, m := range m.Objects {
			from, is := settingsOf(m.Object)
			if !is || m.Object.GetNamespace() != s.Namespace {
				continue
			}
			for _, key := range slices.Sorted(maps.Keys(from.data)) {
				variable, is := given(&s.Spec.Template.Spec, containers, &from, key)
				if is && !yield(variable, software.Uncommented(from.data[key])) {
					return
				}
			}
		}
		for i := range containers {
			for _, text := range writtenBy(&containers[i]) {
				if !yield("", software.Uncommented(text)) {
					return
				}
			}
		}
	}
}

// writtenBy are the files that the script in a container's command writes.
func writtenBy(c *corev1.Container) []string {
	words := slices.Concat(c.Command, c.Args)
	if len(words) == 0 {
		return nil
	}
	if run, is := shell.Invoked(words); is && strings.Contains(run.Text, ">") {
		return shell.Written(run.Text)
	}
	return nil
}

// given reports whether one of some containers has a key of a ConfigMap or a Secret, and as which variable; "" is a file. Only the reference of a volume or a variable gives it to
// them: a volume may have the name of a ConfigMap, and be something else. Variables from Secrets are passwords, and tell nothing.
func given(pod *corev1.PodSpec, containers []corev1.Container, from *settings, key string) (variable string, is bool) {
	for _, c := range containers {
		for _, v := range c.Env {
			if !from.secret && v.ValueFrom != nil && v.ValueFrom.ConfigMapKeyRef != nil && v.ValueFrom.ConfigMapKeyRef.Name == from.name && v.ValueFrom.ConfigMapKeyRef.Key == key {
				return v.Name, true
			}
		}
		for _, all := range c.EnvFrom {
			if !from.secret && all.ConfigMapRef != nil && all.ConfigMapRef.Name == from.name {
				return all.Prefix + key, true
			}
		}
		for _, mount := range c.VolumeMounts {
			for _, v := range pod.Volumes {
				if v.Name != mount.Name || software.Unread(&c, &mount) {
					continue
				}
				if file := fileOf(&v, from, key); file != "" && (mount.SubPath == "" || strings.HasPrefix(file+"/", mount.SubPath+"/")) {
					return "", true
				}
			}
		}
	}
	return "", false
}

// fileOf is the file that a volume has for a key; "" if it has none.
func fileOf(v *corev1.Volume, from *settings, key string) string {
	type source struct {
		secret bool
		name   string
		items  []corev1.KeyToPath
	}
	var sources []source
	if v.ConfigMap != nil {
		sources = append(sources, source{false, v.ConfigMap.Name, v.ConfigMap.Items})
	}
	if v.Secret != nil {
		sources = append(sources, source{true, v.Secret.SecretName, v.Secret.Items})
	}
	if v.Projected != nil {
		for _, one := range v.Projected.Sources {
			if one.ConfigMap != nil {
				sources = append(sources, source{false, one.ConfigMap.Name, one.ConfigMap.Items})
			}
			if one.Secret != nil {
				sources = append(sources, source{true, one.Secret.Name, one.Secret.Items})
			}
		}
	}
	for _, one := range sources {
		if one.secret != from.secret || one.name != from.name {
			continue
		}
		if one.items == nil {
			return key
		}
		for _, item := range one.items {
			if item.Key == key {
				return item.Path
			}
		}
	}
	return ""
}
