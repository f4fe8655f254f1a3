package check

import (
	"bufio"
	"io"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/internal/format/markdown"
)

const (
	commentWidth = 100 // the columns of code that a comment shows without scrolling
	mostInSight  = 5   // the drills, and the pieces of advice, that a comment shows unfolded
)

// signs stand before the first word of a verdict.
var signs = map[string]string{"PASS": "✅", "OPEN": "❔", "FAIL": "❌"}

// Markdown writes the card as a comment for a pull request: the verdict, the worst drills and the most urgent advice. The sections of the text are
// folded below, so that both forms give the same warnings. The error is that of w.
func (c *Card) Markdown(w io.Writer) error {
	var m markdown.Comment
	m.Heading(signs[c.mark] + " sim check: " + c.mark)
	m.Paragraph(markdown.Line(sentence(c.summary)))
	m.Table(c.worstDrills())
	m.List(c.mostUrgent())
	if c.Alerts != nil {
		m.Paragraph("**Alerts:** " + markdown.Text(c.Alerts.Verdict+"."))
	}
	if c.Fix != nil {
		var text strings.Builder
		if err := c.Fix.Text(&text, commentWidth, false); err != nil {
			return err
		}
		m.FoldedBlock("Fix: "+c.Fix.Verdict, "text", text.String())
	}
	sections := []func(page, *Card){page.advice, page.table, page.alerts, page.proposals, page.copies}
	if c.Detailed {
		sections = append(sections, page.services, page.thoughts)
	}
	for _, section := range sections {
		c.fold(&m, section)
	}
	m.FoldedList("Assumed", items(c.Assumed))
	m.FoldedList("Not checked", items(c.Beyond))
	return m.Write(w)
}

// worstDrills is the table of the first drills that fail the card.
func (c *Card) worstDrills() [][]string {
	rows := slices.DeleteFunc(c.rows(), func(r row) bool { return !r.worst.fails() })
	cells := tableOf(rows[:min(len(rows), mostInSight)])
	for i := range cells {
		if i == 0 {
			cells[i] = append(cells[i], "WHAT HAPPENS")
		} else {
			cells[i] = append(cells[i], rows[i-1].drill.What)
		}
	}
	return cells
}

// mostUrgent has a line for each of the first things that must or should change.
func (c *Card) mostUrgent() (lines []string) {
	for i := range c.Advice {
		if a := &c.Advice[i]; a.Accepted == "" && a.Severity != rules.Could && !a.later {
			lines = append(lines, "**"+a.Severity+"** "+markdown.Text(a.Object+": "+a.What+" ("+a.Rule+")")+", at "+markdown.Code(a.place.String()))
		}
	}
	if more := len(lines) - mostInSight; more > 0 {
		lines = append(lines[:mostInSight], "and "+words.Thousands(more)+" more below")
	}
	return lines
}

// fold adds a section of the text, under its title.
func (c *Card) fold(m *markdown.Comment, section func(page, *Card)) {
	var text strings.Builder
	p := page{out: bufio.NewWriter(&text), width: commentWidth}
	section(p, c)
	p.out.Flush()
	title, body, _ := strings.Cut(strings.TrimLeft(text.String(), "\n"), "\n")
	m.FoldedBlock(title, "text", body)
}

func items(texts []string) (all []string) {
	for _, text := range texts {
		all = append(all, markdown.Line(text))
	}
	return all
}
