package narration

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/view/story"
)

// outdated counts the pods of a set that still wait at the end for someone to delete them, and all its pods. An operator deletes them itself.
func (t *teller) outdated(s *set) (old, all int) {
	if s.object == nil || s.changed == nil || s.object.Spec.UpdateStrategy.Type != appsv1.OnDeleteStatefulSetStrategyType || t.Rec.Scenario.Runs.Of(s.object).Operator.Exists() {
		return 0, 0
	}
	for pod := range store.ControlledBy[*corev1.Pod](story.ViewAfter(t.Rec, &t.Rec.Events[len(t.Rec.Events)-1]), s.object.UID) {
		if all++; pod.Labels[appsv1.ControllerRevisionHashLabelKey] != s.object.Status.UpdateRevision && pod.DeletionTimestamp == nil {
			old++
		}
	}
	return old, all
}

// tellOnDelete tells why a new template has not reached the pods.
func (t *teller) tellOnDelete() {
	for _, s := range t.sets {
		if old, _ := t.outdated(s); old > 0 {
			t.say(s.changed, Warn, ref(s.name), " has the update strategy OnDelete, so each pod keeps the old version until someone deletes it")
		}
	}
}

// notUpdated says which set has pods of an old version at the end because of OnDelete.
func (t *teller) notUpdated() fact {
	const because = ": with OnDelete, someone has to delete each pod"
	for _, s := range t.sets {
		switch old, all := t.outdated(s); {
		case old == 0:
		case old == all:
			return fact{tone: Warn, text: "No pod of " + s.name + " was updated" + because}
		default:
			return fact{tone: Warn, text: fmt.Sprintf("%d of %d pods of %s %s not updated%s", old, all, s.name, words.Plural(old, "was", "were"), because)}
		}
	}
	return fact{}
}
