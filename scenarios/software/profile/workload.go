package profile

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/imageref"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/software/settings"
)

// Workload is some pods with one template, among the other objects of the manifests.
type Workload struct {
	Name, Namespace string
	Service         string // that governs it
	Replicas, First int    // First is the lowest ordinal
	Template        *corev1.PodTemplateSpec
	Claims          []string          // the names of its claim templates
	Objects         []metav1.Object   // without those that are only assumed to exist
	Object          metav1.Object     // that has the template; nil if that is not among them
	Catalogue       *Catalogue        // by which its neighbours are recognised; nil is the built-in one
	Answers         map[string]string // by the names of settings

	restarted bool // its pods are read as at a later start
	isExample bool // a profile's author wrote it, and so nothing in it overrides a default unnoticed
}

// OfSet returns the workload of a StatefulSet.
func OfSet(set *appsv1.StatefulSet, objects []metav1.Object) *Workload {
	w := &Workload{Name: set.Name, Namespace: set.Namespace, Service: set.Spec.ServiceName, Replicas: 1, Template: &set.Spec.Template, Objects: objects}
	w.Object = set
	if set.Spec.Replicas != nil {
		w.Replicas = int(*set.Spec.Replicas)
	}
	if set.Spec.Ordinals != nil {
		w.First = int(set.Spec.Ordinals.Start)
	}
	for i := range set.Spec.VolumeClaimTemplates {
		w.Claims = append(w.Claims, set.Spec.VolumeClaimTemplates[i].Name)
	}
	return w
}

// Pod returns its i-th pod.
func (w *Workload) Pod(i int) *settings.Pod {
	return &settings.Pod{Name: w.Name + "-" + strconv.Itoa(w.First+i), Namespace: w.Namespace, Subdomain: w.Service, Labels: w.Template.Labels,
		Annotations: w.Template.Annotations, Spec: &w.Template.Spec, Claims: w.Claims, Data: w.data, Restarted: w.restarted}
}

func (w *Workload) data(ref settings.Ref) (map[string]string, bool) {
	for _, o := range w.Objects {
		if o.GetName() != ref.Name || o.GetNamespace() != w.Namespace {
			continue
		}
		if config, is := o.(*corev1.ConfigMap); is && ref.Kind == "ConfigMap" {
			return config.Data, true
		}
		if secret, is := o.(*corev1.Secret); is && ref.Kind == "Secret" {
			data := map[string]string{}
			for key, value := range secret.Data {
				data[key] = string(value)
			}
			maps.Copy(data, secret.StringData)
			return data, true
		}
	}
	return nil, false
}

// mirrors have Docker's official images without the author "library" (https://docs.cloud.google.com/artifact-registry/docs/pull-cached-dockerhub-images).
var mirrors = []string{".", "docker.io", "index.docker.io", "registry-1.docker.io", "mirror.gcr.io"}

// lastTwo returns the author and the name of an image.
func lastTwo(image string) string {
	ref := imageref.Parse(image)
	author := path.Base(path.Dir(ref.Repository))
	if slices.Contains(mirrors, author) {
		author = "library"
	}
	return author + "/" + ref.Name
}

func matchesAny(patterns []string, name string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool { is, _ := path.Match(pattern, name); return is })
}

// image returns the family of an image; its name is "" if the profile does not know it.
func (p *Profile) image(image string) Image {
	for _, family := range p.Images {
		if matchesAny(family.Match, lastTwo(image)) {
			return family
		}
	}
	if two := lastTwo(image); p.Images == nil && (slices.Contains(p.Recognise.Images, two) || slices.Contains(p.Recognise.Images, path.Base(two))) {
		return Image{Name: "official"} // a profile that tells no families apart describes all of its images
	}
	return Image{}
}

func (p *Profile) usualImage() string {
	if len(p.Images) > 0 && len(p.Images[0].Match) > 0 {
		return strings.TrimPrefix(p.Images[0].Match[0], "library/")
	}
	return cmp.Or(p.Recognise.Images...)
}

// Recognise returns the profile of what a container runs, or nil: by the program that it starts, or else by its image, or else by its
// variables, or else by its port and its volume. A command with arguments, such as "redis-server --sentinel", counts more than the image, which may hold several programs.
func (c *Catalogue) Recognise(w *Workload, container string) *Profile {
	pod := w.Pod(0)
	spec := pod.Container(container)
	var commands []settings.Command
	for _, way := range pod.Starts(container) {
		for _, command := range way.Commands {
			if command.Container == container && !command.Builtin && !command.Tested {
				commands = append(commands, command)
			}
		}
	}
	starts := func(lines []string) (words int) {
		for _, line := range lines {
			if slices.ContainsFunc(commands, func(c settings.Command) bool { _, is := c.Starts(line); return is }) {
				words = max(words, len(strings.Fields(line)))
			}
		}
		return words
	}
	two, variables := lastTwo(spec.Image), pod.Env(spec).Names()
	var best *Profile
	var most []int
	for _, p := range c.All() {
		image, words := 0, starts(p.Recognise.Commands)
		if slices.Contains(p.Recognise.Images, two) {
			image = 2
		} else if slices.Contains(p.Recognise.Images, path.Base(two)) {
			image = 1
		}
		if image > 0 {
			words = max(words, starts(p.Recognise.AlsoCommands))
		}
		own := slices.DeleteFunc(slices.Clone(variables), func(name string) bool { return !matchesAny(p.Recognise.Variables, name) })
		if score := []int{words, image, len(own)}; slices.Max(score) > 0 && slices.Compare(score, most) > 0 {
			best, most = p, score
		}
	}
	if best == nil {
		return c.byLayout(spec)
	}
	return best
}

// byLayout returns the only software whose usual port a container opens and whose usual directory of data it has a volume in, or nil.
// Images that are built on an official one keep both, under any name.
func (c *Catalogue) byLayout(spec *corev1.Container) *Profile {
	all := slices.DeleteFunc(c.All(), func(p *Profile) bool {
		port, dir := p.Setting(fact.Port), p.Setting(fact.DataDir)
		if port == nil || dir == nil || strings.Count(dir.usual(), "/") < 2 { // anything has a /data
			return true
		}
		opens := func(at corev1.ContainerPort) bool { return strconv.Itoa(int(at.ContainerPort)) == port.usual() }
		keeps := func(m corev1.VolumeMount) bool { return strings.HasPrefix(m.MountPath+"/", dir.usual()+"/") }
		return !slices.ContainsFunc(spec.Ports, opens) || !slices.ContainsFunc(spec.VolumeMounts, keeps)
	})
	if len(all) != 1 {
		return nil
	}
	return all[0]
}
