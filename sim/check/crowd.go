package check

import (
	"bytes"
	"encoding/json"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/scenarios/surroundings"
	"statefulsim/sim/check/internal/reach"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// Up to these numbers, each run has all sets and objects. Each set has runs of its own, so that work grows with the square of the manifests.
// Beyond them, a run reads and simulates only what bears on the sets that it hits. The rules still see everything.
const (
	mostSets    = 12
	mostObjects = 500
)

// crowd knows what belongs together in large manifests.
type crowd struct {
	given  *scenarios.Given
	reach  *reach.Reach
	groups [][]string
}

func (b *baseScenario) findCrowd() {
	if given, is := b.fsys.(*scenarios.Given); is && (len(b.Sets) > mostSets || len(b.Objects) > mostObjects) {
		b.crowd = &crowd{given, reach.Of(b.Objects), b.groups()}
		b.used = given.Without(b.crowd.reach.Unused())
	}
}

func (c *crowd) groupOf(s *rules.Set) []string {
	key := trace.Name(s.Namespace, s.Name)
	if at := slices.IndexFunc(c.groups, func(group []string) bool { return slices.Contains(group, key) }); at >= 0 {
		return c.groups[at]
	}
	return []string{key}
}

// unnarrowed returns the base whose scenarios have all pods, however many there are.
func (b *baseScenario) unnarrowed() *baseScenario {
	all := *b
	all.crowd = nil
	return &all
}

// worldFor is like only, and leaves out of the scenarios what a crowd has besides the group.
func (b *baseScenario) worldFor(group []string) *baseScenario {
	if b.crowd == nil {
		return b.only(group)
	}
	w := b.narrowed(group, "").only(group)
	w.Objects = b.Objects
	return w
}

// narrowed returns the base with only the objects that bear on some sets, or on what a patch names. The nodes stay the same.
func (b *baseScenario) narrowed(group []string, patch string) *baseScenario {
	beside := b.crowd.reach.Beside(group, patch)
	left := objectsOf(beside)
	var sets []string
	for i := range b.Sets {
		if s := &b.Sets[i]; !left[s.StatefulSet] {
			sets = append(sets, trace.Name(s.Namespace, s.Name))
		}
	}
	part := b.withSets(sets)
	part.near, part.used = true, b.crowd.given.Without(beside)
	part.Objects = slices.DeleteFunc(slices.Clone(b.Objects), func(m scenarios.Manifest) bool { return left[m.Object] })
	said := []byte(patch)
	for _, m := range part.Objects {
		text, _ := json.Marshal(m.Object) // API objects can be written
		said = append(said, text...)
	}
	part.parts.assumed = slices.DeleteFunc(slices.Clone(b.parts.assumed), func(a surroundings.Assumed) bool {
		return a.Kind != "PersistentVolume" && left[a.By.Object] && !bytes.Contains(said, []byte(a.Name)) // any claim may get a volume
	})
	part.text = part.parts.String()
	return part
}

func objectsOf(manifests []scenarios.Manifest) map[scenarios.Object]bool {
	all := make(map[scenarios.Object]bool, len(manifests))
	for _, m := range manifests {
		all[m.Object] = true
	}
	return all
}

// inPlaceOf gives a changed part of the whole manifests the objects and sets that were left out of it, in their order.
func (b *baseScenario) inPlaceOf(part, whole *baseScenario) *baseScenario {
	was, changed, sets := objectsOf(part.Objects), b.Objects, b.Sets
	b.Objects, b.Sets = nil, slices.Clone(whole.Sets)
	for _, m := range whole.Objects {
		if !was[m.Object] {
			b.Objects = append(b.Objects, m)
		} else if at := slices.IndexFunc(changed, func(is scenarios.Manifest) bool { return sameObject(is.Object, m.Object) }); at >= 0 {
			b.Objects, changed = append(b.Objects, changed[at]), slices.Delete(changed, at, at+1)
		}
	}
	b.Objects = append(b.Objects, changed...)
	for i := range b.Sets {
		if was[b.Sets[i].StatefulSet] {
			b.Sets[i], sets = sets[0], sets[1:]
		}
	}
	return b
}

func sameObject(a, b scenarios.Object) bool {
	return a.GetName() == b.GetName() && a.GetNamespace() == b.GetNamespace() &&
		a.GetObjectKind().GroupVersionKind().Kind == b.GetObjectKind().GroupVersionKind().Kind
}
