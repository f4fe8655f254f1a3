package profile

import (
	_ "embed"
	"slices"
	"sync"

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
