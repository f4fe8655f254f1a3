package tui

import (
	"bytes"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why"
)

// answer carries out a request.
func (m *model) answer(r *command.Request) tea.Cmd {
	if r.Word == "for" {
		return m.lengthen(r.Longer)
	}
	if r.Word != "why" {
		m.showOutput(r)
		return nil
	}
	title := strings.TrimSpace("why "+r.About.Kind+" "+r.About.Name) + ", at " + m.view.clock(m.view.at)
	m.read(whyReader(trouble{Story: m.view.story, At: m.view.at, About: r.About, All: true}, title))
	return nil
}

// askWhy explains what is stuck.
func (m *model) askWhy() {
	t := session.Why(m.story.Story, m.story.told, m.view.at, m.view.selected)
	if ahead := t.At - m.view.at; ahead > 0 {
		m.goTo(t.At)
		m.say(hint, "moved ahead by "+words.Span(ahead)+", to where the wait counts as stuck")
	}
	m.answer(&command.Request{Word: "why", About: t.About})
}

// causes lists the events that led to the current moment, without the messages between them.
func (m *model) causes() (lines []string) {
	for _, moment := range m.story.told.Current(m.view.at) {
		chain := slices.DeleteFunc(m.story.Chain(moment.Seq), func(e *record.Event) bool { return e.Level == record.Detail && e.Seq != moment.Seq })
		if len(chain) < 2 {
			continue
		}
		lines = append(lines, "", moment.Text, "These events led to that:")
		const nearest = 8 // a long chain begins with the setup of the run
		if earlier := len(chain) - nearest; earlier > 1 {
			lines, chain = append(lines, "  … "+counted(earlier, "earlier event", "earlier events")), chain[earlier:]
		}
		for _, e := range chain {
			lines = append(lines, "  "+m.view.stamp(e.At)+"  "+e.Actor+" "+words.Short(story.Sentence(e, record.Normal)))
		}
	}
	return lines
}

// whyReader shows what "sim why" would print, at first with untried cures.
func whyReader(t trouble, title string) *reader {
	return &reader{title: title, trouble: &t, write: func(m *model) []string {
		found, how := m.view.curesOf(t)
		if len(found) == 0 {
			return append(folded(t.Fine(), m.layout.area.w-4), m.causes()...)
		}
		var text bytes.Buffer
		if err := why.Text(&text, found, m.layout.area.w-4); err != nil {
			return []string{err.Error()}
		}
		lines := strings.Split(strings.TrimSuffix(text.String(), "\n"), "\n")
		for _, note := range t.NotSimulated().BesideFindings().Sentences() {
			lines = append(lines, folded("note: "+note, m.layout.area.w-4)...)
		}
		if how != tried && m.o.Try != nil {
			return append([]string{"… trying the fixes in the background", ""}, lines...)
		}
		if fix := bestFix(found); fix != "" {
			return slices.Concat(folded(fix, m.layout.area.w-4), []string{""}, lines)
		}
		return lines
	}}
}

// bestFix names the first fix that was tried and helps, or returns "". On a small screen its finding is a page long.
func bestFix(found []why.Finding) string {
	for _, f := range found {
		if len(f.Cure) == 0 || !f.Cure[0].Tried {
			continue
		}
		fix, warning := &f.Cure[0], ""
		if fix.Danger || fix.Loses {
			warning = " (read its warning below first)"
		}
		return words.Printable("Best fix for " + f.Object + warning + ": " + fix.What())
	}
	return ""
}
