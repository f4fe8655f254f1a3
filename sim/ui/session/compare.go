package session

import (
	"slices"
	"time"

	"statefulsim/sim/view/narration"
)

// Parting returns the first difference worth seeing between the run before the last command and the run with it. The user knows the command, so
// this is its first consequence. If the stories have the same consequences, Parting returns the instant of the command and false.
func (s *Session) Parting(was, now *narration.Narration) (at time.Duration, differ bool) {
	if commands := s.Commands(); len(commands) > 0 {
		at = commands[len(commands)-1].At
	}
	consequences := func(n *narration.Narration) *narration.Narration {
		return &narration.Narration{Moments: slices.DeleteFunc(slices.Clone(n.Moments), func(m narration.Moment) bool { return m.Cause || m.At < at })}
	}
	if d, ok := narration.FirstDifference(consequences(was), consequences(now)); ok {
		return d.At, true
	}
	return at, false
}
