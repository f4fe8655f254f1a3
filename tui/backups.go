package tui

import (
	"slices"
	"strings"
	"time"

	"statefulsim/sim/view/story/diagram"
)

// backupRows draws each backup so far on a timeline, and below them the writes that a restore would lose.
func (v *view) backupRows(width, height int) []row {
	const labelWidth, roomyHeight = 9, 12
	styles, timeline := &v.theme.styles, v.diagrams().Timeline()
	restore := timeline.RestoreAt(v.at)
	columns := max(width-labelWidth-1, 2)
	column := func(at time.Duration) int { return axisColumn(at, timeline.Length, columns) }
	lane := func(label string, r row) row {
		return append(row{say(styles.faint, v.label(label))}.pad(labelWidth), r...)
	}

	marks := make([]diagram.BackupState, columns)
	for _, b := range timeline.Backups {
		mark, state := &marks[column(b.Began())], b.StateAt(v.at)
		if state != "" && !mark.Troubled() { // of several in one column, a problem must not be covered
			*mark = state
		}
	}
	backups := strip(columns, func(x int) (string, style) {
		if marks[x] == "" {
			return " ", style{}
		}
		return marks[x].Sign(), v.backupStyle(marks[x])
	})
	writes := strip(columns, func(x int) (string, style) {
		switch {
		case x > column(v.at):
			return "·", styles.faint
		case restore.From != nil && x <= column(restore.Reaches) && x < column(v.at):
			return "█", styles.good
		}
		return "▒", styles.bad
	})
	ruler := row{gap(labelWidth), say(styles.faint, rulerOf(timeline.Length, columns))}
	chart := []row{lane("backups", backups), lane("writes", writes), ruler}
	if height >= roomyHeight {
		chart = []row{nil, chart[0], chart[1], lane("", writes), ruler, nil}
	}

	sentence, amount := timeline.Headline(restore)
	tone := styles.strong
	if len(restore.Trouble) > 0 {
		tone = styles.bad
	}
	headline := strings.Replace(v.text(sentence), diagram.Amount, amount, 1)
	return slices.Concat(
		wrap(piece{}, tone, headline, width),
		chart,
		wrap(piece{}, styles.plain, v.text(timeline.Caption(restore)), width),
		legendRows(v.backupLegend(marks, restore), width),
	)
}

// backupLegend explains the signs that are in use.
func (v *view) backupLegend(marks []diagram.BackupState, restore diagram.Restore) (entries []row) {
	styles := &v.theme.styles
	add := func(look style, sign, meaning string) {
		entries = append(entries, row{say(look, sign), say(styles.faint, " "+meaning)})
	}
	for _, state := range diagram.BackupStates {
		if slices.Contains(marks, state) {
			add(v.backupStyle(state), state.Sign(), v.text(state.Title()))
		}
	}
	if restore.From != nil {
		add(styles.good, "█", v.label("safe"))
	}
	add(styles.bad, "▒", v.label("exposed"))
	return entries
}

func (v *view) backupStyle(state diagram.BackupState) style {
	switch {
	case state == diagram.Completed:
		return v.theme.styles.good
	case state == diagram.Stuck:
		return v.theme.styles.warn
	case state.Troubled():
		return v.theme.styles.bad
	}
	return v.theme.styles.faint
}
