package battery

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/scenarios/words"
	"statefulsim/sim/alerts/verdict"
)

const (
	noMetric    = "lost writes have no metric"
	roomForNote = 33 // columns: with fewer, a note stands below its row
)

// alerts writes who was told of the drills, and what is wrong with the rules.
func (p page) alerts(c *Card) {
	a := c.Alerts
	if a == nil {
		return
	}
	p.section("Alerts")
	p.prose("  ", a.Verdict)
	p.told(a)
	p.line("")
	for _, line := range a.findings(c.Detailed) {
		p.prose("  - ", line)
	}
	if c.Detailed {
		p.notJudged(a)
	}
}

// told writes the table of the drills that hurt clients or leave something stuck.
func (p page) told(a *Alerts) {
	runs := a.worst()
	if len(runs) == 0 {
		return
	}
	cells := a.table(runs)
	last := len(cells[0]) - 1
	widths := columns(cells)[:last]
	p.line("")
	for i, row := range cells {
		switch lead := padded(widths, row[:last]) + "  "; {
		case p.width-len(lead) >= roomForNote:
			p.prose(lead, row[last])
		case i == 0:
			p.line(lead)
		default:
			p.line(lead)
			p.prose("    ", row[last])
		}
	}
	p.prose("  ", a.legend(runs))
}

// table has a row for each run, below its head. The last column is prose.
func (a *Alerts) table(runs []*Told) [][]string {
	cells := [][]string{{"DRILL", "DOWN FOR", "TOLD AFTER", "PAGED AFTER", "FIRST ALERT, OR WHAT CAME CLOSEST"}}
	for _, t := range runs {
		r := row{drill: &Drill{ID: t.Drill}, runs: []*Result{t.result}}
		cells = append(cells, []string{t.Drill, r.down(), t.after(t.Failure.ToldAfter), t.after(t.Failure.PagedAfter), t.note()})
	}
	if a.Alertmanager != "" || slices.ContainsFunc(runs, func(t *Told) bool { return t.Untold && t.Failure.Told() }) {
		return cells
	}
	for i := range cells { // Alertmanager's defaults have only added group_wait
		cells[i] = slices.Delete(cells[i], 3, 4)
	}
	return cells
}

func (a *Alerts) legend(runs []*Told) string {
	legend := fmt.Sprintf("a drill hurts clients if it loses writes or a Service is down for %s or more", words.Length(verdict.Threshold))
	if slices.ContainsFunc(runs, func(t *Told) bool { return strings.HasPrefix(t.after(t.Failure.ToldAfter), "(") }) {
		legend += "; a time in brackets came when it was over"
	}
	return legend
}

// after writes how long after the failure began something happened.
func (t *Told) after(d *verdict.Time) string {
	f := &t.Failure
	switch {
	case d == nil && t.Unknown:
		return unsure
	case d == nil:
		return "never"
	case f.Until != nil && f.From+*d > *f.Until:
		return "(" + d.String() + ")"
	}
	return d.String()
}

// note names the first alert, or what came closest.
func (t *Told) note() string {
	notes := []string{t.Failure.Note}
	if t.Lost && !strings.Contains(t.Failure.Note, "no metric") {
		notes = append(notes, noMetric)
	}
	if t.Accepted != "" && t.Untold {
		notes = append(notes, "accepted: "+t.Accepted)
	}
	return strings.Join(slices.DeleteFunc(notes, func(note string) bool { return note == "" }), "; ")
}

// findings has a line for everything that the table does not say.
func (a *Alerts) findings(detailed bool) (lines []string) {
	for _, spot := range a.Blind {
		lines = append(lines, a.blindSpot(spot))
	}
	for _, alarm := range a.False {
		lines = append(lines, "false alarm: "+alarm.String())
	}
	if len(a.False) == 0 && len(a.Healthy) > 0 {
		lines = append(lines, "no false alarm in "+strings.Join(a.Healthy, ", "))
	}
	for _, rule := range a.CannotFire {
		lines = append(lines, rule.Alert+" can never fire: "+rule.Why)
	}
	lines = slices.Concat(lines, a.Warnings, a.Halved.findings())
	if detailed && len(a.Always) > 0 {
		lines = append(lines, "always firing, so they tell nothing: "+strings.Join(a.Always, ", "))
	}
	return append(lines, a.coverage(detailed))
}

func (h *Halved) findings() []string {
	if h == nil {
		return nil
	}
	var changes []string
	for i := range h.Sooner {
		t := &h.Sooner[i]
		changes = append(changes, t.Failure.ToldBy+" tells of "+t.Drill+" after "+t.Failure.ToldAfter.String())
	}
	if changes == nil {
		changes = []string{"no drill is told sooner"}
	}
	for _, alarm := range h.False {
		changes = append(changes, alarm.String())
	}
	if len(h.False) == 0 {
		changes = append(changes, "there is no new false alarm")
	}
	return []string{"with each for: halved, " + strings.Join(changes, "; ")}
}

func (a *Alerts) blindSpot(spot BlindSpot) string {
	if len(a.NotJudged) > 0 {
		return "no judged rule would ever tell you that " + spot.What
	}
	return "no rule of yours would ever tell you that " + spot.What
}

// String names the alert and the drills.
func (f FalseAlarm) String() string {
	severity := ""
	if f.Severity != "" {
		severity = " (" + f.Severity + ")"
	}
	return f.Alert + severity + " fires in " + words.And(f.Drills) + ", where nothing fails"
}

// coverage says how many rules the card speaks of.
func (a *Alerts) coverage(detailed bool) string {
	text := fmt.Sprintf("judged: %d of %s", a.Judged, words.Count(a.Rules, "alerting rule"))
	if n := len(a.Sources); n > 3 && !detailed {
		text += " in " + words.Count(n, "file")
	} else if n > 0 {
		text += " in " + words.And(a.Sources)
	}
	if n := len(a.NotJudged); n > 0 {
		text += fmt.Sprintf("; %d %s metrics that are not simulated and may or may not fire", n, words.Plural(n, "needs", "need"))
		if !detailed {
			text += " (-v lists them)"
		}
	}
	return text
}

func (p page) notJudged(a *Alerts) {
	for _, rule := range a.NotJudged {
		p.prose("    ", notJudged(rule))
	}
}

func notJudged(rule verdict.Rule) string {
	if len(rule.Metrics) == 0 {
		return rule.Alert + ": " + rule.Why
	}
	return rule.Alert + " needs " + strings.Join(rule.Metrics, ", ")
}

// proposals writes the rules that were tried, and names the drills that none of them tells.
func (p page) proposals(c *Card) {
	a := c.Alerts
	if a == nil || len(a.Proposed)+len(a.beyondRules()) == 0 {
		return
	}
	p.section("Alerts to add")
	for i := range a.Proposed {
		p.prose("  ", a.Proposed[i].proof())
		p.verbatim("    ", strings.TrimSuffix(a.Proposed[i].YAML, "\n"))
	}
	if len(a.Proposed) > 0 {
		p.prose("  ", a.quiet()+"; --fix writes "+words.Plural(len(a.Proposed), "it", "them")+" as a PrometheusRule")
	}
	for _, line := range a.beyondRules() {
		p.prose("  ", line)
	}
}

// proof says where the rule fired.
func (r *Proposal) proof() string {
	var all []string
	for i, shown := range r.Tells {
		if i+1 < len(r.Tells) && r.Tells[i+1].After == shown.After {
			all = append(all, shown.What)
		} else {
			all = append(all, shown.What+" after "+shown.After.String())
		}
	}
	text := "tried: " + r.Alert + " tells of " + strings.Join(all, ", ")
	if r.Unrouted != "" {
		text += ", but pages nobody: " + r.Unrouted
	}
	return text
}

// quiet says where the proposed rules did not fire.
func (a *Alerts) quiet() string {
	return words.Plural(len(a.Proposed), "it is", "each is") + " silent in " + strings.Join(a.Healthy, ", ")
}

// beyondRules says of which drills no proposed rule tells.
func (a *Alerts) beyondRules() (lines []string) {
	if ids := a.drills(func(t *Told) bool { return t.unheard() && !t.Cured && t.Failure.Kind != verdict.LostWrites }); ids != nil {
		lines = append(lines, "no rule that sim tried tells of "+words.And(ids)+" and is silent in the healthy drills; a probe of the Service from outside may")
	}
	if ids := a.drills(func(t *Told) bool { return t.Lost }); ids != nil {
		lines = append(lines, "no rule can tell of the writes that "+words.And(ids)+words.Plural(len(ids), " loses: ", " lose: ")+noMetric)
	}
	return lines
}
