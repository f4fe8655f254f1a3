package check

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim"
	"statefulsim/sim/invariants"
)

// spell is a time in which a client's requests to one part of the data failed or waited.
type spell struct {
	from, until time.Duration
	open        bool // none has succeeded since
}

// partial is the worst outage that a client had of any part of the data.
type partial struct {
	seconds float64
	open    bool
	share   int // of the parts that it asked meanwhile, those with an outage, in percent; 0 if it had none
}

// partOutage finds the longest time in which one part did not serve a client. Other parts may have answered all the while.
func partOutage(from time.Duration, rec *sim.Recording, client int) partial {
	asked := map[string][]sim.Request{}
	for _, r := range rec.Requests {
		if r.Client == client && r.Part != "" && r.Until > from && from > 0 {
			asked[r.Part] = append(asked[r.Part], r)
		}
	}
	spells := map[string][]spell{}
	var all []spell
	for part, requests := range asked {
		spells[part] = spellsOf(requests, rec.RecoveredAt == 0)
		all = append(all, spells[part]...)
	}
	if all == nil {
		return partial{}
	}
	last := map[bool]int{true: 1}
	worst := slices.MaxFunc(all, func(a, b spell) int {
		return cmp.Or(last[a.open]-last[b.open], cmp.Compare(a.until-a.from, b.until-b.from), cmp.Compare(a.from, b.from))
	})
	hit, of := 0, 0
	for part, requests := range asked {
		switch {
		case slices.ContainsFunc(spells[part], worst.like):
			hit, of = hit+1, of+1
		case slices.ContainsFunc(requests, func(r sim.Request) bool { return r.From >= worst.from && r.From <= worst.until }):
			of++
		}
	}
	return partial{tenths(worst.until - worst.from), worst.open, percent(hit, of)}
}

// like reports whether another spell belongs to the same outage: it covers a good part of this one, and not only a failover at its beginning.
func (s spell) like(other spell) bool {
	return other.open == s.open && 3*(min(s.until, other.until)-max(s.from, other.from)) >= s.until-s.from
}

// spellsOf finds the outages in the requests to one part. unwell tells that the run has not recovered. A request that fails may wait out its timeout
// although the part is back, so only its beginning counts.
func spellsOf(requests []sim.Request, unwell bool) (spells []spell) {
	slices.SortStableFunc(requests, func(a, b sim.Request) int { return cmp.Compare(a.From, b.From) })
	var now spell
	var served time.Duration
	end := func() {
		if now.until-now.from > unnoticed {
			spells = append(spells, now)
		}
		now = spell{}
	}
	for _, r := range requests {
		switch {
		case r.From < served:
		case r.Outcome != invariants.Acknowledged:
			now.from, now.until = cmp.Or(now.from, r.From), r.From
		default:
			if served = r.Until; r.Until-r.From > unnoticed {
				now.from, now.until = cmp.Or(now.from, r.From), r.Until
			}
			end()
		}
	}
	now.open = unwell && now.until-now.from > unserved
	end()
	return spells
}
