package paging_test

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/alerts/internal/paging"
)

const plain = "route: {receiver: duty, group_wait: 7s}\nreceivers: [{name: duty, pagerduty_configs: [{routing_key: hush}]}]\n"

func indented(text string) string { return "    " + strings.ReplaceAll(text, "\n", "\n    ") + "\n" }

func TestWhereAConfigurationCanStand(t *testing.T) {
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	_, err := w.Write([]byte(plain))
	require.NoError(t, err)
	require.NoError(t, w.Close())
	encoded := base64.StdEncoding.EncodeToString
	for _, file := range []string{
		plain,
		"kind: Service\n---\nkind: Secret\ndata: {alertmanager.yaml: " + encoded([]byte(plain)) + "}",
		"kind: Secret\ndata: {alertmanager.yaml.gz: " + encoded(packed.Bytes()) + "}",
		"kind: Secret\ndata: {alertmanager.yaml: b2xk}\nstringData:\n  alertmanager.yaml: |\n" + indented(plain),
		`{"kind": "List", "items": [{"kind": "ConfigMap", "data": {"alertmanager.yml": ` + strconv.Quote(plain) + `}}]}`,
		"grafana: {}\nalertmanager:\n  config:\n" + indented(plain),
		"alertmanager:\n  config: {}\n  stringConfig: |\n" + indented(plain),
		"replicaCount: 1\nconfig:\n    enabled: true\n" + indented(plain),
	} {
		out := read(t, file).Notify([]paging.Alert{alert("Down", "", 0, 0)}, saturday, time.Minute)
		require.Len(t, out.Notifications, 1, file)
		assert.Equal(t, 7*time.Second, out.Notifications[0].At, file)
		assert.NotContains(t, fmt.Sprintf("%#v", out), "hush")
	}
}

func TestValuesWithoutAReceiver(t *testing.T) {
	out := read(t, "alertmanager: {config: {global: {resolve_timeout: 5m}}}").Notify([]paging.Alert{alert("Down", "", 0, 0)}, saturday, time.Hour)
	assert.Equal(t, `the receiver "null" leads nowhere`, out.Fates[0].Why)
}

func TestAlertmanagerConfig(t *testing.T) {
	const resource = `
kind: AlertmanagerConfig
metadata: {name: db, namespace: shop}
spec:
  route: {receiver: chat, groupBy: [alertname], muteTimeIntervals: [later], matchers: [{name: severity, value: info, matchType: "!="}]}
  receivers: [{name: chat, slackConfigs: [{sendResolved: true}]}]
  inhibitRules: [{sourceMatch: [{name: alertname, value: Cause}], targetMatch: [{name: alertname, value: Eff.*, regex: true}]}]
  muteTimeIntervals: [{name: later, timeIntervals: [{daysOfMonth: [{start: 2, end: 5}], times: [{startTime: "00:00", endTime: "06:00"}]}]}]
`
	alerts := []paging.Alert{alert("Cause", "namespace=shop", 0, 0), alert("Effect", "namespace=shop", 0, 0), alert("Effect", "", 0, 0)}
	out := read(t, resource).Notify(alerts, saturday, time.Minute)
	assert.Equal(t, []string{"30s shop/db/chat [Cause]"}, messages(out, alerts))
	assert.Equal(t, "Cause inhibited it", out.Fates[1].Why)
	assert.Equal(t, "it has no namespace, and the AlertmanagerConfig shop/db takes only alerts of its own namespace", out.Fates[2].Why)

	out = read(t, plain+"---"+resource).Notify(alerts, saturday, time.Minute)
	assert.Equal(t, []string{"7s shop/db/chat [Cause]", "7s duty [Effect]"}, messages(out, alerts))
}

func TestProblems(t *testing.T) {
	with := func(route string) string { return strings.Replace(plain, "group_wait: 7s", route, 1) }
	window := func(w string) string { return plain + "time_intervals: [{name: a, time_intervals: [" + w + "]}]" }
	for file, want := range map[string]string{
		"":                                      "am.yml: the file is empty",
		"groups: []":                            "am.yml: the file has no configuration of Alertmanager",
		"receivers: []":                         "am.yml:1:1: Alertmanager's configuration has no route",
		"route: {}":                             "am.yml:1:8: the root route has no receiver",
		"route: 3":                              "am.yml:1:8: a route must be a mapping",
		"route: {receiver: a}":                  `am.yml:1:19: there is no receiver named "a"`,
		"route: {receiver: [a]}":                "am.yml:1:19: the value must be a string",
		plain + "---\n" + plain:                 "am.yml:4:1: this is a second configuration",
		with("group_wait: 30"):                  "am.yml:1:37: 30 is not a duration",
		with("group_interval: 0s"):              "am.yml:1:41: group_interval is shorter than a second",
		with("groupwait: 1s"):                   `am.yml:1:25: a route has no field "groupwait"` + "\n" + `  fix: did you mean "group_wait"?`,
		with("group_by: [a, ...]"):              `am.yml:1:35: "..." groups by all labels`,
		with("match: {a: b}"):                   "am.yml:1:8: the root route takes all alerts",
		with("routes: [{receiver: dutty}]"):     `did you mean "duty"?`,
		with("routes: [{matchers: [team]}]"):    `am.yml:1:46: "team" is not a matcher`,
		with("routes: [{matchers: [{a: b}]}]"):  "am.yml:1:46: a matcher must be a string",
		with("routes: [{match_re: {a: '('}}]"):  `am.yml:1:49: "(" is not a regular expression`,
		with("mute_time_intervals: [night]"):    `am.yml:1:47: there is no time interval named "night"`,
		window(`{weekdays: ["friday:sunday"]}`): `"friday:sunday" is not a range of weekdays`,
		window(`{location: Mars}`):              `"Mars" is not a time zone`,

		window(`{times: [{start_time: "22:00", end_time: "06:00"}]}`):                 "split a night in two",
		strings.Replace(plain, "pagerduty_configs", "pagerduty_config", 1):            `am.yml:2:26: a receiver has no field "pagerduty_config"`,
		strings.Replace(plain, "name: duty", "name: null", 1):                         `the name "null" needs its quotes`,
		"kind: Secret\ndata: {alertmanager.yaml: 'route: hush'}":                      "am.yml:2:8: the value of alertmanager.yaml cannot be decoded",
		"kind: Secret\ndata: {alertmanager.yaml: cm91dGU6IDM=}":                       "am.yml (alertmanager.yaml):1:8: a route must be a mapping",
		"kind: ConfigMap\ndata:\n  alertmanager.yml: |\n" + indented(with("wait: 1")): `am.yml:4:29: a route has no field "wait"`,
		"kind: AlertmanagerConfig":                                                    "am.yml:1:1: the AlertmanagerConfig has no spec",
		"receivers: [{name: a, pagerduty_configs: [{routing_key: hush}]":              "am.yml:1",
	} {
		c, problems := paging.Read("am.yml", []byte(file))
		assert.Nil(t, c, file)
		assert.Contains(t, problems.Error(), want, file)
		assert.NotContains(t, problems.Error(), "hush", file)
	}
}
