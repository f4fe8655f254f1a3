package tui

import (
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/words"
	"statefulsim/sim/ui/workshop/oncall"
)

// The smallest screen on which the exercise can be played.
const dutyLeastWidth, dutyLeastHeight = 60, 18

func (d *duty) tiny() bool { return d.width < dutyLeastWidth || d.height < dutyLeastHeight }

// View draws the screen. It leaves the mouse to the terminal, so that the learner can copy names.
func (d *duty) View() tea.View {
	v := tea.NewView(strings.Join(d.frame(), "\n"))
	v.AltScreen, v.WindowTitle = true, "sim on call"
	if d.prompt != nil && !d.tiny() {
		_, x := d.prompt.line(d.width)
		v.Cursor = tea.NewCursor(x, d.height-1)
	}
	return v
}

func (d *duty) frame() []string {
	switch {
	case d.tiny():
		return []string{fit(d.say(dutyTooSmall, dutyLeastWidth, dutyLeastHeight), d.width)}
	case d.stage == dutyBriefing, d.stage == dutyHelp, d.stage == dutyDebrief:
		return d.textFrame()
	}
	height, events := d.heights()
	lines := append(d.painted(d.headRows()), d.box(d.output(), height)...)
	if events > 0 {
		lines = append(lines, d.box(d.events, events)...)
	}
	return append(lines, d.painted(d.footRows())...)
}

func (d *duty) painted(rows []row) (lines []string) {
	for _, r := range rows {
		lines = append(lines, r.paint(d.width))
	}
	return lines
}

// prose wraps a text beside a label.
func (d *duty) prose(label piece, look style, text string) (rows []row) {
	const longestLine = 110
	for _, line := range d.o.Wrap(words.Printable(text), min(d.width-2, longestLine)-label.cells) {
		rows, label = append(rows, row{gap(1), label, say(look, line)}), gap(label.cells)
	}
	return rows
}

func (d *duty) headRows() []row {
	return slices.Concat([]row{d.titleRow()}, d.pageRows(), d.clientRows(), []row{d.tabRow()})
}

func (d *duty) titleRow() row {
	styles := &d.theme.styles
	title := say(styles.title, " "+d.say(dutyTitle, d.shift.Incident.Number))
	clock := say(styles.plain, "▶ "+d.say(dutySincePage, d.span(d.shift.Elapsed())))
	switch {
	case d.stage == dutyDebrief:
		return row{title}
	case !d.clockRuns():
		clock = say(styles.warn, d.say(dutyPaused)+d.say(dutySincePage, d.span(d.shift.Elapsed())))
	}
	return row{title, gap(d.width - title.cells - clock.cells - 1), clock}
}

func (d *duty) pageRows() []row {
	styles := &d.theme.styles
	return d.prose(say(styles.bad, d.say(dutyPage)), styles.strong, d.shift.Incident.Page.In(d.o.Language))
}

// clientRows show the client's writes, and how close the incident is to its end.
func (d *duty) clientRows() []row {
	styles := &d.theme.styles
	client := d.shift.Client(d.width - 36)
	writes := strip(len(client.Recent), func(x int) (string, style) {
		switch tally := client.Recent[x]; {
		case tally.Failed > 0:
			return "✗", styles.bad
		case tally.Acknowledged > 0:
			return "▪", styles.good
		}
		return "·", styles.faint
	})
	state := say(styles.good, d.say(dutyServed))
	switch {
	case client.Err != nil:
		state = say(styles.bad, d.say(dutyFailing, client.Err))
	case d.health.For > 0:
		state = say(styles.good, d.say(dutyHolding, d.span(max(oncall.Hold-d.health.For, 0))))
	}
	return []row{
		append(row{say(styles.plain, " "+client.Name+" → svc/"+client.Service+"  ")}, writes...),
		{say(styles.plain, " "+d.say(dutyReady, d.health.Ready, d.health.Wanted)), state},
	}
}

func (d *duty) tabRow() (r row) {
	for i, tab := range dutyTabs {
		look := d.theme.styles.faint
		if i == d.tab && len(d.outputs) == 1 {
			look = d.theme.styles.cursor
		}
		r = append(r, say(look, " "+strconv.Itoa(i+1)+" "+tab.name+" "))
	}
	return r
}

// footRows have the latest message, and the prompt or the keys.
func (d *duty) footRows() []row {
	styles := &d.theme.styles
	switch {
	case d.stage == dutyLeaving:
		return d.prose(piece{}, styles.warn, d.say(dutyGiveUp))
	case d.stage == dutyScoring:
		return d.prose(piece{}, styles.plain, d.say(dutyComparing))
	case d.prompt != nil:
		line, _ := d.prompt.line(d.width)
		return append(d.messageRows(), d.completionRow(), row{say(styles.plain, line)})
	case len(d.output().rows) > 0:
		return append(d.messageRows(), d.keyRow(dutyRowKeys), d.keyRow(dutyKeys))
	}
	return append(d.messageRows(), d.keyRow(dutyOutputKeys), d.keyRow(dutyKeys))
}

// messageRows show a note, or else what the latest command has printed.
func (d *duty) messageRows() (rows []row) {
	const mostRows = 4
	styles := &d.theme.styles
	lines, failed := []string{d.note.text}, d.note.tone == wrong
	if n := len(d.transcript); d.note.text == "" && n > 0 {
		last := d.transcript[n-1]
		if lines, failed = d.printed(last), last.Failed; len(last.Output) == 0 {
			lines = append([]string{"$ " + last.Line}, lines...)
		}
	}
	if failed {
		return most(d.prose(say(styles.bad, "✗ "), styles.bad, strings.Join(lines, " ")), mostRows, styles.faint)
	}
	for _, line := range lines {
		rows = append(rows, d.prose(piece{}, styles.plain, line)...)
	}
	if len(rows) > mostRows {
		earlier := row{gap(1), say(styles.faint, d.say(dutyEarlier))}
		return append([]row{earlier}, rows[len(rows)-mostRows+1:]...)
	}
	return rows
}

// completionRow has the last word of each completion, from the chosen one on.
func (d *duty) completionRow() row {
	p, styles := d.prompt, &d.theme.styles
	if len(p.lines) == 0 {
		return d.keyRow(dutyPromptKeys)
	}
	r := row{say(styles.strong, " ↓ tab")}
	for i := max(p.at, 0); i < len(p.lines); i++ {
		look, line := styles.faint, strings.TrimSpace(p.lines[i])
		if i == p.at {
			look = styles.cursor
		}
		r = append(r, gap(2), say(look, line[strings.LastIndexByte(line, ' ')+1:]))
	}
	return r
}

func (d *duty) keyRow(keys []dutyKey) (r row) {
	styles := &d.theme.styles
	for _, k := range keys {
		r = append(r, say(styles.strong, " "+k.key), say(styles.faint, " "+d.say(k.does)+" "))
	}
	return r
}
