package lang_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

const (
	someRules  = "groups:\n- name: file\n  rules:\n  - {alert: A, expr: 'label_replace(up, \"a\", \"${1}\", \"b\", \"(.*)\")'}\n"
	ruleObject = "{apiVersion: monitoring.coreos.com/v1, kind: PrometheusRule, metadata: {name: mine}, spec: {groups: [{name: g, rules: [{alert: B, expr: up == 0}]}]}}"
)

func withAlerts(t *testing.T, text string) (*scenarios.Scenario, error) {
	t.Helper()
	mysql, err := os.ReadFile("../manifests/mysql.yaml")
	require.NoError(t, err)
	return scenarios.Parse("a.yaml", []byte("for: 1m\n"+text), fstest.MapFS{"mysql.yaml": {Data: mysql}, "rules.yaml": {Data: []byte(someRules)}})
}

func TestAlertsAreWrittenAndReadAgain(t *testing.T) {
	s, err := withAlerts(t, `manifests: [mysql.yaml, `+ruleObject+`]
alerts:
  - rules.yaml
  - {name: group, rules: [{alert: C, expr: vector(1), for: 1m, labels: {page: "true"}}]}
  - |
    groups: [{name: text, rules: []}]
alertmanager: {route: {receiver: "null"}, receivers: [{name: "null"}]}
expect: [{finally: 'told("mysql") < duration("5m")'}]
`)
	require.NoError(t, err)
	require.Empty(t, s.Warnings)
	require.Len(t, s.Alerts.Rules, 3)
	assert.Equal(t, someRules, string(s.Alerts.Rules[0].Data))
	assert.True(t, strings.HasPrefix(string(s.Alerts.Rules[1].Data), "groups:\n  - name: group\n"))

	var saved strings.Builder
	require.NoError(t, scenarios.Write(&saved, s))
	again, err := scenarios.Parse("saved.yaml", []byte(saved.String()), fstest.MapFS{})
	require.NoError(t, err, saved.String())
	require.Len(t, again.Alerts.Rules, 3)
	for i, f := range s.Alerts.Rules {
		assert.Equal(t, string(f.Data), string(again.Alerts.Rules[i].Data))
	}
	assert.Equal(t, string(s.Alerts.Alertmanager.Data), string(again.Alerts.Alertmanager.Data))
	assert.Len(t, again.Others, 1, "the PrometheusRule")
	assert.True(t, again.Expect[0].That.AboutAlerts())
}

func TestGivenAlerts(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{"rules.yaml": someRules, "values.yaml": "replicas: 3\n", "am.txt": "slack_api_url: hush\n"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	given, err := scenarios.GiveAlerts([]string{dir, "-"}, filepath.Join(dir, "am.txt"), strings.NewReader(someRules))
	require.NoError(t, err)
	require.Len(t, given.Rules, 2, "values.yaml is skipped")

	s, err := withAlerts(t, "alerts: rules.yaml\n")
	require.NoError(t, err)
	s.Alerts = s.Alerts.With(given)
	assert.Len(t, s.Alerts.Rules, 1, "the same text counts once")
	var saved strings.Builder
	require.NoError(t, scenarios.Write(&saved, s))
	assert.NotContains(t, saved.String(), "hush")
	assert.Contains(t, saved.String(), "# Add --alertmanager ")

	_, err = scenarios.GiveAlerts(nil, dir, nil)
	assert.ErrorContains(t, err, "this is a directory")
	require.NoError(t, os.Remove(filepath.Join(dir, "rules.yaml")))
	_, err = scenarios.GiveAlerts([]string{dir}, "", nil)
	assert.ErrorContains(t, err, "no file in this directory has alerting rules")
}

func TestAlertsThatMakeNoSense(t *testing.T) {
	for text, want := range map[string]string{
		`expect: [{always: '!fired("A")'}]`:                    "only finally can ask about them",
		`expect: [{inOrder: ['fired("A")', now > 1.0]}]`:       "only finally can ask about them",
		`steps: [{when: 'fired("A")', kill: mysql-0}]`:         "no step can wait for them",
		`moments: [{when: 'fired("A")', says: Now.}]`:          "no caption can wait for them",
		`expect: [{finally: 'fired("A") && pods.size() > 0'}]`: "cannot also read pods",
		`expect: [{finally: 'told("mysq") == never'}]`:         `a.yaml:3:26: no StatefulSet, node, CronJob, Job or Schedule is named "mysq"`,
		`expect: [{finally: 'told("mysql") < 300'}]`:           `write a length of time as duration("5m")`,
		`expect: [{finally: 'told() == never'}]`:               `write told("mysql")`,
		`expect: [{finally: 'told == never'}]`:                 "told is a function",
		`expect: [{finally: 'fierd("A")'}]`:                    `did you mean fired("KubePodNotReady")?`,
		`alerts: [{alert: A, expr: up == 0}]`:                  "a rule has to be in a group",
		`alerts: [rule.yaml]`:                                  `did you mean "rules.yaml"?`,
		`alertmanager: [a]`:                                    "write the path of a file, or its content",
	} {
		_, err := withAlerts(t, "manifests: [mysql.yaml]\n"+text+"\n")
		assert.ErrorContains(t, err, want, text)
	}
}
