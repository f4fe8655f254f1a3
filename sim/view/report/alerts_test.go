package report

import (
	"bytes"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim"
	"statefulsim/sim/alerts/verdict"
	"statefulsim/sim/view/narration"
)

// alerted returns a run in which one alert fires during the run and points elsewhere, and another tells of the failure after its end.
func alerted() *sim.Recording {
	at := func(seconds time.Duration) *verdict.Time { return verdict.At(seconds * time.Second) }
	fired := func(name, object string, seconds time.Duration, tells bool) verdict.Alert {
		return verdict.Alert{Alert: name, Severity: "warning", Object: object, Counts: true, Tells: tells, FiredAt: at(seconds), PagedAt: at(seconds + 30),
			After: at(seconds - 82), Text: name + " says so"}
	}
	rec := crash()
	rec.Alerts = &verdict.Verdict{Sources: []string{"rules.yaml"}, Rules: 5, Judged: 3,
		NotJudged:  []verdict.Rule{{Alert: "Busy", Metrics: []string{"node_load1"}}},
		CannotFire: []verdict.Rule{{Alert: "Lagging", Why: "no known exporter has pg_lag"}},
		Fired:      []verdict.Alert{fired("TargetDown", "", 110, false), fired("PodNotReady", "mysql-0", 1000, true), fired("PodNotReady", "mysql-1", 1000, true)},
		Pending:    []verdict.Alert{{Alert: "Mismatch", Object: "mysql", For: *at(1800), PendingAt: *at(100), PendingFor: *at(990)}},
		Pages:      []verdict.Page{{At: *at(140), Alerts: []string{"TargetDown"}}, {At: *at(1030), Alerts: []string{"PodNotReady"}}},
		Failures: []verdict.Failure{{Kind: verdict.Outage, What: "mysql took no writes for 17m", Hurts: true, From: *at(82),
			ToldBy: "PodNotReady", ToldAfter: at(918), PagedBy: "PodNotReady", PagedAfter: at(948)}},
		Assumptions: []string{"Prometheus runs beside the control plane."},
	}
	halved := *rec.Alerts
	halved.Fired = append(halved.Fired[:3:3], fired("Mismatch", "mysql", 1000, true))
	halved.Failures = []verdict.Failure{halved.Failures[0]}
	halved.Failures[0].ToldAfter = at(468)
	rec.Alerts.Halved = &halved
	return rec
}

func TestAlerts(t *testing.T) {
	var b bytes.Buffer
	require.NoError(t, AlertsText(&b, alerted(), Options{Width: 80}))
	require.NoError(t, AlertsText(&b, alerted(), Options{Width: 80, Details: true}))
	require.NoError(t, AlertsMarkdown(&b, alerted()))
	golden(t, "alerts.txt", b.Bytes())
}

func TestAlertsAreMoments(t *testing.T) {
	n := narrated(alerted())
	texts := func(all []narration.Moment) []string {
		return each(all, func(m narration.Moment) string { return n.LateClock(m.At) + " " + m.Text })
	}
	require.Contains(t, texts(n.Moments), "1:50 TargetDown fires.")
	require.Equal(t, []string{"2:20 The first page goes out: TargetDown.", "16:40 PodNotReady fires for mysql-0 and mysql-1."}, texts(n.Later))
	require.NotContains(t, string(text(t, alerted(), Options{})), "TargetDown fires", "the report has them in their own section")
}

// No form of the report claims silence without saying how many rules were not judged.
func TestSilenceComesWithDoubt(t *testing.T) {
	for _, silence := range []func(*verdict.Failure){
		func(f *verdict.Failure) { f.ToldBy, f.ToldAfter, f.PagedAfter = "", nil, nil },
		func(f *verdict.Failure) { f.ToldBy, f.ToldAfter, f.PagedAfter, f.Unknown = "", nil, nil, true },
		func(f *verdict.Failure) { f.PagedAfter = nil },
		func(f *verdict.Failure) { f.Unsaid = true },
	} {
		rec := alerted()
		silence(&rec.Alerts.Failures[0])
		for _, d := range []interface {
			Add(*sim.Recording, Context)
			Write(io.Writer) error
		}{new(Several), new(Markdown), new(JUnit)} {
			var b strings.Builder
			d.Add(rec, once)
			require.NoError(t, d.Write(&b))
			require.Contains(t, b.String(), "1 of 5 rules could not be judged")
		}
	}
}

func TestAlertsStayText(t *testing.T) {
	rec, name := alerted(), "<b>|\x1b[31m"+strings.Repeat("Long", 30)
	v := rec.Alerts
	v.Fired[0].Alert, v.Fired[0].Severity, v.Fired[0].Text, v.Failures[0].ToldBy, v.NotJudged[0].Alert, v.Warnings = name, name, name, name, name, []string{name}
	var plain, comment bytes.Buffer
	require.NoError(t, AlertsText(&plain, rec, Options{Width: 60, Details: true}))
	require.NoError(t, AlertsMarkdown(&comment, rec))
	require.NotContains(t, plain.String()+comment.String(), "\x1b")
	require.NotContains(t, comment.String(), "<b>|")
	for line := range strings.Lines(plain.String()) {
		require.LessOrEqual(t, columns(strings.TrimSuffix(line, "\n")), 60)
	}
}
