package cure

import (
	"statefulsim/controller/addon/kro"
	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/why"
)

// instanceGoal is that kro has deleted an instance, or has made all that its present spec asks for.
func instanceGoal(f *why.Finding, name string) goal {
	key := store.KeyOf(f.Instance)
	if f.Deleted {
		return goal{name: name, state: "gone", holds: func(now *sim.Frame) bool {
			instance, there := now.Store.Object(key)
			return !there || instance.GetUID() != f.Instance.GetUID()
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
