package rules

import (
	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/scenarios/software/profile/fact"
)

// oneIdentity says what keeps more members from joining the only one: the manifests give all pods one value of the settings that the profile
// lists in ownSettings. It is "" if nothing is known.
func (s *subject) oneIdentity(more *Set) string {
	if names := settingOf(s.Manifests, more, fact.OwnSettings); len(names) > 0 {
		return "each replica needs its own " + words.And(names)
	}
	return ""
}

// noTwin finds a lone server of a kind whose replicas each do the whole job, by the setting withoutTwin.
func noTwin(s *subject) []Spot {
	says := s.text(fact.WithoutTwin)
	if says == "" || identity.Replicas(s.StatefulSet) != 1 {
		return nil
	}
	found := one("spec.replicas", "there is one replica, so "+says, "")
	if _, kind := s.Recognised(s.Set); kind.Collects() {
		found[0].YAML = "replicas: 2    # each collects the same data separately"
		if s.anyone() {
			found[0].heed = "The new pod has no history, and a Service sends each query to either pod. Point dashboards at one pod, or merge both with a querier."
			found[0].Unknown = "which pod your dashboards should query"
		}
	}
	return found
}
