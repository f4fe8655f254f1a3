package check

import (
	"fmt"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// assumeEnsembles says which sets are the members of one database. Without a model, the simulation elects a leader in each of them.
func (b *baseScenario) assumeEnsembles() {
	for i := range b.Sets {
		switch all := b.Ensemble(&b.Sets[i]); {
		case len(all) < 2 || all[0] != &b.Sets[i] || !all[0].Stores():
		case all[0].Divides():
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

// hasMajority reports whether a set is a part of a database most of whose members run at the end of a run, and says so.
func (b *Suite) hasMajority(s *rules.Set, rec *sim.Recording) (told string, has bool) {
	all := b.base.Ensemble(s)
	if len(all) < 2 || !s.Stores() || s.Divides() || len(rec.Frames) == 0 {
		return "", false
	}
	up := 0
	for _, part := range all {
		for m := range part.Replicas {
			id := trace.Name(part.Namespace, part.Pod(m))
			if slices.ContainsFunc(rec.Frames[len(rec.Frames)-1].Members, func(p sim.MemberState) bool { return p.Pod == id }) {
				up++
			}
		}
	}
	return fmt.Sprintf("%s are one database and %d of its %d members are running", namesOf(all), up, membersOf(all)), 2*up > membersOf(all)
}

// spared says why a run does not speak against the manifests although somebody is not served at its end: the sets behind that are parts of a database that has its
// majority. It is "" if something else is wrong, too.
func (b *Suite) spared(r *Result, rec *sim.Recording, refusal *sim.Event) (why string) {
	if r.Verdict != No {
		return ""
	}
	fine := map[*rules.Set]bool{}
	for i := range b.base.Sets {
		s := &b.base.Sets[i]
		if told, has := b.hasMajority(s, rec); has {
			why, fine[s] = told, true
		}
	}
	if len(fine) == 0 {
		return ""
	}
	without, lacking := *r, ""
	without.Services = slices.Clone(r.Services)
	for i := range without.Services {
		without.Services[i].Down = without.Services[i].Down && !b.servedBy(fine, without.Services[i].Name)
	}
	if r.Deserted != "" {
		_, lacking = b.deserted(rec, fine)
	}
	if without.judge(rec, refusal, lacking); !without.Survived() {
		return ""
	}
	return why
}

// servedBy reports whether one of some sets stands behind a Service that has clients.
func (b *Suite) servedBy(sets map[*rules.Set]bool, service string) bool {
	for s := range sets {
		if slices.ContainsFunc(b.base.clients, func(c client) bool {
			return trace.Name(c.service.Namespace, c.service.Name) == service && s.Serves(c.service)
		}) {
			return true
		}
	}
	return false
}
