package report

import (
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/view/narration"
)

// signs has the signs for the results of scenarios as tests.
var signs = map[string]string{narration.Pass: "✅", narration.Reproduced: "⚠️", narration.Fail: "❌", narration.Stopped: "⏹️", narration.Unchecked: "⚪"}

// lights stand in for the colours of tones, which a comment cannot have.
var lights = map[narration.Tone]string{narration.Plain: "⚪", narration.Good: "🟢", narration.Warn: "🟠", narration.Bad: "🔴"}

// story writes the outcome of a run, and its moments.
func (s *section) story(rec *record.Recording, n *narration.Narration) {
	s.line("### ", lights[n.Outcome.Tone], " ", escaped(n.Outcome.Headline))
	s.line("")
	s.line(strings.Join(each(n.Outcome.Figures, func(f narration.Figure) string { return escaped(f.Label) + ": **" + escaped(f.Value) + "**" }), " · "))
	s.line("")
	s.line("Scenario ", escaped(subject(rec)))
	moments, hidden := listed(withoutAlerts(n.Moments), false)
	if len(moments) == 0 {
		return
	}
	s.line("")
	s.row("time", "what happened")
	s.row("---:", "---")
	for _, m := range moments {
		s.row(words.Clock(m.At, rec.Virtual), escaped(m.Text))
	}
	if hidden > 0 {
		s.row("", "… and "+words.Count(hidden, "minor moment"))
	}
}

// verdict writes the result of the scenario as a test, and why it failed if it did.
func (s *section) verdict(rec *record.Recording, c Context, o *narration.Outcome) {
	s.expectations("Failed expectations", unmet(rec))
	s.invariants(rec, "Broken invariants", signs[narration.Fail], rec.Violations)
	s.line("")
	s.line(signs[o.Shown], " **", o.Shown, "**", joined(" ", escaped(remark(rec, o)), ""))
	for _, g := range inventory.OfScripts(rec) {
		s.line("")
		s.line("⚠️ ", escaped(g.String()))
	}
	if c.DistinctTraces > 1 {
		s.line("")
		s.line(signs[narration.Fail], " ", repeats(c).text)
	}
}

// summary writes the table of several runs.
func (s *section) summary(rows []Row) {
	sign := signs[narration.Pass]
	if passed(rows) < len(rows) {
		sign = signs[narration.Fail]
	}
	s.line("## ", sign, " ", tally(rows))
	s.line("")
	s.row("run", "what happened", "as expected")
	s.row("---", "---", "---")
	for i := range rows {
		o, expected := &rows[i].Outcome, "<sub>yes</sub>"
		if !rows[i].expected() {
			expected = signs[o.Word] + " " + o.Word
		}
		s.row(escaped(rows[i].Name+aside(rows[i].Variant)), lights[o.Tone]+" "+escaped(o.Headline)+joined("<br>", escaped(o.Told.Text), ""), expected)
	}
}
