package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/alerts/verdict"
	"statefulsim/sim/record"
	"statefulsim/sim/view/narration"
)

// AlertLine is a line of the table of alerts: a failure, an alert or a page. Its texts are not escaped.
type AlertLine struct {
	Time     string
	What     string // the name of an alert, "first page", or a failure behind a cross
	Severity string
	After    string // since the failure began
	Remark   string
	Text     string // what the alert says of itself

	at      time.Duration
	failure bool
}

// The most failures and alerts that the short table lists.
const mostFailures, mostAlerts = 4, 8

// AlertLines returns the table of a run's alerts, in order of time. The short one has each alert that is meant for people once, and the first
// page. With details it has all that fired or were pending, and all pages.
func AlertLines(rec *record.Recording, details bool) []AlertLine {
	v := rec.Alerts
	all := slices.Concat(failureLines(v, details), firedLines(v, details), pageLines(v, details))
	if details {
		for _, a := range v.Pending {
			all = append(all, AlertLine{at: a.PendingAt.Duration(), What: record.InCluster(a.Alert, a.Cluster), Severity: a.Severity, Remark: joinedBy(": ", a.Object, a.Progress())})
		}
	}
	slices.SortStableFunc(all, func(a, b AlertLine) int { return cmp.Compare(a.at, b.at) })
	for i := range all {
		all[i].Time = words.Clock(max(all[i].at, 0), max(rec.Virtual, all[len(all)-1].at))
	}
	return all
}

func failureLines(v *verdict.Verdict, details bool) (all []AlertLine) {
	gravest := v.Gravest()
	for _, f := range v.Failures {
		minor := gravest.Hurts && (f.Kind == verdict.PodDown || f.Kind == verdict.NodeDown)
		if !details && (minor || len(all) >= mostFailures) && f.What != gravest.What {
			continue
		}
		line := AlertLine{at: f.From.Duration(), What: "✗ " + f.What, failure: true}
		if !f.Told() || f.Unsaid || f.Late {
			line.Remark = f.Note
		}
		all = append(all, line)
	}
	return all
}

func firedLines(v *verdict.Verdict, details bool) (all []AlertLine) {
	if details {
		for i := range v.Fired {
			a, line := &v.Fired[i], firedLine(v, v.Fired[i:i+1])
			if line.Text = a.Text; a.ResolvedAt != nil {
				line.Remark = joinedBy("; ", line.Remark, "fires for "+(*a.ResolvedAt-*a.FiredAt).String())
			}
			all = append(all, line)
		}
		return all
	}
	for _, same := range v.FiredByName() {
		first := slices.ContainsFunc(v.Failures, func(f verdict.Failure) bool { return f.ToldBy == same[0].Alert })
		if same[0].Counts && (len(all) < mostAlerts || first) {
			all = append(all, firedLine(v, same))
		}
	}
	return all
}

// firedLine returns the line of alerts of one name. It has the time of the first.
func firedLine(v *verdict.Verdict, same []verdict.Alert) AlertLine {
	a := &same[0]
	line := AlertLine{at: a.FiredAt.Duration(), What: record.InCluster(a.Alert, a.Cluster), Severity: a.Severity}
	line.After = since(v, a, *a.FiredAt)
	note := ""
	switch {
	case !a.Counts:
		note = "not meant for people"
	case v.IsFalse(a):
		note = "false alarm"
	case !slices.ContainsFunc(same, func(b verdict.Alert) bool { return b.Tells }) && a.After != nil:
		note = "points elsewhere"
	}
	line.Remark = joinedBy(": ", some(verdict.Objects(same), 2), note)
	if a.Counts && a.NotPaged != "" {
		line.Remark = joinedBy("; ", line.Remark, "no page: "+a.NotPaged)
	}
	return line
}

func pageLines(v *verdict.Verdict, details bool) (all []AlertLine) {
	for i, page := range v.Pages {
		line := AlertLine{at: page.At.Duration(), What: record.InCluster("page", page.Cluster), Remark: some(page.Alerts, 2)}
		if v.Alertmanager != "" {
			line.Remark += " to " + page.To()
		}
		if i == 0 {
			line.What = "first " + line.What
		}
		if at := slices.IndexFunc(v.Fired, func(a verdict.Alert) bool { return a.PagedAt != nil && *a.PagedAt == page.At }); at >= 0 {
			line.After = since(v, &v.Fired[at], page.At)
		}
		if i == 0 || details {
			all = append(all, line)
		}
	}
	return all
}

// since returns how long after the failure of an alert an instant is, or "" if it has none. One fault starts several failures a few seconds apart.
// They count from the gravest, as the answer does.
func since(v *verdict.Verdict, a *verdict.Alert, at verdict.Time) string {
	if a.After == nil {
		return ""
	}
	from := *a.FiredAt - *a.After
	if g := v.Gravest(); g != nil && g.From <= *a.FiredAt && (g.From-from).Duration().Abs() < time.Minute {
		from = g.From
	}
	return (at - from).String()
}

// some names the first few things, and counts the others.
func some(names []string, most int) string {
	if len(names) > most {
		return strings.Join(names[:most-1], ", ") + " and " + words.Thousands(len(names)-most+1) + " more"
	}
	return strings.Join(names, ", ")
}

// unlisted says how many failures and alerts the short table leaves out, or returns "".
func unlisted(v *verdict.Verdict) string {
	var left []string
	if n := len(v.Failures) - len(failureLines(v, false)); n > 0 {
		left = append(left, words.Count(n, "more failure"))
	}
	counting := slices.DeleteFunc(v.FiredByName(), func(same []verdict.Alert) bool { return !same[0].Counts })
	if n := len(counting) - len(firedLines(v, false)); n > 0 {
		left = append(left, words.Count(n, "more alert"))
	}
	return joined("… and ", words.And(left), "")
}

// coverage says how many rules there are, and what became of them.
func coverage(v *verdict.Verdict) string {
	parts := append([]string{words.Thousands(v.Judged) + " judged"}, verdict.Lacks(v.NotJudged)...)
	if n := len(v.CannotFire); n > 0 {
		parts = append(parts, words.Thousands(n)+" cannot fire")
	}
	return words.Count(v.Rules, "rule") + ": " + strings.Join(parts, ", ")
}

// halving says what would change if each for were half as long.
func halving(v *verdict.Verdict) (all []string) {
	for _, f := range v.Halved.Failures {
		at := slices.IndexFunc(v.Failures, func(was verdict.Failure) bool { return was.What == f.What && was.From == f.From })
		switch {
		case at < 0 || !f.Told() || f.Unsaid:
		case !v.Failures[at].Told():
			all = append(all, f.ToldBy+" would report after "+f.ToldAfter.String()+" that "+f.What)
		case *f.ToldAfter < *v.Failures[at].ToldAfter:
			all = append(all, f.ToldBy+" would report after "+f.ToldAfter.String()+", not "+v.Failures[at].ToldAfter.String()+", that "+f.What)
		}
	}
	if len(all) == 0 && len(v.Failures) > 0 {
		all = append(all, "no failure would be reported sooner")
	}
	noisy := false
	for _, same := range v.Halved.FiredByName() {
		if a := &same[0]; a.Counts && !slices.ContainsFunc(v.Fired, func(was verdict.Alert) bool { return was.Alert == a.Alert }) {
			noisy = true
			all = append(all, a.Alert+" would fire too"+aside(firedLine(v.Halved, same).Remark))
		}
	}
	if !noisy {
		all = append(all, "no other alert would fire")
	}
	return all
}

// withoutAlerts returns the story for a report that has a section about alerts.
func withoutAlerts(all []narration.Moment) []narration.Moment {
	return slices.DeleteFunc(slices.Clone(all), func(m narration.Moment) bool { return m.Alert })
}
