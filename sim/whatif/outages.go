package whatif

import (
	"statefulsim/controller/words"
	"statefulsim/sim/internal/measure"
)

// Outages counts the workloads that go down in some runs, for a headline. It has whether each stays down.
type Outages map[measure.Ref]bool

// Add notes one outage of a workload.
func (o Outages) Add(of measure.Ref, lasts bool) { o[of] = o[of] || lasts }

// String returns a clause such as "3 workloads go down, and 1 of them stays down".
func (o Outages) String() string {
	lasting := 0
	for _, lasts := range o {
		if lasts {
			lasting++
		}
	}
	text := words.Count(len(o), "workload") + words.Plural(len(o), " goes down", " go down")
	stay := words.Plural(lasting, "stays down", "stay down")
	switch lasting {
	case 0:
		return text + " for a while"
	case len(o):
		return text + " and " + stay
	}
	return text + ", and " + words.Thousands(lasting) + " of them " + stay
}
