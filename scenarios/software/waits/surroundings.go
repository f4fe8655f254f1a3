package waits

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/settings"
	"statefulsim/scenarios/software/shell"
)

// Surroundings has what a command can read at run time.
type Surroundings struct {
	Namespace string
	Pod       string                              // the pod's name, or "" if there is no pod yet
	ConfigMap func(name string) map[string]string // the data of a ConfigMap; nil if it does not exist
	Secret    func(name string) map[string]string // the same for a Secret; may be nil
}

// With returns the pod for the reader of scripts.
func (a Surroundings) With(spec *corev1.PodSpec) *settings.Pod {
	name := cmp.Or(a.Pod, settings.Hidden)
	return &settings.Pod{Name: name, Namespace: a.Namespace, Subdomain: spec.Subdomain, Spec: spec, Data: a.data}
}

func (a Surroundings) data(ref settings.Ref) (data map[string]string, exists bool) {
	of := a.ConfigMap
	if ref.Kind == "Secret" {
		of = a.Secret
	}
	if of != nil {
		data = of(ref.Name)
	}
	return data, data != nil
}

// Env returns the environment of a container, as far as the manifests define it.
func (a Surroundings) Env(c *corev1.Container) settings.Env {
	pod := settings.Pod{Name: a.Pod, Namespace: a.Namespace, Data: func(ref settings.Ref) (map[string]string, bool) {
		data, _ := a.data(ref)
		return data, true // so that a missing object sets no variable
	}}
	return pod.Env(&corev1.Container{EnvFrom: c.EnvFrom, Env: slices.DeleteFunc(slices.Clone(c.Env), a.knownLater)})
}

// Variables is Env for a shell, which also gets HOSTNAME from the container runtime.
func (a Surroundings) Variables(c *corev1.Container) shell.Variables {
	vars := a.Env(c).Vars
	if _, set := vars["HOSTNAME"]; !set && a.Pod != "" {
		vars["HOSTNAME"] = settings.Variable{Value: a.Pod}
	}
	return func(name string) (string, bool) {
		v, is := vars[name]
		return v.Value, is
	}
}

// knownLater reports whether only the kubelet knows the value of a variable.
func (a Surroundings) knownLater(v corev1.EnvVar) bool {
	from := v.ValueFrom
	if from == nil || from.FieldRef == nil {
		return from != nil && from.ConfigMapKeyRef == nil && from.SecretKeyRef == nil
	}
	field := strings.TrimSuffix(strings.TrimPrefix(from.FieldRef.FieldPath, "metadata.labels['"), "']")
	ofName := field == "metadata.name" || field == appsv1.StatefulSetPodNameLabel || field == appsv1.PodIndexLabel
	return field != "metadata.namespace" && (!ofName || a.Pod == "")
}
