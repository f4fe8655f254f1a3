package rules

import (
	"slices"

	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/software"
)

// StartsSealed reports whether the set's servers are known to wait for a person whenever they start.
func (m *Manifests) StartsSealed(s *Set) bool { return m.findings(s, "sealed-after-restart") != nil }

// Sealed is how a trouble of so many members ends for servers that start sealed, and do not run as their model. inTurn tells that each pod ends only when the one before is Ready.
func (m *Manifests) Sealed(s *Set, t software.Trouble, away int, inTurn bool) software.Outcome {
	restarts := []software.Trouble{software.Killed, software.Stopped, software.Emptied, software.AllKilled, software.AllDark, software.AllStopped, software.Restored}
	if !slices.Contains(restarts, t) || s.Modelled() || !m.StartsSealed(s) {
		return software.Outcome{}
	}
	_, kind := m.Recognised(s)
	needed := 1
	if inTurn && settingOf(m, s, fact.ReadyOnlyUnsealed) {
		away = 1 // the next one waits for the person, too
	}
	if kind.Votes {
		needed = s.Replicas/2 + 1
	}
	if s.Replicas-away < needed {
		return software.Outcome{Ends: software.Down, Says: "restarted pods are sealed, so no client is served until someone runs " + settingOf(m, s, fact.NeedsPerson) + " in them"}
	}
	return software.Outcome{Ends: software.ByHand, Says: "a restarted pod is sealed until someone runs " + settingOf(m, s, fact.NeedsPerson) + " in it"}
}
