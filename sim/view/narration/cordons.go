package narration

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/view/story"
)

// cordon is a time in which a node takes no new pods.
type cordon struct {
	node  string
	frame int // the first in which it is cordoned
}

// tellCordons ties a command that lifts a cordon to the one that has set it. If the story has no such command, it tells the cordon itself.
func (t *teller) tellCordons(e *record.Event, d *draft) {
	for _, effect := range t.Effects(e.Seq) {
		if effect.Kind != "Node" || effect.At != e.At {
			continue
		}
		was, is := cordoned(story.ViewBefore(t.Rec, effect), effect.Name), cordoned(story.ViewAfter(t.Rec, effect), effect.Name)
		if was == is {
			continue
		}
		c := cordon{effect.Name, slices.IndexFunc(t.Rec.Frames, func(f record.Frame) bool { return f.Seq >= effect.Seq })}
		for was && c.frame > 0 && cordoned(t.Rec.Frames[c.frame-1].Store, c.node) {
			c.frame--
		}
		if was && c.frame >= 0 && !t.told(0, e.At, func(other *draft) bool { return slices.Contains(other.affairs, any(c)) }) {
			t.sayAt(t.Rec.Frames[c.frame].At, Plain, nodeRef(c.node), " is cordoned").of(c)
		}
		d.of(c)
	}
}

func cordoned(view *store.View, name string) bool {
	node, ok := store.Get[*corev1.Node](view, "", name)
	return ok && node.Spec.Unschedulable
}
