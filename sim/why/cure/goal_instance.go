package cure

import (
	"statefulsim/controller/addon/kro"
	"statefulsim/controller/store"
	"statefulsim/sim"
)

// instanceGoal is that kro has deleted an instance, or has made all that its present spec asks for.
func instanceGoal(was store.Object, name string) goal {
	key := store.KeyOf(was)
	if was.GetDeletionTimestamp() != nil {
		return goal{name: name, state: "gone", holds: func(now *sim.Frame) bool {
			instance, there := now.Store.Object(key)
			return !there || instance.GetUID() != was.GetUID()
		}}
	}
	return goal{name: name, state: "ACTIVE", holds: func(now *sim.Frame) bool {
		instance, there := now.Store.Object(key)
		if !there || kro.DefinitionOf(key.Kind, now.Store) == nil {
			return false
		}
		state, _ := kro.StatusOf(instance)
		return state == kro.Active && kro.Seen(instance)
	}}
}
