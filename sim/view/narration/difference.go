package narration

import (
	"cmp"
	"slices"
	"time"
)

// Difference is where the stories of two runs part.
type Difference struct {
	At   time.Duration
	A, B *Moment // what each run has there; nil if it has nothing more that the other lacks
}

// FirstDifference returns the first moment that only one of two runs has, with the first such moment of the other. A moment that comes a few
// seconds later, or whose figures differ, is the same moment. It reports false if the runs tell the same story.
func FirstDifference(a, b *Narration) (Difference, bool) {
	d := Difference{A: firstAlone(a.Moments, b.Moments), B: firstAlone(b.Moments, a.Moments)}
	switch {
	case d.A == nil && d.B == nil:
		return d, false
	case d.B == nil, d.A != nil && d.A.At <= d.B.At:
		d.At = d.A.At
	default:
		d.At = d.B.At
	}
	return d, true
}

// firstAlone returns the first of the moments that has no counterpart among the others, or nil.
func firstAlone(moments, others []Moment) *Moment {
	const near = 10 * time.Second
	for i := range moments {
		m := &moments[i]
		gist := cmp.Or(m.gist, m.Text)
		if !slices.ContainsFunc(others, func(o Moment) bool { return (o.At-m.At).Abs() <= near && cmp.Or(o.gist, o.Text) == gist }) {
			return m
		}
	}
	return nil
}
