package tui

import (
	"cmp"
	"context"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"statefulsim/sim/trace"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// futures holds the story from before the last command, to show it beside the current one.
type futures struct {
	on     bool
	was    *indexedStory // the earlier story; nil while it is being run
	key    string        // of the session that the earlier story belongs to
	view   view          // of the earlier story, at the current instant
	seek   bool          // go to the first difference as soon as the earlier story is there
	cancel context.CancelFunc

	fromPresent bool // the comparison was opened at the present, so closing it and its outputs returns there
}

// wasMsg delivers the earlier story after running the world again.
type wasMsg struct {
	key   string
	story *indexedStory
	err   error
}

// toggleBeside switches between both futures side by side and the current one alone.
func (m *model) toggleBeside() tea.Cmd {
	if m.beside.on {
		m.beside.on = false
		return nil
	}
	if m.session.Before() == nil {
		m.say(hint, "nothing to compare yet: change the run first, with enter or :")
		return nil
	}
	m.beside.on, m.beside.seek, m.beside.fromPresent = true, true, m.beside.fromPresent || m.atPresent()
	return m.findWas()
}

// findWas gets the story from before the last command. It is still at hand right after that command; otherwise the world is run again.
func (m *model) findWas() tea.Cmd {
	b, before := &m.beside, m.session.Before()
	if before == nil {
		b.on = false
	}
	if !b.on || b.key == before.Key() {
		return nil
	}
	if b.cancel != nil {
		b.cancel()
	}
	ctx, cancel := context.WithCancel(m.ctx)
	b.was, b.key, b.cancel = nil, before.Key(), cancel
	key, s, start := b.key, before.Scenario(), m.o.Run
	return func() tea.Msg {
		rec, err := start(ctx, s)
		if err != nil {
			return wasMsg{key, nil, err}
		}
		return wasMsg{key, indexStory(rec), nil}
	}
}

// keepWas keeps a story that is being replaced.
func (m *model) keepWas(was *indexedStory, key string) { m.beside.was, m.beside.key = was, key }

func (m *model) foundWas(msg wasMsg) {
	switch {
	case msg.key != m.beside.key:
	case msg.err != nil:
		m.beside.on, m.beside.key = false, ""
		m.say(wrong, msg.err.Error())
	default:
		m.beside.was = msg.story
	}
}

// seekDifference goes to the first difference worth seeing, once both stories are there.
func (m *model) seekDifference() {
	b := &m.beside
	if !b.seek || !b.on || b.was == nil || m.running != nil {
		return
	}
	b.seek = false
	at, differ := m.session.Parting(b.was.told, m.story.told)
	m.player.stop()
	m.goTo(at)
	if differ {
		m.say(hint, "this is the first difference; m jumps ahead, b closes the comparison")
	} else {
		m.say(hint, "the command adds nothing to the story; b closes the comparison")
	}
}

// prepareBeside moves the earlier story to the current instant.
func (m *model) prepareBeside() {
	m.seekDifference()
	b := &m.beside
	if !b.on && b.fromPresent && m.output() == nil { // or the next command would begin a branch
		b.fromPresent = false
		m.goTo(m.story.end())
	}
	if !b.on || b.was == nil {
		return
	}
	if b.was = b.was.in(m.story.Here()); b.view.story != b.was.Story || b.view.at != m.view.at || b.view.theme != m.theme {
		b.view = view{story: b.was.Story, ledgers: b.was.ledgers, moments: b.was.told.Moments, scene: b.was.At(m.view.at), at: m.view.at, theme: m.theme, memo: &memo{}}
		b.view.seq = b.view.scene.Seq
	}
	b.view.selected = m.view.selected
}

// besideLines draws both futures: their differences in words, and below them the story and the cluster of each.
func (m *model) besideLines(area rect) []string {
	b, styles := &m.beside, &m.theme.styles
	if b.was == nil {
		lines := []string{row{say(styles.warn, " … running the scenario without the last command")}.paint(area.w - 2)}
		return bordered(lines, m.theme.focused.Render("comparison"), area.w, area.h, true, m.theme)
	}
	last := "now"
	if commands := m.session.Commands(); len(commands) > 0 {
		last = "with: " + commands[len(commands)-1].Text()
	}
	if area.w < wideWidth {
		return m.comparisonTable(last, area)
	}
	var lines []string
	for _, r := range clipped(wrap(say(styles.strong, " whole run  "), styles.plain, changedFigures(&b.was.told.Outcome, &m.story.told.Outcome), area.w), max(area.h/5, 1)) {
		lines = append(lines, r.paint(area.w))
	}
	lines = append(lines, row{say(styles.strong, " right now  "), say(styles.plain, m.differenceNow())}.paint(area.w))
	left, height := area.w/2, area.h-len(lines)
	was, is := m.future(b.was, &b.view, "before", left, height), m.future(m.story, &m.view, last, area.w-left, height)
	for i := range was {
		lines = append(lines, was[i]+is[i])
	}
	return lines
}

// figurePair is the value of a figure in both runs.
type figurePair struct{ label, was, is string }

// pairedFigures returns the figures of two outcomes. A dash stands for one that a run does not have.
func pairedFigures(was, is *narration.Outcome) (pairs []figurePair) {
	const none = "–"
	for _, f := range is.Figures {
		pairs = append(pairs, figurePair{f.Label, none, f.Value})
	}
	for _, f := range was.Figures {
		if i := slices.IndexFunc(pairs, func(p figurePair) bool { return p.label == f.Label }); i >= 0 {
			pairs[i].was = f.Value
		} else {
			pairs = append(pairs, figurePair{f.Label, f.Value, none})
		}
	}
	return pairs
}

// changedFigures lists the figures that differ between two outcomes.
func changedFigures(was, is *narration.Outcome) string {
	var parts []string
	for _, f := range pairedFigures(was, is) {
		if f.was != f.is {
			parts = append(parts, f.label+": "+f.was+" → "+f.is)
		}
	}
	if len(parts) == 0 {
		return "the figures are the same"
	}
	return strings.Join(parts, "; ")
}

// future draws one of the two: its caption, its cluster and, if there is room, its leader and its clients.
func (m *model) future(s *indexedStory, v *view, title string, width, height int) []string {
	in := rect{w: width, h: height}.inside()
	told := min(6, in.h/2) // the same number in both, so that the clusters line up
	for _, either := range m.shownStories() {
		if v.at >= either.end() {
			told = max(told, min(m.theme.outcomeRows(either, m.width/2-2), in.h))
		}
	}
	lines := make([]string, told)
	copy(lines, v.draw(m.theme.caption(s, v.at, in.w, len(lines)), in.w, len(lines)).lines)
	rest := in.h - len(lines)
	var raft []string
	if rest >= 18 && !m.emptyPanes()[raftPane] {
		raft = append([]string{""}, drawRaft(v, in.w, rest/3).lines...)
	}
	lines = append(append(lines, drawCluster(v, in.w, rest-len(raft)).lines...), raft...)
	const roomForClients = 10
	if left := in.h - len(lines) - 1; left >= roomForClients && !m.emptyPanes()[clientsPane] {
		lines = append(append(lines, ""), drawClients(v, in.w, left).lines...)
	}
	return bordered(lines, m.theme.strong.Render(say(style{}, title).text), width, height, false, m.theme)
}

// differenceNow lists the pods that are in different states in the two stories at this instant.
func (m *model) differenceNow() string {
	was, is := podsIn(m.beside.view.scene), podsIn(m.view.scene)
	var parts []string
	for _, name := range slices.Sorted(keysOf(was, is)) {
		if a, b := was[name], is[name]; a != b {
			parts = append(parts, name+" is "+b+" (was "+a+")")
		}
	}
	if len(parts) == 0 {
		return "the pods are the same in both"
	}
	return strings.Join(parts, "; ")
}

const missing = "missing"

// podsIn describes each pod of a scene in a word or two.
func podsIn(scene *story.Scene) map[string]string {
	all := map[string]string{}
	for p := range scene.Pods() {
		is := cmp.Or(podTrouble(p).String(), "Ready")
		if p.Truth.Is != "" {
			is += ", " + p.Truth.Is
		} else if p.Role == "primary" {
			is += ", primary"
		}
		all[trace.Name(p.Namespace, p.Name)] = is
	}
	return all
}

// keysOf iterates over the keys of both maps. It first fills in each map's missing keys.
func keysOf(a, b map[string]string) func(yield func(string) bool) {
	for name := range a {
		if _, there := b[name]; !there {
			b[name] = missing
		}
	}
	for name := range b {
		if _, there := a[name]; !there {
			a[name] = missing
		}
	}
	return func(yield func(string) bool) {
		for name := range a {
			if !yield(name) {
				return
			}
		}
	}
}
