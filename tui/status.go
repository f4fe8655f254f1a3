package tui

import (
	"cmp"
	"slices"
	"strconv"

	"statefulsim/sim/record"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// counted formats a number with its noun.
func counted(n int, one, several string) string {
	if n == 1 {
		return "1 " + one
	}
	return strconv.Itoa(n) + " " + several
}

// titleLine shows the scenario and its outcome.
func (m *model) titleLine() string {
	styles := &m.theme.styles
	if m.session == nil {
		return row{say(styles.title, " sim"), say(styles.faint, "  Kubernetes StatefulSets in virtual time")}.paint(m.width)
	}
	left := row{say(styles.title, " "+m.session.Base.Name)}
	if variant := m.session.Base.Variant; variant != "" {
		left = append(left, say(styles.title, " ("+variant+")"))
	}
	if len(m.session.Branches()) > 1 {
		left = append(left, say(styles.warn, " branch "+count(m.session.Branch())))
	}
	if n := len(m.session.Commands()); n > 0 {
		left = append(left, say(styles.warn, " +"+counted(n, "command", "commands")))
	}
	room := max(m.width-left.cells(), m.width/2) - 1
	right := append(m.verdict(room).fit(room), gap(1))
	var extras []piece
	if m.story != nil {
		if m.story.lineup != "" {
			extras = append(extras, say(styles.plain, "  "+m.story.lineup))
		}
		extras = append(extras, say(styles.faint, "  seed "+strconv.FormatUint(m.story.Rec.Seed, 10)))
	}
	for _, extra := range append(extras, say(styles.faint, "  "+m.session.Base.Title)) {
		if left.cells()+extra.cells+right.cells() <= m.width {
			left = append(left, extra)
		}
	}
	return left.paint(m.width-right.cells()) + right.paint(right.cells())
}

// verdict shows the headline of the outcome. At the end of the run the caption has that, and verdict shows the result of the scenario as a test.
func (m *model) verdict(width int) row {
	styles := &m.theme.styles
	switch {
	case m.running != nil:
		return row{say(styles.warn, "  running…")}
	case m.story == nil:
		return nil
	case m.isLive():
		return m.liveVerdict()
	}
	o, r := &m.story.told.Outcome, row{gap(2)}
	failed := o.Word == narration.Fail && !m.session.Changed()
	if failed {
		r = append(r, say(styles.bad, o.Word+"  "))
	}
	if m.view.at >= m.story.end() && !m.session.Changed() {
		return append(r, say(styles.faint, o.Aside))
	}
	r = append(r, say(styles.faint, "outcome "), say(m.theme.tone(o.Tone), toneSigns[o.Tone]+" "))
	return append(r, say(m.theme.tone(o.Tone), brief(o, width-r.cells())))
}

// tabLine shows the names of all panes, one of which is visible.
func (m *model) tabLine() string {
	styles := &m.theme.styles
	r := row{say(styles.plain, " ")}
	if m.chooser != nil {
		return append(r, say(styles.faint, "Choose with the arrow keys, or type to search")).paint(m.width)
	}
	for p, name := range m.paneNames() {
		if m.layout.empty[p] {
			continue
		}
		label, i := " "+strconv.Itoa(p+1)+" "+name+" ", styles.faint
		if pane(p) == m.focus && m.output() == nil {
			label, i = "["+label[1:len(label)-1]+"]", style{styles.title.on + styles.cursor.on, styles.cursor.off}
		}
		r = append(r, say(i, label))
	}
	return r.paint(m.width)
}

// tabAt returns the pane whose tab is in a column.
func (m *model) tabAt(x int) (p pane, ok bool) {
	at := 1
	for p, name := range m.paneNames() {
		if m.layout.empty[p] {
			continue
		}
		if at += len(name) + 4; x < at {
			return pane(p), x > 0
		}
	}
	return 0, false
}

func (m *model) paneTitle(p pane) string {
	title := strconv.Itoa(int(p)+1) + " " + m.paneNames()[p]
	if p == clusterPane && m.story != nil && m.layout.several {
		title += " " + m.story.Here()
	}
	if p == eventsPane {
		title += ": " + levelNames[m.level]
		if m.level == record.Detail && m.story != nil && m.story.Rec.Whole > 0 {
			title += " since " + m.view.clock(m.story.Rec.Whole) // older details were discarded
		}
	}
	if p == m.focus {
		return m.theme.focused.Render(title)
	}
	return m.theme.faint.Render(title)
}

// scrubberLines shows the time line, with the clock and the speed on its left.
func (m *model) scrubberLines() []string {
	styles, height := &m.theme.styles, m.layout.scrubber.h
	if m.story == nil {
		return slices.Repeat([]string{spaces(m.width)}, height)
	}
	state := say(styles.faint, " ⏸ ")
	pace := m.player.String()
	if m.live != nil || m.atPresent() {
		pace = m.presentPace()
	}
	if m.player.on || m.atPresent() && m.presentSpeed() > 0 {
		state = say(styles.good, " ▶ ")
	}
	left := []row{{state, say(styles.strong, m.view.clock(m.view.at))}}
	if height > 1 {
		left = []row{nil, left[0], {gap(3), say(styles.faint, pace)}}
	}
	lines := m.scrubber.lines(m.view.at, height)
	for y := range lines {
		lines[y] = left[y].paint(clockWidth) + fit(lines[y], m.width-clockWidth)
	}
	return lines
}

// noteLine shows the current note. Without one it shows the run under way, the title of the chosen scenario, or the last event.
func (m *model) noteLine() string {
	styles := &m.theme.styles
	tones := [...]style{hint: styles.title, done: styles.good, wrong: styles.bad}
	r := row{say(styles.plain, " ")}
	switch {
	case m.note.text != "":
		r = append(r, say(tones[m.note.tone], m.note.text))
	case m.popup != nil:
		r = append(r, say(styles.faint, m.popup.choices[m.popup.at].Line))
	case m.running != nil:
		r = append(r, say(styles.warn, m.running.doing+"… "), say(styles.faint, "esc cancels"))
	case m.chooser != nil && m.chooser.n > 0: // the list may have cut off its title
		r = append(r, say(styles.plain, m.chooser.entries[m.chooser.shown[m.chooser.at]].title))
	case m.story != nil && m.chooser == nil && !m.player.on: // during playback, events would pass too fast to read
		r = append(r, m.lastEvent()...)
	}
	return r.paint(m.width)
}

// wrongLines returns the whole text of an error on several lines, because the remedy is at its end.
func (m *model) wrongLines() (lines []string) {
	const longest = 4
	if m.note.tone != wrong {
		return nil
	}
	rows := wrap(gap(1), m.theme.styles.bad, m.note.text, m.width-1)
	for _, r := range rows[:min(len(rows), longest)] {
		lines = append(lines, r.paint(m.width))
	}
	return lines
}

// lastEvent shows the selected event and its cause.
func (m *model) lastEvent() row {
	faint := m.theme.styles.faint
	e := m.selected()
	if e == nil {
		return row{say(faint, "the beginning")}
	}
	r := m.eventRow(e, false)
	if cause := m.story.Event(e.Cause); cause != nil {
		r = append(r, say(faint, "  ← "+cause.Actor+" "+story.Sentence(cause, record.Headline)))
	}
	return r
}

// lastLine shows the line being typed, or the most important keys.
func (m *model) lastLine() string {
	if m.prompt != nil {
		line, _ := m.prompt.line(m.width)
		return line
	}
	styles := &m.theme.styles
	var help row
	r := row{say(styles.plain, " ")}
	for _, k := range m.keysNow() {
		piece := row{say(styleOf(m.theme.key), k.brief.key), say(styles.plain, " "+k.brief.does+"  ")}
		if k.always {
			help = append(help, piece...)
		} else {
			r = append(r, piece...)
		}
	}
	r = r.whole(m.width-help.cells(), 2)
	return append(r, help...).paint(m.width)
}

// whole drops the pieces that do not fit. After the first piece, pieces are kept or dropped in groups.
func (r row) whole(width, together int) row {
	n := r[0].cells
	for i := 1; i < len(r); i += together {
		group := r[i:min(i+together, len(r))]
		if n += group.cells(); n > width {
			return r[:i:i]
		}
	}
	return r
}

// keysNow returns the keys to show: those of whatever is on top.
func (m *model) keysNow() (keys []binding) {
	switch {
	case m.help != nil, m.reader != nil:
		return []binding{{brief: label{"↑↓", "scroll"}}, *bindingOf(":"), {brief: label{"esc", "close"}}}
	case m.popup != nil:
		return []binding{{brief: label{"↑↓", "choose"}}, {brief: label{"enter", "run"}}, {brief: label{"tab", "edit first"}}, {brief: label{"esc", "close"}}}
	case m.chooser != nil:
		return m.chooserKeys()
	case m.output() != nil:
		return m.outputKeys()
	case m.beside.on:
		return []binding{*bindingOf("m"), *bindingOf("left"), {brief: label{"u", "undo"}}, {brief: label{"b", "close"}}}
	}
	for _, g := range m.keys() {
		for _, b := range g.bindings {
			if b.brief.key == "space" {
				b.brief = m.spaceLabel()
			}
			if b.brief.key != "" && (m.story != nil || b.always) {
				keys = append(keys, b)
			}
		}
	}
	slices.SortStableFunc(keys, func(a, b binding) int { return cmp.Compare(a.rank, b.rank) })
	return keys
}

// spaceLabel says what the space bar would do now.
func (m *model) spaceLabel() label {
	if m.player.on || m.live != nil && m.live.speed > 0 {
		return label{"space", "pause"}
	}
	return label{"space", "play"}
}
