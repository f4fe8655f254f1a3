package rules

import (
	"fmt"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/scenarios/software/profile/fact"
)

// streamsTogether reports whether the set's servers elect a leader among all of their peers.
func (s *subject) streamsTogether() bool { return s.text(fact.NeedsMajority) != "" }

// leaderless finds a set with too few pods for a majority of the peers that they are configured with.
func (s *subject) leaderless() []Spot {
	if !s.streamsTogether() {
		return nil
	}
	named, members := map[int]bool{}, identity.Replicas(s.StatefulSet)
	for _, p := range s.peers(s.Set) {
		if p.set == s.Name && p.ordinal >= 0 {
			named[p.ordinal] = true
		}
	}
	if 2*members > len(named) {
		return nil
	}
	found := within(s.container(), fmt.Sprintf("%s needs a majority of the %d servers in its configuration, but there %s "+
		"(fix: replicas: %[2]d, or no cluster there)",
		s.Program(s.Set).Name, len(named), words.Plural(members, "is 1 pod", fmt.Sprintf("are %d pods", members))), "")
	found[0].Why = "Without a majority, " + s.text(fact.NeedsMajority) + "."
	return found
}
