package paging_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/alerts/internal/paging"
)

var saturday = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

// alert returns an alert that fires at one second, and resolves at another unless that is 0.
func alert(name, labels string, from, until int) paging.Alert {
	a := paging.Alert{Labels: map[string]string{"alertname": name}, FiredAt: time.Duration(from) * time.Second,
		Resolved: until > 0, ResolvedAt: time.Duration(until) * time.Second}
	for pair := range strings.FieldsSeq(labels) {
		name, value, _ := strings.Cut(pair, "=")
		a.Labels[name] = value
	}
	return a
}

func read(t *testing.T, text string) *paging.Config {
	t.Helper()
	c, problems := paging.Read("am.yml", []byte(text))
	require.Empty(t, problems)
	return c
}

func messages(out paging.Outcome, alerts []paging.Alert) (lines []string) {
	for _, n := range out.Notifications {
		var names []string
		for _, i := range n.Firing {
			names = append(names, alerts[i].Labels["alertname"])
		}
		slices.Sort(names)
		lines = append(lines, fmt.Sprint(n.At, " ", n.Receiver, " ", names))
	}
	return lines
}

// The messages are those that Alertmanager 0.25 sent for this file and these alerts, to the second, except that it sent Again two seconds
// later: it kept the emptied group and its timer. Version 0.34 destroys such a group at once (aggrGroup.flush).
func TestAsRealAlertmanager(t *testing.T) {
	file, err := os.ReadFile("testdata/timers.yml")
	require.NoError(t, err)
	alerts := []paging.Alert{
		alert("First", "team=db namespace=a", 0, 0),
		alert("Second", "team=db namespace=a", 7, 19),
		alert("Blink", "team=db namespace=b", 1, 3),
		alert("Between", "team=db namespace=a", 16, 18),
		alert("Cause", "team=db namespace=c severity=critical", 1, 18),
		alert("Effect", "team=db namespace=c severity=warning", 2, 0),
		alert("Twin", "namespace=c severity=critical", 8, 12),
		alert("Lost", "team=other", 1, 0),
		alert("Steady", "team=web", 2, 0),
		alert("Flap", "team=web", 3, 9),
		alert("Flap", "team=web", 21, 0),
		alert("Again", "team=db namespace=b", 9, 0),
	}
	out := read(t, string(file)).Notify(alerts, saturday, time.Minute)
	assert.Equal(t, []string{
		"3s night [Cause]",
		"4s db [First]",
		"5s db [Cause]",
		"6s web [Flap Steady]",
		"10s night [Twin]",
		"13s db [Again]",
		"14s db [First Second]",
		"24s db [First]",
		"25s db [Effect]",
		"43s db [Again]",
		"54s db [First]",
		"55s db [Effect]",
	}, messages(out, alerts))
	why := map[int]string{}
	for i, fate := range out.Fates {
		if fate.First == nil {
			why[i] = fate.Why
		}
	}
	assert.Equal(t, map[int]string{
		2:  "it resolved within group_wait (4 s)",
		3:  "it resolved within group_interval (10 s)",
		7:  `the receiver "nobody" leads nowhere`,
		10: "Alertmanager had sent it before, and does not send it again within repeat_interval (60 min)",
	}, why)
}

func TestDefault(t *testing.T) {
	alerts := []paging.Alert{alert("Down", "pod=a", 60, 0), alert("Down", "pod=b", 100, 0), alert("Full", "", 100, 0), alert("Late", "", 590, 0)}
	out := paging.Default().Notify(alerts, saturday, 10*time.Minute)
	assert.Equal(t, []string{"1m30s  [Down]", "2m10s  [Full]", "6m30s  [Down Down]"}, messages(out, alerts))
	assert.Equal(t, []int{1}, out.Fates[1].First.New)
	assert.Equal(t, "Alertmanager was still waiting to send it at the end", out.Fates[3].Why)

	out = paging.Default().Notify(alerts[:1], saturday, 9*time.Hour)
	assert.Equal(t, []string{"1m30s  [Down]", "4h6m30s  [Down]", "8h11m30s  [Down]"}, messages(out, alerts))
}

func TestChatFirstThenPager(t *testing.T) {
	c := read(t, `
route:
  receiver: team
  routes: [{continue: true}, {receiver: duty, group_wait: 10m}]
receivers:
  - {name: team, slack_configs: [{channel: a}, {channel: b}], email_configs: [{to: a@example.com}]}
  - {name: duty, pagerduty_configs: [{routing_key: hush}]}`)
	sent := c.Notify([]paging.Alert{alert("Down", "", 0, 0)}, saturday, time.Hour).Notifications
	require.Len(t, sent, 2)
	assert.Equal(t, "30s mail and Slack (chat)", fmt.Sprint(sent[0].At, " ", sent[0].By()))
	assert.Equal(t, "10m0s PagerDuty (pager)", fmt.Sprint(sent[1].At, " ", sent[1].By()))
}

func TestInhibition(t *testing.T) {
	c := read(t, `
route: {receiver: duty, group_by: ['...']}
receivers: [{name: duty, opsgenie_configs: [{}]}]
inhibit_rules: [{source_match: {alertname: NodeDown}, target_match_re: {alertname: Pod.*}, equal: [node]}]`)
	for labels, why := range map[[2]string]string{
		{"node=a", "node=a"}: "NodeDown inhibited it",
		{"", ""}:             "NodeDown inhibited it",
		{"node=a", "node=b"}: "",
		{"node=a", ""}:       "",
	} {
		out := c.Notify([]paging.Alert{alert("NodeDown", labels[0], 20, 0), alert("PodDown", labels[1], 0, 0)}, saturday, time.Hour)
		assert.Equal(t, why, out.Fates[1].Why, labels)
	}
}

func TestMatchers(t *testing.T) {
	down := alert("Down", `team=db k8s.zone=a,b quote="`, 0, 0)
	for matcher, takes := range map[string]bool{
		`team=db`: true, ` team = "db" `: true, `team != db`: false, `team =~ d`: false, `team =~ "d.|x"`: true, `team !~ web|ops`: true,
		`{team="db", alertname=Down,}`: true, `{team="db", alertname=Up}`: false, `missing=""`: true, `missing=~".+"`: false,
		`"k8s.zone"="a,b"`: true, `quote="\""`: true, `team=~"\w+"`: true, `{}`: true,
	} {
		c := read(t, "receivers: [{name: none}, {name: duty, pushover_configs: [{}]}]\n"+
			"route: {receiver: none, routes: [{receiver: duty, matchers: ['"+matcher+"']}]}")
		assert.Equal(t, takes, c.Notify([]paging.Alert{down}, saturday, time.Minute).Fates[0].First != nil, matcher)
	}
}

func TestTimeIntervals(t *testing.T) {
	for window, want := range map[string]string{
		`{times: [{start_time: "09:00", end_time: "17:00"}]}`:                          "9h0m30s",
		`{times: [{start_time: "09:00", end_time: "24:00"}], location: Europe/Berlin}`: "8h0m30s",
		`{weekdays: ["monday:friday"]}`:                                                "48h0m30s",
		`{days_of_month: ["-28:-1"], months: [January], years: ["2000:2001"]}`:         "72h0m30s",
		`{months: ["2:12"]}`: `its route is only active in the time interval "work"`,
	} {
		c := read(t, "receivers: [{name: duty, pushover_configs: [{}]}]\ntime_intervals: [{name: work, time_intervals: ["+window+"]}]\n"+
			"route: {receiver: duty, routes: [{active_time_intervals: [work]}]}")
		out := c.Notify([]paging.Alert{alert("Down", "", 0, 0)}, saturday, 100*time.Hour)
		got := out.Fates[0].Why
		if first := out.Fates[0].First; first != nil {
			got = first.At.String()
		}
		assert.Equal(t, want, got, window)
		assert.Contains(t, out.Assumptions, "Alertmanager's time intervals are read as if the run began on Saturday, 1 January 2000, at 00:00 UTC.")
	}
}

func TestMutingIsNotInherited(t *testing.T) {
	c := read(t, `
receivers: [{name: duty, pushover_configs: [{}]}]
mute_time_intervals: [{name: weekend, time_intervals: [{weekdays: [saturday, sunday]}]}]
route: {receiver: duty, routes: [{mute_time_intervals: [weekend], routes: [{match: {team: db}}]}]}`)
	out := c.Notify([]paging.Alert{alert("Down", "", 0, 0), alert("Down", "team=db", 0, 0)}, saturday, time.Hour)
	assert.Equal(t, `its route is muted in the time interval "weekend"`, out.Fates[0].Why)
	assert.NotNil(t, out.Fates[1].First)
}
