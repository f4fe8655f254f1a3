package tui

import (
	"cmp"
	"path"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// emptyPanes reports which panes have nothing to show at any instant of the scenario.
func (m *model) emptyPanes() (empty [panes]bool) {
	if m.session == nil {
		return empty
	}
	empty[clientsPane] = len(m.session.Base.Clients) == 0
	empty[subjectPane] = m.story == nil || !slices.ContainsFunc(m.story.Subjects(), func(s story.Subject) bool {
		return paneOf(s) == subjectPane
	})
	empty[raftPane] = true
	for _, runs := range m.shownRuns() {
		if runs.Stores() {
			empty[raftPane] = false
		}
	}
	return empty
}

// paneNames returns the names of the panes. That of the databases is named after raft, unless the scenario has another kind.
func (m *model) paneNames() [panes]string {
	names := paneNames
	names[subjectPane] = cmp.Or(diagramNames[m.view.pictures.drawn], names[subjectPane])
	if m.session == nil {
		return names
	}
	for _, runs := range m.shownRuns() {
		if story.Reports(runs) || runs.Kind == lang.Replicated {
			names[raftPane] = "members"
		}
	}
	return names
}

// memberLines returns how many lines the pane of the databases needs, with its border, to show every member.
func (m *model) memberLines() (lines int) {
	if m.story == nil {
		return 0
	}
	const besideMembers = 3 // for each set: its headline of up to two lines, and a gap or the border
	const besideGrid = 4    // the health of the parts, the legend, and what ails the worst
	for set, runs := range m.story.Rec.Scenario.Runs {
		if runs.Kind == lang.Raft { // a line for each member's vote, and one for its log
			lines += besideMembers + 2*m.podsEverIn(set)
		}
		if !story.Reports(runs) {
			continue
		}
		lines += besideMembers
		if runs.Is().Divides && runs.Joins == "" {
			lines += besideGrid
		}
		if runs.Is().Divides { // a member that a scale-down removed keeps its line while it has copies
			lines += m.podsEverIn(set)
			continue
		}
		for i := range m.story.Rec.Pods {
			if pod := &m.story.Rec.Pods[i]; namedAfter(trace.Name(pod.Namespace, pod.Name), set) {
				lines++
			}
		}
	}
	return lines + 1
}

// podsEverIn counts the pods that a set has at any time of the story.
func (m *model) podsEverIn(set string) (n int) {
	for i := range m.story.Lanes {
		if lane := &m.story.Lanes[i]; lane.Kind == story.PodLane && namedAfter(lane.Name, set) {
			n++
		}
	}
	return n
}

// namedAfter reports whether a pod belongs to a set by its name. set is a key of the runs.
func namedAfter(pod, set string) bool {
	namespace, name := trace.SplitName(pod)
	ordinal, of := strings.CutPrefix(name, path.Base(set)+"-")
	return of && strings.Trim(ordinal, "0123456789") == "" && lang.Means(set, namespace, path.Base(set))
}

// whyEmpty has the note for a user who asks for an empty pane.
var whyEmpty = [panes]string{
	raftPane:    "this scenario runs no database",
	subjectPane: "this scenario has no StatefulSet",
	clientsPane: "this scenario has no clients",
}

// focusing returns the action of a key that moves the focus to a pane.
func focusing(p pane) func(*model) tea.Cmd {
	return moving(func(m *model) {
		if m.emptyPanes()[p] {
			m.say(hint, whyEmpty[p])
			return
		}
		m.focus, m.beside.on, m.view.pictures.pinned = p, false, true
	})
}

// shownRuns returns what runs in the cluster that the panes show.
func (m *model) shownRuns() map[string]lang.Process {
	if m.story == nil {
		return m.session.Base.Runs
	}
	return m.story.Rec.Scenario.Runs
}
