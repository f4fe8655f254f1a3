package tui

import (
	"cmp"
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/story"
	"statefulsim/sim/view/story/diagram"
)

// pictures is the choice of the picture on the screen.
type pictures struct {
	subject story.Subject // what the screen is about; "" before the first frame
	drawn   story.Subject // what the subject pane draws. It stays while another pane has the subject
	picked  bool          // the user has chosen, so the subject no longer follows the run
	focus   pane          // where followSubject has last left the focus
	pinned  bool          // the user has chosen a pane, so the focus stays
	drag    *stop         // where the user is dragging the partition, or nil

	asked stop // the partition of the last command, until that has run
}

// diagramNames has the name of the subject pane for each subject that it draws.
var diagramNames = map[story.Subject]string{story.Ordering: "order", story.Update: "update", story.Backups: "backups"}

// paneOf returns the pane that has the picture of a subject.
func paneOf(subject story.Subject) pane {
	switch {
	case subject == story.Election:
		return raftPane
	case diagramNames[subject] != "":
		return subjectPane
	}
	return clusterPane
}

// subjects returns the pictures that the user can choose from.
func (m *model) subjects() []story.Subject {
	empty := m.emptyPanes()
	return slices.DeleteFunc(m.story.Subjects(), func(s story.Subject) bool { return empty[paneOf(s)] })
}

// followSubject opens a story on its subject, and in a sandbox follows what is going on.
// It leaves the focus alone once the user has chosen a pane.
func (m *model) followSubject() {
	if m.story == nil {
		return
	}
	shown, possible := &m.view.pictures, m.subjects()
	if partitionMoved := shown.asked.set != "" && m.running == nil && len(m.waiting) == 0; partitionMoved {
		shown.asked = stop{}
		if slices.Contains(possible, story.Update) {
			m.pickSubject(story.Update)
		}
	}
	if !slices.Contains(possible, shown.drawn) {
		shown.drawn = story.Ordering
	}
	shown.pinned = shown.pinned || shown.subject != "" && m.focus != shown.focus
	if shown.picked && slices.Contains(possible, shown.subject) || shown.drag != nil {
		return
	}
	subject := m.story.SubjectAt(m.view.at)
	if !slices.Contains(possible, subject) {
		subject = story.Writes
	}
	if subject == shown.subject {
		return
	}
	if !shown.pinned {
		m.focus, shown.focus = paneOf(subject), paneOf(subject)
	}
	shown.show(subject)
}

func (p *pictures) show(subject story.Subject) {
	if p.subject = subject; paneOf(subject) == subjectPane {
		p.drawn = subject
	}
}

// pickSubject shows the picture that the user has asked for.
func (m *model) pickSubject(subject story.Subject) {
	m.view.pictures.show(subject)
	m.view.pictures.picked = subject != m.story.SubjectAt(m.view.at)
	m.focus, m.beside.on, m.scrolled[subjectPane] = paneOf(subject), false, 0
}

// nextPicture goes to the next of the pictures that apply.
func (m *model) nextPicture() {
	all, current := m.subjects(), m.view.pictures.subject
	if m.focus == subjectPane {
		current = m.view.pictures.drawn
	}
	next := (slices.Index(all, current) + 1) % len(all)
	m.pickSubject(all[next])
	m.say(hint, "picture "+count(next+1)+" of "+count(len(all))+": "+m.view.text(all[next].Title()))
}

// drawSubject draws the subject pane.
func drawSubject(v *view, width, height int) drawing {
	subject := cmp.Or(v.pictures.drawn, story.Ordering)
	if subject == story.Backups {
		return v.draw(v.backupRows(width, height), width, height)
	}
	return drawLineups(v, subject, width, height)
}

// diagrams returns the models of the story's pictures.
func (v *view) diagrams() *diagram.Diagrams {
	known := &v.kept().diagrams
	if known.story != v.story {
		known.story, known.found = v.story, diagram.Of(v.story)
	}
	return known.found
}

// text returns a text of a picture in the language of the view.
func (v *view) text(t lang.Text) string {
	if v.words != nil {
		return t.In("zh")
	}
	return t.In("en")
}

func (v *view) label(name string) string { return v.text(diagram.Labels[name]) }

// legendRows puts the entries of a legend on as many rows as they need.
func legendRows(entries []row, width int) (rows []row) {
	const between = 3
	for _, entry := range entries {
		if last := len(rows) - 1; last >= 0 && rows[last].cells()+between+entry.cells() <= width {
			rows[last] = slices.Concat(rows[last], row{gap(between)}, entry)
		} else {
			rows = append(rows, entry)
		}
	}
	return rows
}
