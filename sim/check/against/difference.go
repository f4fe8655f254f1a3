package against

import (
	"slices"

	"statefulsim/sim/check"
	"statefulsim/sim/internal/measure"
)

// difference is one cost of a drill in both versions.
type difference struct{ was, is check.Cost }

// Kinds of findings.
const (
	Worse  = "worse"
	Better = "better"
	News   = "new"
)

// effect is what the change does to the cost.
func (d difference) effect() measure.Effect { return measure.Judge(d.was.Outcome(), d.is.Outcome()) }

func (d difference) timed() bool {
	return d.is.Aspect == check.Outage || d.is.Aspect == check.Refusal
}

// direction returns Worse or Better, or "" if the costs are alike. A cost that is not simulated in every run may be higher than it seems, so nothing exceeds it.
func (d difference) direction() string {
	switch {
	case d.effect().Worse() && !d.was.Unsure:
		return Worse
	case d.effect().Better() && !d.is.Unsure:
		return Better
	}
	return ""
}

// gravity is less for what matters more. Writes matter more than reads.
func (d difference) gravity() int {
	rank := int(measure.LosesData - max(d.effect().Adds, d.effect().Relieves))
	if d.is.Aspect == check.Refusal {
		rank++ // open connections still work
	}
	if d.timed() && !d.is.Writes {
		return 2*rank + 1
	}
	return 2 * rank
}

// differences returns how a drill differs, the gravest first. That one decides: a drain that is now refused is not better because it stops no writes.
func differences(costs [2][]check.Cost, drill string) (all []difference) {
	for _, is := range costs[now] {
		if was, found := counterpart(is, costs[old], costs[now]); is.Drill == drill && found && (difference{was, is}).direction() != "" {
			all = append(all, difference{was, is})
		}
	}
	slices.SortStableFunc(all, func(a, b difference) int { return a.gravity() - b.gravity() })
	return all
}

// counterpart finds a cost among those of another version: that of the same Service, or else of one that is used alike and that the own version lacks.
func counterpart(c check.Cost, others, own []check.Cost) (found check.Cost, is bool) {
	for _, other := range others {
		if other.Drill != c.Drill || other.Aspect != c.Aspect || other.Writes != c.Writes {
			continue
		}
		if other.Service == c.Service {
			return other, true
		}
		if !is && !has(own, other.Service) && !has(others, c.Service) {
			found, is = other, true
		}
	}
	return found, is
}

func has(costs []check.Cost, service string) bool {
	return slices.ContainsFunc(costs, func(c check.Cost) bool { return c.Service == service })
}

// among returns the same cost in other runs of both versions.
func (d difference) among(before, after []check.Cost) (other difference, found bool) {
	was, had := counterpart(d.was, before, []check.Cost{d.was})
	is, has := counterpart(d.is, after, []check.Cost{d.is})
	return difference{was, is}, had && has
}
