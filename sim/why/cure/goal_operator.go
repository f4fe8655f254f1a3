package cure

import (
	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/why"
)

// operatedGoal is reached when a set is as its operator was asked to make it. A pod that is broken for another reason may stay so.
func (s *origin) operatedGoal(name, namespace, short string) goal {
	broken := 0
	if set, there := store.Get[*appsv1.StatefulSet](s.View, namespace, short); there && len(s.Outdated(set)) == 0 {
		broken = identity.Replicas(set) - int(set.Status.ReadyReplicas)
	}
	return goal{name: name, words: "is as requested", still: "is still not as requested", holds: func(now *sim.Frame) bool {
		set, there := store.Get[*appsv1.StatefulSet](now.Store, namespace, short)
		return there && set.Status.ObservedGeneration == set.Generation && int(set.Status.ReadyReplicas)+broken >= identity.Replicas(set) && why.OwedTo(now.Store, set) == nil
	}}
}
