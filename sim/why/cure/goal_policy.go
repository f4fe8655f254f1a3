package cure

import (
	"statefulsim/scenarios/objects/policy"
	"statefulsim/sim"
	"statefulsim/sim/why/internal/stuck"
)

// allowedGoal is that what a NetworkPolicy has held up works again. If nothing has failed yet, it is enough that the connections are allowed.
func (s *origin) allowedGoal(want stuck.AllowedGoal) goal {
	if want.Behind != nil {
		return s.goalOf(want.Behind)
	}
	return goal{name: "every blocked connection", words: "is allowed", still: "is still blocked", holds: func(now *sim.Frame) bool {
		return !policy.In(now.Store.Objects, s.Rec.Scenario.Partial).Bars(want.Connections)
	}}
}
