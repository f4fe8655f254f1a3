package rules

import (
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/software"
)

// waitsAgain finds ordered sets that do not come back after all their pods have ended, because a member waits for others: the setting
// waitsAfterStop says how. One without a volume starts over, and waits for nobody.
func (s *subject) waitsAgain() []Spot {
	_, kind := s.Recognised(s.Set)
	if s.text(fact.WaitsAfterStop) == "" || kind == software.Alone || !s.claims() {
		return nil
	}
	ask, hook := MainContainer(s.Set).ReadinessProbe, s.waitsInHook()
	if !hook && (ask == nil || s.firstBegins() || s.pings(ask)) {
		return nil
	}
	found := one("spec.podManagementPolicy", "after all pods have stopped, "+s.Pod(0)+" may need the others to become Ready, but they are created only when it is Ready", "podManagementPolicy: Parallel")
	found[0].Why = s.text(fact.WaitsAfterStop) + " If that includes other pods, the set does not come back after all its pods are deleted."
	found[0].heed = s.foundsSeveral()
	if s.Divides() {
		found[0].Shows = []string{"all-deleted", "shutdown"}
	}
	if hook {
		found[0].heed = "In a new cluster, nodes that start at the same time may not find the node they should join: make this change after the cluster has formed."
	}
	return found
}

// foundsSeveral is what to see to before the members of a set may start at the same time; "" is nothing.
func (s *subject) foundsSeveral() string { return s.text(fact.HeedParallel) }
