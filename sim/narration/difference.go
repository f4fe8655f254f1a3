package narration

import (
	"slices"
	"time"

	"statefulsim/controller/lazy"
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
		text := gist(m.Text)
		if !slices.ContainsFunc(others, func(o Moment) bool { return (o.At-m.At).Abs() <= near && gist(o.Text) == text }) {
			return m
		}
	}
	return nil
}

// figures matches a number that stands alone, unlike the ordinal of a pod.
var figures = lazy.Regexp(` \d[\d.,]*`)

// asides matches what a sentence adds about its subject.
var asides = lazy.Regexp(` \([^)]*\)|(?i:the (?:primary|leader) )\b`)

// gist returns what two sentences about the same thing have in common.
func gist(text string) string { return withoutFigures(asides.ReplaceAllString(text, "")) }

func withoutFigures(text string) string { return figures.ReplaceAllString(text, " #") }
