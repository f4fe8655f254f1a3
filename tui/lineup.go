package tui

import (
	"cmp"
	"slices"

	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
	"statefulsim/sim/view/story/diagram"
)

// lineup draws the pods of a StatefulSet in ordinal order: as cards side by side, or else as a list.
type lineup struct {
	*view
	of      *diagram.Lineup
	subject story.Subject
	width   int

	rows  []row
	stops []stop
}

// selectedSet returns the name of the selected StatefulSet, or of the selected pod's, or "".
func (v *view) selectedSet() string {
	if pod := v.scene.Pod(v.selected.Name); v.selected.Kind == "pod" && pod != nil {
		return trace.Name(pod.Namespace, pod.Set)
	}
	if v.selected.Kind == "statefulset" {
		return v.selected.Name
	}
	return ""
}

// lineupsKey is what the lineups depend on. Without an event, only minReadySeconds can change them.
type lineupsKey struct {
	story       *story.Story
	seq, second int
	selected    string
}

// lineups returns the StatefulSets of the picture, the selected one first.
func (v *view) lineups() []diagram.Lineup {
	known, key := &v.kept().lineups, lineupsKey{v.story, v.scene.Seq, int(v.at / second), v.selectedSet()}
	if known.key != key {
		all := v.diagrams().Lineups(v.scene, key.selected)
		first := max(slices.IndexFunc(all, func(l diagram.Lineup) bool { return l.FullName() == key.selected }), 0)
		known.key, known.found = key, slices.Concat(all[first:], all[:first])
	}
	return known.found
}

// drawLineups draws the picture of ordering or of an update in the largest form that fits.
func drawLineups(v *view, subject story.Subject, width, height int) drawing {
	all := v.lineups()
	if len(all) == 0 {
		return v.draw(wrap(piece{}, v.theme.styles.faint, v.label("noSet"), width), width, height)
	}
	l := &lineup{view: v, subject: subject, width: width}
	for _, form := range []lineupForm{tallCards, shortCards, podList} {
		l.rows, l.stops = nil, nil
		for i := range all {
			l.of = &all[i]
			l.addSet(form)
		}
		if len(l.rows) <= height {
			break
		}
	}
	if len(l.stops) > 0 && !v.picture {
		l.add(row{say(v.theme.styles.faint, `To move the partition, press "(" or ")", or drag the line.`)})
	}
	d := v.draw(l.rows, width, height)
	d.stops = l.stops
	return d
}

// lineupForm is a way to draw a lineup.
type lineupForm int

const (
	tallCards lineupForm = iota
	shortCards
	podList
)

func (l *lineup) add(rows ...row) { l.rows = append(l.rows, rows...) }

func (l *lineup) addSet(form lineupForm) {
	styles := &l.theme.styles
	name := l.of.FullName()
	heading := []row{{
		say(styles.title, short(name, max(l.width/3, 8))).of(inspect.Thing{Kind: "statefulset", Name: name}),
		say(styles.faint, "  "+l.text(l.of.Heading(l.subject))),
	}}
	for _, r := range l.of.Revisions {
		if r.Target && l.subject == story.Update {
			heading = append(heading, append(row{say(styles.faint, l.label("target")+" ")}, l.revision(r)...))
		}
	}
	l.add(legendRows(heading, l.width)...)
	caption := wrap(piece{}, styles.strong, l.text(l.of.Caption(l.subject)), l.width)
	if form == podList || l.cardWidth() == 0 {
		l.add(caption...) // first, because a long list is cut off
		l.addList()
		return
	}
	l.addCards(form == tallCards)
	l.add(caption...)
	if len(caption) == 1 {
		l.add(nil) // so that a longer caption does not change the form
	}
}

// addList draws a row for each pod, with the partition as a line across.
func (l *lineup) addList() {
	var lines [][]row
	for place := range l.of.Slots {
		slot := &l.of.Slots[place]
		cells := []row{{l.name(slot, max(l.width/3, 8))}, l.status(slot)}
		switch {
		case l.subject == story.Update:
			cells = append(cells, l.revision(slot.Revision), l.note(slot))
		case slot.Turn != nil:
			cells = append(cells, l.note(slot))
		default:
			for _, fact := range []diagram.Fact{slot.PVC, slot.IP, slot.Node} {
				cells = append(cells, l.fact(fact, max(l.width/3, 12)))
			}
		}
		lines = append(lines, cells)
	}
	rows := table(lines)
	line, partition := l.line()
	for place := range len(rows) + 1 {
		l.addStop(place, rect{0, len(l.rows), l.width, 1}, place == line)
		if place == line {
			label := "━━ " + l.label("partition") + " " + count(partition) +
				" ━━ ↑ " + l.label("below") + " ━━ ↓ " + l.label("above") + " "
			l.add(row{say(l.theme.styles.strong, label+times("━", l.width-cells(label)))})
		}
		if place < len(rows) {
			l.add(rows[place])
		}
	}
}

// line returns the place of the partition's line, or -1, and its value. Both follow the mouse during a drag.
func (l *lineup) line() (place, partition int) {
	if l.subject != story.Update {
		return -1, 0
	}
	partition = int(l.of.Partition)
	if drag := l.pictures.drag; drag != nil && drag.set == l.of.FullName() {
		partition = drag.partition
	}
	return l.of.Line(partition), partition
}

func (l *lineup) addStop(place int, area rect, hasLine bool) {
	if l.subject == story.Update && l.of.HasPartition() {
		l.stops = append(l.stops, stop{area, l.of.FullName(), l.of.Stops()[place], hasLine})
	}
}

func (l *lineup) name(slot *diagram.Slot, width int) piece {
	name := short(slot.Name.Value, width)
	if slot.Pod == nil {
		return say(l.theme.styles.faint, name)
	}
	return say(l.theme.styles.strong, name).of(podThing(slot.Pod))
}

func (l *lineup) status(slot *diagram.Slot) row {
	styles := &l.theme.styles
	switch pod := slot.Pod; {
	case pod == nil:
		return row{say(styles.faint, "· "+l.text(slot.Status()))}
	case pod.Truth.Is != "":
		return row{say(styles.warn, sign(pod.State)+" "+l.in(pod.Truth.Is))}
	case pod.State == story.Primary && !slot.Primary:
		return row{say(styles.good, sign(story.Serving)+" "+l.text(slot.Status()))}
	default:
		return row{say(styles.states[pod.State], sign(pod.State)+" "+l.text(slot.Status()))}
	}
}

func (l *lineup) isNext(slot *diagram.Slot) bool {
	return slot.Turn != nil && slot.Turn == l.of.Next(l.subject)
}

func (l *lineup) note(slot *diagram.Slot) row {
	note := row{say(l.theme.styles.plain, l.text(slot.Note()))}
	if l.isNext(slot) {
		return append(row{say(l.theme.styles.warn, "▶ "+l.label("next")+" ")}, note...)
	}
	return note
}

func (l *lineup) revision(r *diagram.Revision) row {
	if r == nil {
		return nil
	}
	return row{say(l.theme.revision(r.Number), " "+r.Letter()+" "), say(l.theme.styles.plain, " "+l.of.Describe(r))}
}

// fact draws a part of a pod's identity, and whether the previous pod had the same.
func (l *lineup) fact(f diagram.Fact, width int) row {
	badge := l.badge(f)
	return row{say(l.theme.styles.plain, short(cmp.Or(f.Value, "–"), width-badge.cells)), badge}
}

func (l *lineup) badge(f diagram.Fact) piece {
	switch f.Change {
	case diagram.Kept:
		return say(l.theme.styles.good, " "+l.label("kept"))
	case diagram.Changed:
		return say(l.theme.styles.warn, " "+l.label("changed"))
	}
	return piece{}
}
