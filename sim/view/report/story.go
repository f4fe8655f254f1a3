package report

import (
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// narrated tells a run in the sentences that all views share.
func narrated(rec *record.Recording) *narration.Narration { return narration.Of(story.Of(rec)) }

// toned returns a text in the colour of a tone.
func toned(tone narration.Tone, s string) piece {
	return piece{s, map[narration.Tone]string{narration.Good: "\x1b[32m", narration.Warn: "\x1b[33m", narration.Bad: "\x1b[31m"}[tone]}
}

// headline returns what happened to the database, in its own colour.
func headline(o *narration.Outcome) piece {
	return piece{o.Headline, bold("").style + toned(o.Tone, "").style}
}

// result returns the word for a scenario as a test. A problem that was reproduced, or not checked, is no reason for green.
func result(word string) piece {
	switch word {
	case narration.Pass:
		return good(word)
	case narration.Reproduced, narration.Unchecked:
		return bold(word)
	}
	return bad(word)
}

// story writes what happened to the database: the headline, the figures, and the moments below the title of the scenario.
func (p *page) story(rec *record.Recording, n *narration.Narration, whole bool) {
	p.put(headline(&n.Outcome))
	p.figures(n.Outcome.Figures)
	p.heading(subject(rec))
	p.moments(n.Moments, rec.Virtual, whole)
}

// subject names a run, and what runs in it.
func subject(rec *record.Recording) string {
	return titleOf(rec) + because(rec.Scenario.Title) + aside(rec.Scenario.Lineup().String())
}

// figures writes the numbers of an outcome on one line, or one below the other if they do not fit.
func (p *page) figures(all []narration.Figure) {
	var line []piece
	width, gap := 0, ""
	for _, f := range all {
		line = append(line, plain(gap+f.Label+": "), toned(f.Tone, f.Value))
		width, gap = width+columns(gap+f.Label+": "+f.Value), "   "
	}
	if len(all) > 0 && width <= p.room() {
		p.put(line...)
		return
	}
	for _, f := range all {
		p.put(plain(f.Label+": "), toned(f.Tone, f.Value))
	}
}

// moments writes the story of a run of this length. Unless it is to be whole, it leaves out the minor moments.
func (p *page) moments(all []narration.Moment, length time.Duration, whole bool) {
	all, hidden := listed(withoutAlerts(all), whole)
	width := clockWidth(all, length)
	for i := range all {
		p.put(faint("  "+rightAligned(words.Clock(all[i].At, length), width)+"  "), sentenceOf(&all[i]))
	}
	p.hidden(hidden)
}

// listed returns the moments that a story lists, and how many it hides.
func listed(all []narration.Moment, whole bool) (some []narration.Moment, hidden int) {
	if whole {
		return all, 0
	}
	some = narration.Major(all)
	return some, len(all) - len(some)
}

// hidden says that a story has more moments.
func (p *page) hidden(n int) {
	if n > 0 {
		p.put(faint("  … and " + words.Count(n, "minor moment") + "; -v shows all"))
	}
}

// sentenceOf returns the text of a moment. Causes are bold, and consequences have the colour of their tone.
func sentenceOf(m *narration.Moment) piece {
	if m.Cause {
		return bold(m.Text)
	}
	return toned(m.Tone, m.Text)
}

// clockWidth returns how many columns the times of the moments need.
func clockWidth(all []narration.Moment, length time.Duration) (width int) {
	for i := range all {
		width = max(width, columns(words.Clock(all[i].At, length)))
	}
	return width
}

func rightAligned(s string, width int) string {
	return strings.Repeat(" ", max(width-columns(s), 0)) + s
}
