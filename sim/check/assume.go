package check

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/sim/check/software"
	"statefulsim/sim/view/inventory"
)

// assumeRest lists what the drills take for granted of these manifests in particular. What holds for all cards is in the reference.
func (b *baseScenario) assumeRest() {
	b.assumeImages()
	b.assumeMaps()
	b.assumeOwners()
	b.assumeOthers()
	b.assumeMade()
	b.assumeNamespaces()
	b.assumeNodes()
}

func (b *baseScenario) assume(format string, args ...any) {
	b.assumed = append(b.assumed, fmt.Sprintf(format, args...))
}

// suppose is assume for what Options.Runs can correct. It may suggest values for that.
func (b *baseScenario) suppose(suggests []string, format string, args ...any) {
	b.assume(format, args...)
	b.guesses[b.assumed[len(b.assumed)-1]] = suggests
}

// assumeImages says which images are taken to be there although nobody pulls them, or can any more.
func (b *baseScenario) assumeImages() {
	var gone []string
	for i := range b.Sets {
		if images := inventory.Unpulled(b.Sets[i].StatefulSet); images != "" && b.Sets[i].Replicas > 0 {
			b.assume("every node already has %s (imagePullPolicy: Never): on a node without it, a pod of %s does not start", images, b.Sets[i].Name)
		}
		pod := &b.Sets[i].Spec.Template.Spec
		for _, c := range slices.Concat(pod.InitContainers, pod.Containers) {
			if software.Moved(c.Image) != "" && !slices.Contains(gone, c.Image) {
				gone = append(gone, c.Image)
			}
		}
	}
	if gone != nil {
		b.assume("every node has cached the images that Docker Hub no longer serves under these names: %s", strings.Join(gone, ", "))
	}
}

// assumeMaps says what servers ask of their nodes that nothing in the manifests sees to.
func (b *baseScenario) assumeMaps() {
	for i := range b.Sets {
		s := &b.Sets[i]
		if s.Operated() != nil {
			continue
		}
		if b.PeersUnseen(s) != "" && b.Once(s) == "" {
			b.assume("the members of %s find each other, although sim found no setting for that: if they do not, they are separate databases and the drill results do not apply", s.Name)
		}
		if b.MapsMuch(s) {
			b.assume("vm.max_map_count is at least 262144 on each node: otherwise %s does not start", s.Name)
		}
		if asked := b.AsksForData(s); asked != "" {
			b.assume("%s exists: the readinessProbe of %s checks for it, so no pod is Ready until someone creates it", asked, s.Name)
		}
		if b.StoredElsewhere(s) && s.Replicas > 0 {
			b.assume("%s keeps its data in a database or store outside these files, which is always available", s.Name)
		}
		if needs := b.NeedsElsewhere(s); needs != "" && s.Replicas > 0 {
			b.assume("%s is outside these files and always available: without it, %s cannot serve", needs, s.Name)
		}
		if why := b.CachesAs(s); why != "" && s.Replicas > 0 {
			b.assume("%s is treated as a cache that may lose its data: %s", s.Name, why)
		}
	}
}

// assumeOwners says whose disks are taken to be open to their servers, and to have nothing that these refuse.
func (b *baseScenario) assumeOwners() {
	for i := range b.Sets {
		s := &b.Sets[i]
		if s.Operated() != nil {
			continue
		}
		if is, sure := b.RootsVolume(s); sure {
			b.assume("in the drills, %s can write to its new volumes, as it can once volume-of-root is fixed", s.Name)
		} else if is {
			b.assume("%s can write to its new volumes", s.Name)
		}
		if b.FindsFiles(s) {
			b.assume("the new volumes of %s have no lost+found", s.Name)
		}
		if b.KeepsFree(s) {
			b.assume("the volumes of %s are larger than their claims request: otherwise it accepts no writes", s.Name)
		}
	}
}
