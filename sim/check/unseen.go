package check

import (
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// assumeSettings says which settings of the sets are not known, and what is assumed of them.
func (b *baseScenario) assumeSettings() {
	for i := range b.Sets {
		if s := &b.Sets[i]; b.Unseen(s) != "" {
			b.assume("%s keeps its data on its volumes and listens where these files say: %s", s.Name, b.Unseen(s))
		}
	}
}

// unseen are the sets whose drills rest on that.
func (b *baseScenario) unseen() (names []string) {
	for i := range b.Sets {
		if s := &b.Sets[i]; b.Unseen(s) != "" {
			names = append(names, trace.Name(s.Namespace, s.Name))
		}
	}
	return names
}

// unrecognised are the sets with volumes whose program is not known: no drill shows what becomes of their data.
func (b *baseScenario) unrecognised() (names []string) {
	for i := range b.Sets {
		if s := &b.Sets[i]; s.Replicas > 0 && !s.Said && rules.ProgramOf(rules.MainContainer(s)) == nil && b.Outlives(s) {
			names = append(names, trace.Name(s.Namespace, s.Name))
		}
	}
	return names
}
