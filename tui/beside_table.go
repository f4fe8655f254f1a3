package tui

import "slices"

// comparisonTable compares both runs line by line, for a screen that is too narrow for two clusters.
func (m *model) comparisonTable(title string, area rect) []string {
	b, styles, in := &m.beside, &m.theme.styles, area.inside()
	nameWidth := in.w / 4
	width := (in.w - nameWidth) / 2
	line := func(look style, name, was, is string) (rows []row) {
		columns := [][]row{wrap(piece{}, look, was, width-1), wrap(piece{}, look, is, width-1)}
		for _, values := range beside(columns, width, 0) {
			rows = append(rows, append(row{say(look, short(name, nameWidth-1))}.pad(nameWidth), values...))
			name = ""
		}
		return rows
	}
	var changed, same []row
	compare := func(name, was, is string) {
		if was == is {
			same = append(same, line(styles.faint, "   "+name, was, is)...)
		} else {
			changed = append(changed, line(styles.strong, " ≠ "+name, was, is)...)
		}
	}
	for _, f := range pairedFigures(&b.was.told.Outcome, &m.story.told.Outcome) {
		compare(f.label, f.was, f.is)
	}
	rows := line(styles.title, " whole run", "before", "with the command")
	rows = append(rows, most(append(changed, same...), in.h/3, styles.faint)...)

	changed, same = nil, nil
	was, is := podsIn(b.view.scene), podsIn(m.view.scene)
	for _, name := range slices.Sorted(keysOf(was, is)) {
		compare(name, was[name], is[name])
	}
	const storyLines = 4
	rows = append(rows, row{say(styles.title, " right now")})
	rows = append(rows, most(append(changed, same...), max(in.h-len(rows)-storyLines, 2), styles.faint)...)
	rows = append(append(rows, nil), line(styles.plain, " last moment", lastMoment(&b.view), lastMoment(&m.view))...)
	lines := m.view.draw(clipped(rows, in.h), in.w, in.h).lines
	return bordered(lines, m.theme.focused.Render(say(style{}, title).text), area.w, area.h, true, m.theme)
}

// lastMoment returns the latest thing that has happened in a view.
func lastMoment(v *view) string {
	for _, moment := range slices.Backward(v.moments) {
		if moment.At <= v.at {
			return v.clock(moment.At) + ": " + moment.Text
		}
	}
	return "none yet"
}
