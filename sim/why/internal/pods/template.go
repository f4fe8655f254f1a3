package pods

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// KeptOld says that a pod got its template long after its set did, because the set replaces no pod by itself: the trouble began with whatever deleted the pod.
// It does so if the rule accuses that template, or if the trouble began soon after the deletion.
func KeptOld(s *Snapshot, pod *corev1.Pod, f *Finding) {
	const soon = 5 * time.Minute
	set, changed := s.SetOf(pod), s.Event(f.Accused)
	if set == nil || set.Spec.UpdateStrategy.Type != appsv1.OnDeleteStatefulSetStrategyType {
		return
	}
	accused := changed != nil && changed.Kind == "ControllerRevision"
	if !accused {
		changed = s.Event(s.Introduced(pod, func(*corev1.Pod) bool { return false }))
	}
	deleted := firstDeletion(s, pod, changed)
	if deleted == nil || deleted.At < changed.At+stuck.UsualPatience || !accused && (f.Since < deleted.At || f.Since > deleted.At+soon) {
		return
	}
	what, by := "", ""
	if update := s.Event(changed.Cause); update != nil && update.Kind == store.StatefulSet.String() && update.Detail != "" {
		what = " (" + update.Detail + ")"
	}
	if step := s.BegunBy(deleted.Seq); step != nil {
		by = " by " + snapshot.TheStep(step.Name)
	}
	f.Details = append(f.Details, fmt.Sprintf("the template changed at %s%s. With updateStrategy: OnDelete, %s kept the old one until it was deleted at %s%s",
		s.Instant(changed.At), what, pod.Name, s.Instant(deleted.At), by))
}

// firstDeletion is the first deletion of a pod of this name after an event; nil if there is none, or no event.
func firstDeletion(s *Snapshot, pod *corev1.Pod, after *record.Event) (deleted *record.Event) {
	if after == nil {
		return nil
	}
	s.Last(store.Pod.String(), snapshot.NameOf(pod), func(e *record.Event) bool {
		if e.Seq > after.Seq && e.Verb == trace.VerbDelete {
			deleted = e
		}
		return e.Seq < after.Seq
	})
	return deleted
}
