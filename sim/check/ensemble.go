package check

import (
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/check/rules"
)

// leaveStrangers lets a set run by itself if the one that it would join runs something else, as it does after --runs.
func (b *baseScenario) leaveStrangers() {
	for i := range b.Sets {
		s := &b.Sets[i]
		for _, head := range b.Ensemble(s) {
			joins := slices.Contains(strings.Split(s.Runs, ","), "joins="+head.Name)
			if joins && !s.Said && rules.ProcessOf(head.Runs).Software() != rules.ProcessOf(s.Runs).Software() {
				_, kind := b.Recognised(s)
				s.Runs = Fallback(kind, s.Replicas)
			}
		}
	}
}

// assumeEnsembles says which sets are the members of one database. Without a model, the simulation elects a leader in each of them.
func (b *baseScenario) assumeEnsembles() {
	for i := range b.Sets {
		switch all := b.Ensemble(&b.Sets[i]); {
		case len(all) < 2 || all[0] != &b.Sets[i] || !all[0].Stores():
		case all[0].Divides(), all[0].Modelled() && rules.ProcessOf(all[0].Runs).Kind != "mongo":
			b.assume("%s are one database of %d members", namesOf(all), membersOf(all))
		case all[0].Modelled():
			b.assume("%s are one database of %d members, including the arbiters", namesOf(all), membersOf(all))
		default:
			b.assume("%s are one database of %d members, according to their member lists; sim runs one cluster per set. A failure does not count if its only cause is one set losing its own majority. Outages may be shorter than the card says",
				namesOf(all), membersOf(all))
		}
	}
}

func namesOf(sets []*rules.Set) string {
	names := make([]string, len(sets))
	for i, s := range sets {
		names[i] = s.Name
	}
	return words.And(names)
}

func membersOf(sets []*rules.Set) (n int) {
	for _, s := range sets {
		n += s.Replicas
	}
	return n
}
