package tui

import (
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/view/narration"
)

// begin shows a new story just before its first fault, or at its present.
func (m *model) begin(t *indexedStory) {
	m.story = t
	at, advice := t.told.Start(), "space plays, m jumps to what happens next"
	if t.running {
		at, advice = t.end(), "the cluster is running; press : for kubectl and faults, or ? for things to try"
	}
	m.goTo(at)
	m.choose(m.firstThing())
	m.say(hint, advice)
}

// toMoment goes to the next or the previous moment. The outcome follows the last one.
func (m *model) toMoment(back bool) {
	m.player.stop()
	next, ok := m.nextMoment(back)
	if ok {
		m.followAction(next.At-1, next.At)
	}
	switch e := m.story.Event(next.Seq); {
	case ok && e != nil && e.At == next.At:
		m.look(next.At, next.Seq)
	case ok:
		m.goTo(next.At)
	case back:
		m.say(hint, "this is where the story begins")
	case m.isLive():
		m.goTo(m.story.end())
		m.say(hint, thePresent)
	default:
		m.goTo(m.story.end())
		m.say(hint, atTheEnd)
	}
}

const atTheEnd = "the end: r shows the result, space lets time continue, g goes back"

// nextMoment returns the nearest moment of the stories on the screen.
func (m *model) nextMoment(back bool) (next narration.Moment, found bool) {
	for _, t := range m.shownStories() {
		if n, ok := t.told.Next(m.view.at, back); ok && (!found || (n.At-m.view.at).Abs() < (next.At-m.view.at).Abs()) {
			next, found = n, true
		}
	}
	return next, found
}

// shownStories returns the story, and the earlier one while the two are compared.
func (m *model) shownStories() []*indexedStory {
	if m.beside.on && m.beside.was != nil {
		return []*indexedStory{m.story, m.beside.was}
	}
	return []*indexedStory{m.story}
}

// captionLength returns how many lines the longest caption of the story needs, so that the panes stay in place while it plays.
func (m *model) captionLength() int {
	const least, plenty = 3, 100
	switch {
	case m.session == nil || m.chooser != nil || m.beside.on:
		return 0
	case m.story == nil || m.isLive():
		return least
	}
	known := &m.story.longest
	if known.width != m.width {
		lines := func(at time.Duration) int { return len(m.theme.caption(m.story, at, m.width-2, plenty)) }
		known.width, known.lines = m.width, max(least, lines(0), lines(m.story.end()))
		for _, moment := range m.story.told.Moments {
			known.lines = max(known.lines, lines(moment.At))
		}
	}
	return known.lines
}

// outcomeLength returns how many lines the outcome needs in the caption, or 0 if that does not show it.
func (m *model) outcomeLength() int {
	if m.story == nil || m.isLive() || m.view.at < m.story.end() {
		return 0
	}
	return m.theme.outcomeRows(m.story, m.width-2)
}

// outcomeRows counts the rows of a headline and its figures.
func (t *theme) outcomeRows(s *indexedStory, width int) int {
	return len(t.headline(&s.told.Outcome, width)) + len(t.figures(&s.told.Outcome, width))
}

// captionLines returns the lines above the panes, which tell the story.
func (m *model) captionLines() []string {
	r := m.layout.caption
	var rows []row
	switch {
	case m.story == nil || r.h == 0:
	case m.atPresent():
		rows = m.latest(r.w-2, r.h)
	default:
		rows = m.theme.caption(m.story, m.view.at, r.w-2, r.h)
	}
	lines := make([]string, r.h)
	for y := range lines {
		line := row{gap(1)}
		if y < len(rows) {
			line = append(line, rows[y]...)
		}
		lines[y] = line.paint(r.w)
	}
	return lines
}

// caption says what has just happened and what comes next, in at most height rows. At the end of the run it gives the outcome.
func (t *theme) caption(s *indexedStory, at time.Duration, width, height int) []row {
	if at >= s.end() {
		figures := clipped(t.figures(&s.told.Outcome, width), max(height-1, 1))
		rows := append(clipped(t.headline(&s.told.Outcome, width), max(height-len(figures), 1)), figures...)
		told := t.told(&s.told.Outcome, width)
		if told != nil && len(rows)+len(told) > height { // cut short, it could lose how many rules were not judged
			told = wrap(gap(2), t.styles.faint, "r shows whether anybody would have been told", width)
		}
		return append(rows, clipped(told, height-len(rows))...)
	}
	var now []row
	for _, moment := range s.told.Current(at) {
		now = append(now, t.moment(s, &moment, width)...)
	}
	if now == nil {
		now = wrap(piece{}, t.styles.strong, s.Rec.Scenario.Title, width)
	}
	now = clipped(now, height-1)
	return append(now, clipped(wrap(piece{}, t.styles.faint, coming(s, at), width), height-len(now))...)
}

// coming says what happens next, and when.
func coming(s *indexedStory, at time.Duration) string {
	if next, ok := s.told.Next(at, false); ok {
		return "next, in " + words.Span(next.At-at) + ": " + next.Text
	}
	if s.running {
		return "nothing more in the " + words.Span(s.end()-at) + " after this"
	}
	return "next, in " + words.Span(s.end()-at) + ": The run ends."
}

// moment shows a moment with its sign and its time.
func (t *theme) moment(s *indexedStory, m *narration.Moment, width int) []row {
	look := t.tone(m.Tone)
	return wrap(say(look, momentSign(m)+" "+words.Clock(m.At, s.Rec.Virtual)+"  "), look, m.Text, width)
}

// headline shows what happened to the database, in its own colour.
func (t *theme) headline(o *narration.Outcome, width int) []row {
	return wrap(say(t.tone(o.Tone), toneSigns[o.Tone]+" "), t.tone(o.Tone), o.Headline, width)
}

// figures shows the figures of an outcome, as many in a row as fit.
func (t *theme) figures(o *narration.Outcome, width int) (rows []row) {
	for _, f := range o.Figures {
		figure := row{gap(2), say(t.styles.faint, f.Label+": "), say(t.tone(f.Tone), f.Value)}
		if last := len(rows) - 1; last >= 0 && rows[last].cells()+figure.cells() <= width {
			rows[last] = append(rows[last], figure...)
		} else {
			rows = append(rows, figure)
		}
	}
	return rows
}

// clipped keeps the first n rows, and marks the last one if others were left out.
func clipped(rows []row, n int) []row {
	if n <= 0 {
		return nil
	}
	if len(rows) <= n {
		return rows
	}
	return append(rows[:n-1:n-1], append(slices.Clone(rows[n-1]), say(style{}, "…")))
}

// brief returns as much of an outcome as fits without being cut: whole sentences of the headline, or else the figure that gives it its tone.
func brief(o *narration.Outcome, width int) string {
	for n := len(o.Sentences); n > 0; n-- {
		if text := strings.Join(o.Sentences[:n], " "); cells(text) <= width {
			return text
		}
	}
	for _, f := range o.Figures {
		if text := f.Label + ": " + f.Value; f.Tone == o.Tone && cells(text) <= width {
			return text
		}
	}
	return "r shows it"
}
