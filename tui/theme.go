package tui

import (
	"image/color"

	"charm.land/lipgloss/v2"

	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// theme holds every colour and sign of the program. Whatever a colour says, a sign or a word says too, so nothing is lost without colours.
type theme struct {
	plain, faint, strong, title, key, cursor, border, focused, good, warn, bad lipgloss.Style

	states map[story.State]lipgloss.Style
	marks  map[story.MarkKind]lipgloss.Style
	term   lipgloss.Style // for the newest term of a raft group; older terms are faint

	revisions []style // filled areas; they repeat

	styles paneStyles // the same, in the form that panes use
}

// The palette. Each colour has one meaning everywhere. The first shade is for a light background, the second for a dark one. The colours are close to
// the palette of Okabe and Ito, so people with red-green colour blindness can tell them apart.
var (
	green  = shade{"#00724f", "#2cc295"} // fine
	orange = shade{"#b34a00", "#f0a04b"} // attention: a warning, or a fault in force
	red    = shade{"#b0003a", "#ff6f91"} // broken
	blue   = shade{"#005f9e", "#56b4e9"} // the primary, or the leader
	purple = shade{"#8a3a75", "#dd9bc8"} // the newest term of raft
	grey   = shade{"#6c6c6c", "#8a8a8a"} // less important, or unused
	pale   = shade{"#d7e8f5", "#1d3a50"} // the background of the selection
)

// colourWords explain the colours in the help, in this order.
var colourWords = []struct {
	of   func(*paneStyles) style
	what string
}{
	{func(s *paneStyles) style { return s.good }, "green: healthy"},
	{func(s *paneStyles) style { return s.warn }, "orange: a warning, or a fault"},
	{func(s *paneStyles) style { return s.bad }, "red: broken"},
	{func(s *paneStyles) style { return s.states[story.Primary] }, "blue: the primary, or the leader"},
	{func(s *paneStyles) style { return s.newest }, "purple: the newest term of raft"},
}

type shade struct{ light, dark string }

// newTheme returns the theme for a background. Without colours it uses only signs and bold, faint and reversed text.
func newTheme(dark, colours bool) *theme {
	of := func(s shade) color.Color {
		switch {
		case !colours:
			return lipgloss.NoColor{}
		case dark:
			return lipgloss.Color(s.dark)
		}
		return lipgloss.Color(s.light)
	}
	in := func(s shade) lipgloss.Style { return lipgloss.NewStyle().Foreground(of(s)) }
	t := &theme{
		plain: lipgloss.NewStyle(), faint: in(grey), strong: lipgloss.NewStyle().Bold(true), title: lipgloss.NewStyle().Bold(true), key: lipgloss.NewStyle().Bold(true),
		border: in(grey), focused: lipgloss.NewStyle().Bold(true), good: in(green), warn: in(orange).Bold(true), bad: in(red).Bold(true),
		cursor: lipgloss.NewStyle().Reverse(true), term: in(purple),
		states: map[story.State]lipgloss.Style{
			story.Waiting: in(grey), story.Starting: in(grey), story.Serving: in(green), story.Primary: in(blue).Bold(true), story.Unready: in(orange),
			story.Ending: in(grey), story.Failed: in(red).Bold(true), story.Apart: in(grey), story.Broken: in(red),
		},
		marks: map[story.MarkKind]lipgloss.Style{
			story.FaultMark: in(orange).Bold(true), story.HealMark: in(green), story.ElectionMark: in(blue), story.SplitMark: in(orange), story.LossMark: in(red), story.RecoverMark: in(green),
			story.PassMark: in(green), story.FailMark: in(red).Bold(true),
		},
	}
	if colours {
		t.cursor = lipgloss.NewStyle().Background(of(pale)).Bold(true)
	} else {
		t.faint = t.faint.Faint(true)
	}
	for i, colour := range []shade{blue, orange, purple, green} {
		filled := colours || i%2 == 1 // without colours, this tells an old revision from a new one
		t.revisions = append(t.revisions, styleOf(in(colour).Bold(true).Reverse(filled)))
	}
	t.styles = paneStylesOf(t)
	return t
}

// revision returns the style of a StatefulSet's revision, by its number.
func (t *theme) revision(number int) style { return t.revisions[number%len(t.revisions)] }

// sign returns the one-cell sign of a state.
func sign(s story.State) string { return signs[s] }

var signs = map[story.State]string{
	story.Waiting: "○", story.Starting: "◔", story.Serving: "●", story.Primary: "★", story.Unready: "◐", story.Ending: "◌", story.Failed: "✗", story.Apart: "·",
	story.Broken: "✗",
}

// markSign returns the one-cell sign of a marked event.
func markSign(k story.MarkKind) string { return markSigns[k] }

var markSigns = map[story.MarkKind]string{
	story.FaultMark: "▼", story.HealMark: "△", story.ElectionMark: "◆", story.SplitMark: "◈", story.LossMark: "◇", story.RecoverMark: "✓", story.PassMark: "✓", story.FailMark: "✗",
}

// tones are the tones of moments and outcomes, from the least to the most urgent.
var tones = []narration.Tone{narration.Plain, narration.Good, narration.Warn, narration.Bad}

var toneSigns = map[narration.Tone]string{narration.Plain: "•", narration.Good: "✓", narration.Warn: "!", narration.Bad: "✗"}

// momentSign returns the one-cell sign of a moment.
func momentSign(m *narration.Moment) string {
	if m.Cause {
		return markSign(story.FaultMark)
	}
	return toneSigns[m.Tone]
}

// tone returns the style of a moment or an outcome.
func (t *theme) tone(of narration.Tone) style {
	switch of {
	case narration.Good:
		return t.styles.good
	case narration.Warn:
		return t.styles.warn
	case narration.Bad:
		return t.styles.bad
	}
	return t.styles.strong
}
