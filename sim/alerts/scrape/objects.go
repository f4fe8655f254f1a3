package scrape

import (
	"cmp"
	"iter"
	"slices"

	"statefulsim/scenarios/software/settings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/imageref"
	"statefulsim/controller/store"
	"statefulsim/sim/trace"
)

// podNamed returns the pod with a name as in events, or nil.
func podNamed(view *store.View, name string) *corev1.Pod {
	namespace, name := trace.SplitName(name)
	pod, _ := store.Get[*corev1.Pod](view, namespace, name)
	return pod
}

func nameOf(pod *corev1.Pod) string { return trace.Name(pod.Namespace, pod.Name) }

// containersOf returns the containers of a pod, followed by its sidecars among the init containers.
func containersOf(pod *corev1.Pod) []corev1.Container {
	all := slices.Clip(pod.Spec.Containers)
	for _, c := range pod.Spec.InitContainers {
		if c.RestartPolicy != nil && *c.RestartPolicy == corev1.ContainerRestartPolicyAlways {
			all = append(all, c)
		}
	}
	return all
}

// containerNamed returns nil for an init container that ends.
func containerNamed(pod *corev1.Pod, name string) *corev1.Container {
	all := containersOf(pod)
	if at := slices.IndexFunc(all, func(c corev1.Container) bool { return c.Name == name }); at >= 0 {
		return &all[at]
	}
	return nil
}

// serverOf returns the container that runs the pod's server.
func (w *world) serverOf(pod *corev1.Pod) *corev1.Container {
	if c := containerNamed(pod, w.runsOf(pod).Container); c != nil {
		return c
	}
	return &pod.Spec.Containers[0]
}

// imageOf returns the last part of the name of a container's image, and its tag.
func imageOf(c *corev1.Container) (name, tag string) {
	image := imageref.Parse(c.Image)
	return image.Name, image.Tag
}

func imageName(c *corev1.Container) string {
	name, _ := imageOf(c)
	return name
}

// flagsOf returns the flags and the variables of an exporter, as far as its pod shows them.
func flagsOf(pod *corev1.Pod, c *corev1.Container) *settings.Config {
	alone := settings.Pod{Name: pod.Name, Namespace: pod.Namespace, Spec: &corev1.PodSpec{Containers: []corev1.Container{*c}},
		Data: func(settings.Ref) (map[string]string, bool) { return nil, false }}
	dialect := settings.Dialect{Sources: []settings.Source{{Variables: new("")}, {Flags: "long"}}}
	return cmp.Or(dialect.Read(alone.Starts(c.Name)[0]), &settings.Config{})
}

// claimsOf yields the bound claims of a pod.
func claimsOf(view *store.View, pod *corev1.Pod) iter.Seq[*corev1.PersistentVolumeClaim] {
	return func(yield func(*corev1.PersistentVolumeClaim) bool) {
		for i := range pod.Spec.Volumes {
			source := pod.Spec.Volumes[i].PersistentVolumeClaim
			if source == nil {
				continue
			}
			if claim, ok := store.Get[*corev1.PersistentVolumeClaim](view, pod.Namespace, source.ClaimName); ok && claim.Spec.VolumeName != "" && !yield(claim) {
				return
			}
		}
	}
}

func selects(svc *corev1.Service, pod *corev1.Pod) bool {
	return svc.Namespace == pod.Namespace && len(svc.Spec.Selector) > 0 && labels.ValidatedSetSelector(svc.Spec.Selector).Matches(labels.Set(pod.Labels))
}

// port is where a container listens.
type port struct {
	container string
	name      string // "" if the pod does not declare the port, or gives it no name
	number    int32
}

// declared returns the port of a pod with a name or a number.
func declared(pod *corev1.Pod, which intstr.IntOrString) (p port, found bool) {
	for _, c := range containersOf(pod) {
		for _, own := range c.Ports {
			if which.Type == intstr.String && own.Name == which.StrVal || which.Type == intstr.Int && own.ContainerPort == which.IntVal {
				return port{c.Name, own.Name, own.ContainerPort}, true
			}
		}
	}
	return port{}, false
}
