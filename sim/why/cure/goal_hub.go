package cure

import (
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/why"
)

// propagatedGoal is that all clusters have a Federated object as the hub describes it.
func propagatedGoal(kind, name, namespace, short string) goal {
	key := store.Key{Kind: kinds.InGroup(kinds.KubeFedGroup, kind), Namespace: namespace, Name: short}
	return goal{name: name, words: "has reached all its clusters", still: "has not reached all its clusters", holds: func(now *sim.Frame) bool {
		o, there := now.Store.Resource(key)
		return !there || !why.Unpropagated(o)
	}}
}
