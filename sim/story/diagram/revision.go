package diagram

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/story"
)

// Revision is a version of a StatefulSet's pod template.
type Revision struct {
	Number int // from 0, in the order of creation. A rollback does not change it
	Hash   string
	Image  string // of the first container, without its registry
	Target bool   // the StatefulSet is updated to it
}

// Letter names the revision for readers who see no colours.
func (r *Revision) Letter() string { return string(rune('A' + r.Number%26)) }

// Letter returns the letter of a StatefulSet's revision at an instant, or "?" if the revision does not exist.
func (d *Diagrams) Letter(at time.Duration, of *story.Set, hash string) string {
	view := d.story.ViewAt(at)
	if set, exists := store.Get[*appsv1.StatefulSet](view, of.Namespace, of.Name); exists {
		for number, revision := range revisionsOf(view, set) {
			if strings.HasSuffix(revision.Name, "-"+hash) {
				return (&Revision{Number: number}).Letter()
			}
		}
	}
	return "?"
}

// revisionsOf returns the ControllerRevisions of a StatefulSet, the oldest first.
func revisionsOf(view *store.View, set *appsv1.StatefulSet) (all []*appsv1.ControllerRevision) {
	for revision := range store.Prefixed[*appsv1.ControllerRevision](view, set.Namespace, set.Name+"-") {
		if identity.SetOf(revision) == set.Name {
			all = append(all, revision)
		}
	}
	slices.SortFunc(all, func(a, b *appsv1.ControllerRevision) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Revision, b.Revision))
	})
	return all
}

// imageOf returns the image of a revision's first container, or "" if a dump has left the template out.
func imageOf(revision *appsv1.ControllerRevision) string {
	var set appsv1.StatefulSet
	if err := json.Unmarshal(revision.Data.Raw, &set); err != nil || len(set.Spec.Template.Spec.Containers) == 0 {
		return ""
	}
	image := set.Spec.Template.Spec.Containers[0].Image
	return image[strings.LastIndexByte(image, '/')+1:]
}
