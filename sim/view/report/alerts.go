package report

import (
	"bufio"
	"io"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/alerts/verdict"
	"statefulsim/sim/record"
	"statefulsim/sim/view/narration"
)

// AlertsText writes only the section about alerts, after an empty line, or nothing if the run was not judged. The error is that of w.
func AlertsText(w io.Writer, rec *record.Recording, o Options) error {
	p := newPage(w, o)
	p.alerts(rec, o.Details)
	return p.out.Flush()
}

// AlertsMarkdown is AlertsText for a comment.
func AlertsMarkdown(w io.Writer, rec *record.Recording) error {
	s := &section{out: bufio.NewWriter(w)}
	s.alerts(rec)
	return s.out.Flush()
}

// alerts writes who would have been told: the answer, and then the failures and the alerts on one clock.
func (p *page) alerts(rec *record.Recording, details bool) {
	v := rec.Alerts
	if v == nil {
		return
	}
	told := narration.ToldOf(v)
	p.heading("Alerts")
	p.put(plain("  "), toned(told.Tone, told.Text))
	p.alertLines(AlertLines(rec, details))
	if more := unlisted(v); more != "" && !details {
		p.put(plain("  "), faint(more))
	}
	for _, a := range v.FalseByName() {
		p.put(plain("  "), plain(a.Why()))
	}
	p.put(plain("  "), faint(coverage(v)))
	for _, warning := range v.Warnings {
		p.put(plain("  warning: "), plain(warning))
	}
	if details {
		p.alertDetails(rec)
	}
}

// alertLines writes the table of alerts. A failure takes the whole width.
func (p *page) alertLines(all []AlertLine) {
	var clock, what, severity, after int
	for _, l := range all {
		if clock = max(clock, columns(l.Time)); !l.failure {
			what, severity = max(what, columns(p.readable(l.What))), max(severity, columns(p.readable(l.Severity)))
			after = max(after, columns(joined("after ", l.After, "")))
		}
	}
	for _, l := range all {
		at := faint("  " + rightAligned(l.Time, clock) + "  ")
		below := plain(padded("", columns(at.text)+2))
		if l.failure {
			p.put(at, bold(l.What))
		} else {
			cells := joinedBy("  ", padded(p.readable(l.What), what), padded(p.readable(l.Severity), severity), padded(joined("after ", l.After, ""), after))
			if columns(at.text+cells+"  "+p.readable(l.Remark)) <= p.room() {
				cells, l.Remark = cells+"  "+l.Remark, ""
			}
			p.put(at, plain(strings.TrimRight(cells, " ")))
		}
		if l.Remark != "" {
			p.put(below, plain(l.Remark))
		}
		if l.Text != "" {
			p.put(below, faint(l.Text))
		}
	}
}

// alertDetails writes what shorter waits would change, the rules whose silence means nothing, and what the verdict rests on.
func (p *page) alertDetails(rec *record.Recording) {
	v := rec.Alerts
	if v.Halved != nil {
		p.items("If each rule's \"for\" were half as long", halving(v))
	}
	p.items("Rules that cannot fire", each(v.CannotFire, func(r verdict.Rule) string { return r.Alert + because(r.Why) }))
	p.items("Rules that were not judged", slices.Compact(each(v.NotJudged, func(r verdict.Rule) string { return r.Alert + because(r.Reason()) })))
	notes := []string{"The rules come from " + words.And(v.Sources) + "."}
	if len(v.Always) > 0 {
		notes = append(notes, "Left out, because they fire before anything happens: "+strings.Join(v.Always, ", ")+".")
	}
	p.items("How the alerts were judged", append(notes, v.Assumptions...))
}

// items writes a list below a heading, unless it is empty.
func (p *page) items(title string, all []string) {
	if len(all) > 0 {
		p.heading(title)
	}
	for _, item := range all {
		p.put(plain("  - "), plain(item))
	}
}

// told writes the answer about alerts below the headline of one of several runs.
func (p *page) told(o *narration.Outcome) {
	if o.Told.Text != "" {
		p.put(plain("    "), toned(o.Told.Tone, o.Told.Text))
	}
}

// alerts writes who would have been told.
func (s *section) alerts(rec *record.Recording) {
	v := rec.Alerts
	if v == nil {
		return
	}
	told := narration.ToldOf(v)
	s.line("")
	s.line("**Alerts** ", lights[told.Tone], " ", escaped(told.Text))
	if lines := AlertLines(rec, false); len(lines) > 0 {
		s.line("")
		s.row("time", "what", "severity", "after", "remark")
		s.row("---:", "---", "---", "---:", "---")
		for _, l := range lines {
			s.row(l.Time, escaped(l.What), escaped(l.Severity), l.After, escaped(l.Remark))
		}
	}
	for _, a := range v.FalseByName() {
		s.line("")
		s.line(escaped(a.Why()))
	}
	s.line("")
	s.line(joined("", unlisted(v), ". "), coverage(v), ".")
	for _, warning := range v.Warnings {
		s.line("")
		s.line("⚠️ ", escaped(warning))
	}
}
