package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"statefulsim/controller/words"
	"statefulsim/sim/ui/workshop/oncall"
	"statefulsim/sim/view/narration"
)

// textHeight is the room between the title and the keys.
func (d *duty) textHeight() int { return d.height - 2 }

// textFrame draws the briefing, the help or the debrief.
func (d *duty) textFrame() []string {
	text := d.textRows()
	text = text[max(min(d.top, len(text)-d.textHeight()), 0):]
	visible := make([]row, d.textHeight())
	keys := d.keyRow(dutyTextKeys[d.stage])
	if below := len(text) - copy(visible, text); below > 0 {
		keys = append(keys, say(d.theme.styles.warn, " "+d.say(dutyBelow, below)))
	}
	return d.painted(slices.Concat([]row{d.titleRow()}, visible, []row{keys}))
}

func (d *duty) textRows() []row {
	switch d.stage {
	case dutyHelp:
		return d.helpRows()
	case dutyDebrief:
		return slices.Concat(d.scoreRows(), d.causeRows(), d.timelineRows())
	}
	rows := append([]row{nil}, d.pageRows()...)
	for _, p := range dutyRules {
		rows = append(rows, d.paragraph(d.theme.styles.plain, d.say(p))...)
	}
	return rows
}

// paragraph returns a text below an empty line.
func (d *duty) paragraph(look style, text string) []row {
	return append([]row{nil}, d.prose(piece{}, look, text)...)
}

func (d *duty) helpRows() (rows []row) {
	styles := &d.theme.styles
	for _, section := range dutyExamples {
		rows = append(rows, d.paragraph(styles.title, d.say(section.title))...)
		for _, line := range section.lines {
			rows = append(rows, d.prose(gap(2), styles.plain, line)...)
		}
	}
	for _, p := range dutyAdvice {
		rows = append(rows, d.paragraph(styles.plain, d.say(p))...)
	}
	return rows
}

func (d *duty) scoreRows() []row {
	styles, your := &d.theme.styles, d.debrief.Your
	rows := d.paragraph(styles.good, d.say(dutyRepaired))
	switch {
	case !your.Repaired:
		rows = d.paragraph(styles.bad, d.say(dutyGaveUp))
	case your.Lost > 0:
		rows = d.paragraph(styles.bad, d.say(dutyRepairedWithLoss))
	}
	lines := [][]row{{nil, {say(styles.strong, d.say(dutyYou))}, {say(styles.strong, d.say(dutyBest))}}}
	yours, best := d.figures(your), d.figures(d.debrief.Best)
	for i, name := range dutyFigures {
		label := row{gap(3), say(styles.plain, d.say(name))}
		lines = append(lines, []row{label, {say(styles.plain, yours[i]), gap(2)}, {say(styles.plain, best[i])}})
	}
	pace := d.say(dutyPace, d.span(d.debrief.BestFrom), d.span(oncall.Reaction))
	return slices.Concat(rows, table(lines), d.prose(piece{}, styles.faint, pace))
}

// figures returns the values for dutyFigures.
func (d *duty) figures(s oncall.Score) [len(dutyFigures)]string {
	took := d.say(dutyNotRepaired)
	if s.Repaired {
		took = d.span(s.Took)
	}
	downtime := d.span(s.Downtime)
	if s.Failing {
		downtime = d.say(dutyCounting, downtime)
	}
	return [...]string{downtime, words.Thousands(s.Lost), took, strconv.Itoa(s.Commands)}
}

func (d *duty) causeRows() []row {
	styles, in, language := &d.theme.styles, &d.debrief.Incident, d.o.Language
	rows := d.paragraph(styles.title, d.say(dutyCause, in.Title.In(language)))
	rows = append(rows, d.prose(piece{}, styles.plain, in.Cause.In(language))...)
	rows = append(rows, d.prose(piece{}, styles.faint, d.say(dutyClues))...)
	for _, e := range in.Evidence {
		source := d.say(dutyClientError)
		if e.Command != "" {
			source = "kubectl " + e.Command
		}
		rows = append(rows, d.prose(gap(2), styles.faint, d.say(dutyClue, source, e.Shows))...)
	}
	rows = append(rows, d.paragraph(styles.title, d.say(dutyBest))...)
	for _, line := range in.Fix {
		rows = append(rows, d.prose(say(styles.faint, "  $ "), styles.plain, "kubectl "+line)...)
	}
	return append(rows, d.prose(piece{}, styles.plain, in.Why.In(language))...)
}

func (d *duty) timelineRows() []row {
	styles, pagedAt := &d.theme.styles, d.debrief.Incident.PagedAt
	page := narration.Moment{At: pagedAt, Tone: narration.Warn, Text: d.say(dutyPaged)}
	moments := append([]narration.Moment{page}, d.debrief.Timeline...)
	slices.SortStableFunc(moments, func(a, b narration.Moment) int { return cmp.Compare(a.At, b.At) })
	rows := d.paragraph(styles.title, d.say(dutyTimeline))
	for _, m := range moments {
		label := fmt.Sprintf("%7s %s ", signedClock(m.At-pagedAt), momentSign(&m))
		rows = append(rows, d.prose(say(d.theme.tone(m.Tone), label), styles.plain, m.Text)...)
	}
	return rows
}

// signedClock formats the distance from the page: "-1:05", "+0:30".
func signedClock(d time.Duration) string {
	sign, seconds := "+", int(d.Abs().Round(second)/second)
	if d < 0 {
		sign = "-"
	}
	return fmt.Sprintf("%s%d:%02d", sign, seconds/60, seconds%60)
}

// Summary returns the result as text that stays in the terminal. Without a debrief, it gives nothing away.
func (o OnCall) Summary(result OnCallResult) string {
	const width = 80
	d := &duty{o: o, theme: newTheme(true, false), width: width, stage: dutyDebrief}
	d.shift, d.debrief = result.Shift, result.Debrief
	if d.debrief == nil {
		return d.say(dutyLeft, d.shift.Incident.Number) + "\n"
	}
	var b strings.Builder
	for _, line := range d.painted(slices.Concat([]row{d.titleRow()}, d.textRows())) {
		b.WriteString(strings.TrimRight(ansi.Strip(line), " ") + "\n")
	}
	return b.String()
}
