package tui

import (
	"slices"

	"statefulsim/sim/view/story"
	"statefulsim/sim/view/story/diagram"
)

var (
	solidCard  = border{"╭", "─", "╮", "│", "╰", "╯"}
	vacantCard = border{"╭", "╌", "╮", "╎", "╰", "╯"}
)

// gutter returns the width of the space beside each card. In an update it has room for the partition.
func (l *lineup) gutter() int {
	if l.subject == story.Update {
		return 3
	}
	return 1
}

// cardWidth returns the width of each card, or 0 if cards would be too narrow to read.
func (l *lineup) cardWidth() int {
	const widest = 34
	least := 24
	if l.subject == story.Update {
		least = 16
	}
	width := (l.width-l.gutter())/max(len(l.of.Slots), 1) - l.gutter()
	if width < least || len(l.of.Slots) == 0 {
		return 0
	}
	return min(width, widest)
}

// addCards draws the pods side by side, with the partition as a line between two of them.
func (l *lineup) addCards(tall bool) {
	width, gutter := l.cardWidth(), l.gutter()
	line, partition := l.line()
	top := len(l.rows)
	if line >= 0 {
		l.add(l.partitionLabel(line, partition, line*(width+gutter)+gutter/2))
	}
	var cards [][]row
	for place := range l.of.Slots {
		cards = append(cards, append(l.card(&l.of.Slots[place], width, tall), l.cardNote(place, width)...))
	}
	for y := range cards[0] {
		var r row
		for place := range len(cards) + 1 {
			if place == line {
				r = append(r, say(l.theme.styles.strong, " ┃ "))
			} else {
				r = append(r, gap(gutter))
			}
			if place < len(cards) {
				r = append(r, cards[place][y].pad(width)...)
			}
		}
		l.add(r)
	}
	for place := range len(cards) + 1 {
		l.addStop(place, rect{place * (width + gutter), top, gutter, len(l.rows) - top}, place == line)
	}
}

// partitionLabel names the line at column x, and says what happens on each side of it.
func (l *lineup) partitionLabel(line, partition, x int) row {
	styles := &l.theme.styles
	name := say(styles.strong, l.label("partition")+" "+count(partition))
	var left, right row
	if line > 0 {
		left = row{say(styles.faint, "← "+l.label("below")+" ")}
	}
	if line < len(l.of.Slots) {
		right = row{say(styles.faint, " "+l.label("above")+" →")}
	}
	if left.cells()+name.cells+2 <= x {
		left = append(left, gap(1), name, gap(1))
	} else {
		right = append(row{gap(1), name, gap(1)}, right...)
	}
	return slices.Concat(row{gap(x - left.cells())}, left, row{say(styles.strong, "┃")}, right)
}

// card draws a slot in a frame. All cards of a lineup are equally high.
func (l *lineup) card(slot *diagram.Slot, width int, tall bool) []row {
	frame, look := vacantCard, l.theme.styles.faint
	if slot.Pod != nil {
		frame, look = solidCard, l.theme.styles.states[slot.Pod.State]
	}
	inner := width - 2
	edge := func(left string, title row, right string) row {
		rest := times(frame.across, inner-title.cells())
		return slices.Concat(row{say(look, left)}, title, row{say(look, rest+right)})
	}
	body, badge := l.identityRows(slot, inner, tall), l.badge(slot.Name)
	if l.subject == story.Update {
		body, badge = l.revisionRows(slot, inner, tall), piece{}
	}
	rows := []row{edge(frame.leftTop, row{gap(1), l.name(slot, inner-2-badge.cells), badge, gap(1)}, frame.rightTop)}
	side := row{say(look, frame.side)}
	for _, r := range append([]row{l.status(slot)}, body...) {
		rows = append(rows, slices.Concat(side, r.pad(inner), side))
	}
	var next row
	if l.isNext(slot) {
		next = row{say(l.theme.styles.warn, " ▶ "+l.label("next")+" ")}
	}
	return append(rows, edge(frame.leftBottom, next, frame.rightBottom))
}

func (l *lineup) identityRows(slot *diagram.Slot, width int, tall bool) (rows []row) {
	const labelWidth = 5
	faint := l.theme.styles.faint
	add := func(label string, fact diagram.Fact, withPast bool) {
		rows = append(rows, append(row{say(faint, l.label(label))}.pad(labelWidth), l.fact(fact, width-labelWidth)...))
		switch {
		case withPast && fact.Was != "":
			rows = append(rows, row{gap(labelWidth), say(faint, l.label("was")+" "+fact.Was)})
		case withPast:
			rows = append(rows, nil)
		}
	}
	add("pvc", slot.PVC, false)
	add("ip", slot.IP, tall)
	add("node", slot.Node, tall)
	return rows
}

// revisionRows fills a card with the colour of its revision.
func (l *lineup) revisionRows(slot *diagram.Slot, width int, tall bool) (rows []row) {
	texts, look := []string{"", ""}, style{}
	if r := slot.Revision; r != nil {
		texts, look = []string{r.Letter(), short(l.of.Describe(r), width)}, l.theme.revision(r.Number)
	}
	if tall {
		texts = []string{"", texts[0], texts[1], ""}
	}
	for _, text := range texts {
		spare := max(width-cells(text), 0)
		rows = append(rows, row{say(look, spaces(spare/2)+text+spaces(spare-spare/2))})
	}
	return rows
}

// cardNote returns the two rows below a card, with an arrow to the pod that it waits for.
func (l *lineup) cardNote(place, width int) []row {
	note := l.text(l.of.Slots[place].Note())
	switch l.of.Arrow(place) {
	case -1:
		note = "← " + note
	case 1:
		note += " →"
	}
	return append(wrap(gap(1), l.theme.styles.plain, note, width), nil)[:2]
}
