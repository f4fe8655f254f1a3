package explore

import (
	"statefulsim/scenarios"
	"statefulsim/sim/explore/schedule"
)

// shrink makes a scenario as short as possible while it still violates the same invariant.
func (t *trial) shrink(s *scenarios.Scenario, invariant string) *scenarios.Scenario {
	return Shrink(s, func(smaller *scenarios.Scenario) bool {
		if t.over() {
			return false
		}
		o := t.run(smaller)
		return o.err == nil && o.violation != nil && o.violation.Invariant == invariant
	})
}

// Shrink makes a drawn scenario as short as possible while it still fails: see schedule.Shrink.
func Shrink(s *scenarios.Scenario, fails func(*scenarios.Scenario) bool) *scenarios.Scenario {
	return schedule.Shrink(s, fails)
}

// over reports whether another run would be useless.
func (t *trial) over() bool { return t.ctx.Err() != nil || t.host != nil }
