package databases

import (
	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	resources "statefulsim/scenarios/operated"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/internal/stuck"
)

// takeBack is the cure that ends a request. A number of pods that came from the resource of a real operator is put back there.
func takeBack(s *Snapshot, set *appsv1.StatefulSet, key string, notes ...string) Cure {
	if key == lang.AskReplicas && askedIn(s, set, key) != nil {
		return stuck.Typed(stuck.AskFor(s, set, int(stuck.WantedBy(set))), notes...)
	}
	return stuck.Typed(kubecmd.On(set).Unannotate(key), notes...)
}

// askedIn returns the resource of a real operator that a request came from; nil if somebody annotated the set.
func askedIn(s *Snapshot, set *appsv1.StatefulSet, key string) *resources.Database {
	if asked := lastAsk(s, set, key); asked == nil ||
		asked.Verb == trace.VerbUpdate && asked.Actor != lang.LifecycleOperator {
		return nil
	}
	return s.MadeFor(store.StatefulSet, set.Namespace, set.Name)
}

// called names the annotation behind a request.
func called(s *Snapshot, set *appsv1.StatefulSet, key string) string {
	if d := askedIn(s, set, key); d != nil {
		return "of " + d.String()
	}
	return key
}

// lastAsk returns the latest event that changed an annotation of a set, or else the one that created the set.
func lastAsk(s *Snapshot, set *appsv1.StatefulSet, key string) *record.Event {
	return s.Last(store.StatefulSet.String(), snapshot.NameOf(set), func(e *record.Event) bool {
		return annotationAt(s, e, set, key, true) != annotationAt(s, e, set, key, false) && e.Verb == trace.VerbUpdate || e.Verb == trace.VerbCreate && e.Actor != lang.LifecycleOperator
	})
}

// annotationAt returns an annotation of a set after an event, or before it.
func annotationAt(s *Snapshot, e *record.Event, set *appsv1.StatefulSet, key string, after bool) string {
	view := story.ViewBefore(s.Rec, e)
	if after {
		view = story.ViewAfter(s.Rec, e)
	}
	if then, there := store.Get[*appsv1.StatefulSet](view, set.Namespace, set.Name); there {
		return then.Annotations[key]
	}
	return ""
}
