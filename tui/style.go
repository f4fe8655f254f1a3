package tui

import (
	"strings"

	"charm.land/lipgloss/v2"

	"statefulsim/sim/view/story"
)

// style is a lipgloss.Style, prepared for many short pieces of text as the escape sequences before and after them.
type style struct{ on, off string }

// paneStyles are the styles of a theme in the form that panes use.
type paneStyles struct {
	plain, faint, strong, title, good, warn, bad, cursor style
	newest                                               style // the newest term of a raft group

	states map[story.State]style
}

func paneStylesOf(t *theme) paneStyles {
	made := paneStyles{
		plain: styleOf(t.plain), faint: styleOf(t.faint), strong: styleOf(t.strong), title: styleOf(t.title), good: styleOf(t.good), warn: styleOf(t.warn),
		bad: styleOf(t.bad), cursor: styleOf(t.cursor), newest: styleOf(t.term), states: map[story.State]style{},
	}
	for state, style := range t.states {
		made.states[state] = styleOf(style)
	}
	return made
}

// styleOf splits a style into what it puts before and after a text.
func styleOf(s lipgloss.Style) style {
	on, off, _ := strings.Cut(s.Render("x"), "x")
	return style{on, off}
}

// term returns the style of a raft term, given the newest term of the group.
func (i *paneStyles) term(n, newest uint64) style {
	if n < newest {
		return i.faint
	}
	return i.newest
}
