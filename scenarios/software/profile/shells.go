package profile

import (
	_ "embed"
	"maps"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/imageref"
	"statefulsim/scenarios/software/settings"
)

//go:embed shells.yaml
var shellsFile []byte

type shellsOf struct {
	Match, Tags, Lacks []string
	Source             string
}

var shells = sync.OnceValue(func() (all []shellsOf) {
	if err := yaml.UnmarshalStrict(shellsFile, &all); err != nil {
		panic(err) // the file is built in
	}
	return all
})

// Lacks returns the shells that an image is known not to have.
func Lacks(image string) []string {
	for _, of := range shells() {
		if matchesAny(of.Match, lastTwo(image)) && (of.Tags == nil || matchesAny(of.Tags, imageref.Parse(image).Tag)) {
			return of.Lacks
		}
	}
	return nil
}

var absentByImage sync.Map // each run of a check asks again

// absent returns the shells and the tools that an image is known not to have.
func absent(image string) []string {
	if known, is := absentByImage.Load(image); is {
		return known.([]string)
	}
	all := slices.Clone(Lacks(image))
	spec := corev1.PodSpec{Containers: []corev1.Container{{Name: "server", Image: image}}}
	alone := &Workload{Replicas: 1, Template: &corev1.PodTemplateSpec{Spec: spec}}
	if p := Builtin().Recognise(alone, "server"); p != nil {
		for _, tool := range p.Probes.Tools {
			if tool.Was != "" && p.Read(alone, "server").Holds(tool.Gone) {
				all = append(all, tool.Was)
			}
		}
	}
	absentByImage.Store(image, all)
	return all
}

// ForHook returns a pod in which a hook's command does not find the programs that the container's image lacks.
// It returns the pod as it is if the hook looks its programs up, or if the container installs packages.
func ForHook(pod *settings.Pod, container string, command []string) *settings.Pod {
	c := pod.Container(container)
	if c == nil || len(command) == 0 || absent(c.Image) == nil {
		return pod
	}
	installs := func(run settings.Command) bool { return run.Container == container && run.Is("apk", "apt*") }
	if slices.ContainsFunc(Distinct(pod.Starts(container)), installs) || looksUp(pod.Runs(container, command)[0]) {
		return pod
	}
	lacking, image := *pod, pod.Images[container]
	image.Lacks = absent(c.Image)
	lacking.Images = map[string]settings.Image{}
	maps.Copy(lacking.Images, pod.Images)
	lacking.Images[container] = image
	return &lacking
}

// looksUp reports whether a script asks which programs there are.
func looksUp(way *settings.Way) bool {
	return slices.ContainsFunc(way.Commands, func(c settings.Command) bool { return c.Is("command -v", "which", "type") })
}

// toolImages are those in which init containers usually prepare files.
var toolImages = []string{"library/busybox", "library/alpine", "library/bash", "library/debian", "library/ubuntu"}

// contents returns what is known of an image in a pod of the software.
func (p *Profile) contents(image string) settings.Image {
	family := p.image(image)
	family.Stock = family.Name != "" || matchesAny(toolImages, lastTwo(image))
	return family.Image
}

// Unrunnable returns the interpreter that a container of the first pod needs in each way of starting, and that its image lacks; nil if there
// is none. fatal reports whether each way ends with an error.
func (w *Workload) Unrunnable(container string) (missing *settings.Missing, fatal bool) {
	pod := w.Pod(0)
	lacks := Lacks(pod.Container(container).Image)
	if lacks == nil {
		return nil, false
	}
	pod.Images = map[string]settings.Image{container: {Lacks: lacks}}
	ways := pod.Starts(container) // only those that succeed, if any does
	avoids := func(w *settings.Way) bool { return w.Missing == nil && w.Status == 0 }
	if ways[0].Missing == nil || slices.ContainsFunc(ways, avoids) {
		return nil, false
	}
	return &ways[0].Missing[0], ways[0].Status != 0
}
