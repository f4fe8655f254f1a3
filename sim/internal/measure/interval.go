package measure

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/record"
)

// Interval is a period of a run.
type Interval struct {
	From, Until time.Duration
	Open        bool // it was not over when the observation ended, at Until
}

// Length returns how long the interval has lasted.
func (i Interval) Length() time.Duration { return i.Until - i.From }

// WithoutPrimary returns the intervals from an instant to the end of a run in which none of the primaries served.
func WithoutPrimary(primaries []record.Primary, from, end time.Duration) (all []Interval) {
	primaries = slices.Clone(primaries)
	slices.SortFunc(primaries, func(a, b record.Primary) int { return cmp.Compare(a.From, b.From) })
	for _, p := range primaries {
		if p.From > from {
			all = append(all, Interval{From: from, Until: p.From})
		}
		from = max(from, p.Until)
	}
	if from < end {
		all = append(all, Interval{From: from, Until: end, Open: true})
	}
	return all
}
