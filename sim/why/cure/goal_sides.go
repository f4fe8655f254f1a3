package cure

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/trace"
)

// followsGoal is that a set gets the writes of the one that it follows.
func (s *origin) followsGoal(name string) goal {
	return s.unityGoal(name, "follows again", "still does not follow", func(rec *sim.Recording) (open bool, ended time.Duration) {
		for i := range rec.Events {
			e := &rec.Events[i]
			if _, own := e.Data.(trace.Source); own && e.Name == name && e.Cluster == s.Rec.Scenario.Here {
				open, ended = e.Reason != trace.ReasonFollowing, e.At
			}
		}
		return open, ended
	})
}

// switchedGoal is that a Service leads to a set.
func switchedGoal(set *appsv1.StatefulSet, name, short string) goal {
	return goal{name: name, words: "leads to " + set.Name, still: "still does not lead to " + set.Name, holds: func(now *sim.Frame) bool {
		service, there := store.Get[*corev1.Service](now.Store, set.Namespace, short)
		return there && lang.LeadsTo(service, set.Spec.Template.Labels)
	}}
}
