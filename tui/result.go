package tui

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"statefulsim/sim/view/narration"
)

// showResult opens the whole story: the outcome, its figures, the checks that failed, and every moment.
func (m *model) showResult() tea.Cmd {
	title := "result"
	if m.isLive() {
		title = "result so far"
	}
	m.read(&reader{title: title, draw: func(m *model, width int) []row {
		t, o := m.theme, &m.story.told.Outcome
		rows := append(t.headline(o, width), t.figures(o, width)...)
		if m.story.lineup != "" {
			rows = append(rows, wrap(say(t.styles.faint, "  What runs: "), t.styles.plain, m.story.lineup, width)...)
		}
		rows = append(rows, t.told(o, width)...)
		rows = append(append(rows, nil), m.checks(width)...)
		rows = append(rows, nil)
		rows = append(rows, m.allMoments(width)...)
		return append(rows, t.later(m.story.told, width)...)
	}})
	m.clock.wantsRules = m.session.Live() && m.o.HasRules != nil && m.o.HasRules(m.story.world.Rec.Scenario)
	return nil
}

func (m *model) allMoments(width int) (rows []row) {
	for i := range m.story.told.Moments {
		rows = append(rows, m.theme.moment(m.story, &m.story.told.Moments[i], width)...)
	}
	return rows
}

// told shows whether anybody would have been told, if the run was judged by alerting rules.
func (t *theme) told(o *narration.Outcome, width int) []row {
	if o.Told.Text == "" {
		return nil
	}
	return wrap(say(t.tone(o.Told.Tone), toneSigns[o.Told.Tone]+" "), t.tone(o.Told.Tone), o.Told.Text, width)
}

// later shows what monitoring does after the end of the run.
func (t *theme) later(n *narration.Narration, width int) []row {
	if len(n.Later) == 0 {
		return nil
	}
	rows := append([]row{nil}, wrap(piece{}, t.styles.faint, n.LaterTitle(), width)...)
	for _, m := range n.Later {
		rows = append(rows, wrap(say(t.tone(m.Tone), momentSign(&m)+" "+n.LateClock(m.At)+"  "), t.tone(m.Tone), m.Text, width)...)
	}
	return rows
}

// checks shows the result of the scenario as a test, and names each expectation and invariant that failed.
func (m *model) checks(width int) []row {
	styles, o := &m.theme.styles, &m.story.told.Outcome
	var rows []row
	switch {
	case !m.isLive() && !m.session.Changed():
		rows = wrap(say(styles.strong, o.Shown+"  "), styles.faint, o.Aside, width)
	case m.session.Changed() && len(m.session.Base.Expect) > 0:
		rows = wrap(piece{}, styles.faint, "You have changed the run, so the scenario's expectations do not judge it.", width)
	}
	return append(rows, m.failures(width)...)
}

// failures names each expectation and invariant that failed.
func (m *model) failures(width int) (rows []row) {
	styles := &m.theme.styles
	failed := func(what, name, message string) {
		rows = append(rows, wrap(say(styles.bad, "✗ "), styles.bad, what+": "+name, width)...)
		for line := range strings.Lines(message) {
			rows = append(rows, wrap(gap(4), styles.plain, strings.TrimSpace(line), width)...)
		}
	}
	for _, e := range m.story.Rec.Expectations {
		if !e.Passed && !e.Open {
			failed("expectation not met", e.Name, e.Message)
		}
	}
	for _, v := range m.story.Rec.Violations {
		failed("invariant violated", v.Invariant, v.Message)
	}
	return rows
}
