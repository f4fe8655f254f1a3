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
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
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
		if number := d.numberOf(view, set, hash); number >= 0 {
			return (&Revision{Number: number}).Letter()
		}
	}
	return "?"
}

// numberOf returns the number of a revision, or -1. Pruned revisions still count, so that no pod changes its letter.
func (d *Diagrams) numberOf(view *store.View, set *appsv1.StatefulSet, hash string) int {
	created := d.revisions()[trace.Name(set.Namespace, set.Name)]
	var older []string // from before the run
	for _, revision := range slices.Concat(revisionsOf(d.story.ViewAt(0), set), revisionsOf(view, set)) {
		own := strings.TrimPrefix(revision.Name, set.Name+"-")
		if !slices.Contains(created, own) && !slices.Contains(older, own) {
			older = append(older, own)
		}
	}
	return slices.Index(append(older, created...), hash)
}

// findCreatedRevisions returns the hashes of the revisions that the run creates, by StatefulSet and in order.
func (d *Diagrams) findCreatedRevisions() map[string][]string {
	all := map[string][]string{}
	for i := range d.story.Rec.Events {
		e := &d.story.Rec.Events[i]
		if e.Kind != "ControllerRevision" || e.Verb != trace.VerbCreate {
			continue
		}
		dash := strings.LastIndexByte(e.Name, '-')
		if set, hash := e.Name[:max(dash, 0)], e.Name[dash+1:]; !slices.Contains(all[set], hash) {
			all[set] = append(all[set], hash)
		}
	}
	return all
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
