package report

import (
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/why"
)

// mostStuck is the maximum number of findings in a report.
const mostStuck = 3

// stuck writes what is stuck at the end of a run, and the command that explains it. A failed run gets the rule and a fix for each finding.
func (p *page) stuck(rec *record.Recording, c Context) {
	if rec.Interrupted {
		return
	}
	shown := rec
	if words.Dialled(p.length) {
		shown = rec.Clocked()
	}
	title, findings := "Stuck at the end", stuckAtEnd(shown)
	if len(findings) == 0 && !rec.Passed() {
		if f := why.FailedBy(shown); f != nil {
			title, findings = "Stuck at "+shown.Clock.At(f.At)+", shortly before "+f.Step+" failed", f.Stuck
		}
	}
	if len(findings) == 0 {
		return
	}
	if rec.Passed() {
		p.gap()
		p.put(bold(title+": "), plain(stuckObjects(findings)))
	} else {
		p.heading(title)
		var brief strings.Builder
		_ = why.Brief(&brief, findings, mostStuck, p.width) // a Builder never fails
		p.out.WriteString(brief.String())
	}
	if c.Why != "" {
		p.whole(plain("causes and fixes: " + c.Why))
	}
}

// stuckObjects names the first of the things that are stuck, and counts the others.
func stuckObjects(findings []why.Finding) string {
	more := len(findings) - 1
	for i := range findings {
		more += len(findings[i].Like)
	}
	first := findings[0].Name() + aside(findings[0].State)
	if more == 0 {
		return first
	}
	return first + " and " + words.Thousands(more) + " more"
}
