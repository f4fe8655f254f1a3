package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/view/narration"
)

// Difference is the first difference between the stories of two runs that is worth seeing.
type Difference struct {
	AtSeconds float64 `json:"atSeconds"`
	Pair[StoryMoment]
}

// differenceOf returns nil if both runs tell the same story.
func differenceOf(a, b *narration.Narration) *Difference {
	d, differ := narration.FirstDifference(a, b)
	if !differ {
		return nil
	}
	told := func(m *narration.Moment) *StoryMoment {
		if m == nil {
			return nil
		}
		return new(storyMoment(*m))
	}
	return &Difference{d.At.Seconds(), Pair[StoryMoment]{told(d.A), told(d.B)}}
}

// names returns what tells the runs apart: "A (bug)" and "B (cure)", or only the letters.
func (c *Comparison) names() [2]string {
	names := sides
	for i := range names {
		switch r, other := &c.Runs[i], &c.Runs[1-i]; {
		case r.Scenario != other.Scenario:
			names[i] += aside(strings.TrimSuffix(r.Scenario+", "+r.Variant, ", "))
		case r.Variant != other.Variant:
			names[i] += aside(r.Variant)
		}
	}
	return names
}

// length returns that of the longer run, so that both have the same clock.
func (c *Comparison) length() time.Duration { return max(c.Runs[0].length, c.Runs[1].length) }

// headlines writes what happened in each run, and the first difference.
func (p *page) headlines(c *Comparison) {
	for i, name := range c.names() {
		p.hang(bold(name+": "), headline(&c.Runs[i].story.Outcome))
		p.told(&c.Runs[i].story.Outcome)
	}
	p.gap()
	d := c.FirstDifference
	switch {
	case d == nil && c.Drift == nil && c.Parting == nil:
		p.put(plain("The runs are the same."))
	case d == nil:
		p.put(plain("The same things happen in both runs. Only times and details differ."))
	default:
		p.put(bold("First difference, at " + words.Clock(duration(d.AtSeconds), c.length())))
		for i, m := range []*StoryMoment{d.First, d.Second} {
			p.put(bold("  "+sides[i]+"  "), c.differing(m, i))
		}
	}
}

// differing returns the moment that one side has at the first difference, with its time if that is later.
func (c *Comparison) differing(m *StoryMoment, side int) piece {
	if m == nil {
		return faint("This does not happen in " + sides[side] + ".")
	}
	at := func(seconds float64) string { return words.Clock(duration(seconds), c.length()) }
	if at(m.AtSeconds) != at(c.FirstDifference.AtSeconds) {
		return toned(m.Tone, "At "+at(m.AtSeconds)+": "+m.Text)
	}
	return toned(m.Tone, m.Text)
}

// figurePairs writes the figures of both runs.
func (p *page) figurePairs(c *Comparison) {
	a, b := &c.Runs[0].story.Outcome, &c.Runs[1].story.Outcome
	t := &table{}
	t.row(" ", sides[0], sides[1])
	for _, label := range labelsOf([]Row{{Outcome: *a}, {Outcome: *b}}) {
		t.styled(plain(label), figure(a, label), figure(b, label))
	}
	p.gap()
	p.table(t)
}

// merged puts the moments of two runs on one clock. Moments that are alike, and read the same on that clock, form one pair.
func merged(a, b []narration.Moment, length time.Duration) (all []Pair[narration.Moment]) {
	all = paired(a, b, func(m *narration.Moment) string { return words.Clock(m.At, length) + m.Text })
	slices.SortStableFunc(all, func(x, y Pair[narration.Moment]) int { return cmp.Compare(x.either().At, y.either().At) })
	return all
}

// leastForStories is the minimum width of a page on which each story has its own column.
const leastForStories = 80

// stories writes the moments of both runs on one clock. What both have takes the whole width.
func (p *page) stories(c *Comparison, whole bool) {
	a, b, length := c.Runs[0].story.Moments, c.Runs[1].story.Moments, c.length()
	if len(a)+len(b) == 0 {
		return
	}
	p.heading("What happened")
	width := clockWidth(slices.Concat(a, b), length)
	hidden := 0
	for _, pair := range merged(a, b, length) {
		if !whole && (pair.First == nil || pair.First.Minor) && (pair.Second == nil || pair.Second.Minor) {
			hidden++
			continue
		}
		at := faint("  " + rightAligned(words.Clock(pair.either().At, length), width) + "  ")
		m := pair.either()
		switch column := (p.width - columns(at.text)) / 2; {
		case pair.both():
			p.put(at, faint("both  "), sentenceOf(m))
		case p.width < leastForStories:
			p.put(at, faint(sides[which(pair)]+"     "), sentenceOf(m))
		case pair.First != nil:
			p.within(p.width-column, func() { p.put(at, faint("A     "), sentenceOf(m)) })
		default:
			p.put(at, faint(padded("", column)+"B  "), sentenceOf(m))
		}
	}
	p.hidden(hidden)
}

// within writes as if the page ended at this column.
func (p *page) within(width int, write func()) {
	defer func(whole int) { p.width = whole }(p.width)
	p.width = width
	write()
}
