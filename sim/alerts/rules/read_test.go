package rules

import (
	"log/slog"
	"strings"
	"testing"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/rulefmt"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/source"
)

const dump = `apiVersion: v1
kind: ConfigMap
---
apiVersion: v1
kind: List
items:
- apiVersion: monitoring.coreos.com/v1
  kind: PrometheusRule
  metadata: {name: db, namespace: prod}
  spec:
    groups:
    - name: db
      partial_response_strategy: warn
      rules:
      - alert: Down
        for: 1d
        labels: {page: yes, version: 1.0}
        expr: |
          up == 0
            and foo
`

func TestReadsDumps(t *testing.T) {
	for _, text := range []string{dump, "\ufeff" + strings.ReplaceAll(dump, "\n", "\r\n")} {
		set := read(t, text)
		require.Len(t, set.Alerts(), 1)
		rule := set.Alerts()[0]
		assert.Equal(t, "prod/db", set.Groups[0].Object)
		assert.Equal(t, "rules.yaml:15:9", rule.Pos.String())
		assert.Equal(t, 24*60*minute, rule.For)
		assert.Equal(t, map[string]string{"page": "yes", "version": "1.0"}, rule.Labels)
	}
	assert.Len(t, read(t, `{"kind": "PrometheusRuleList", "items": [{"spec": {"groups": [{"name": "g", "rules": [{"alert": "A", "expr": 1}]}]}}]}`).Alerts(), 1)
}

func TestAFileWithoutRulesGetsAWarning(t *testing.T) {
	for _, text := range []string{"kind: List\nitems: []\n", "groups: []\n", "groups:\n", "# nothing\n", "kind: Pod\n"} {
		set := read(t, text)
		require.Len(t, set.Warnings, 1, text)
		assert.Contains(t, set.Warnings[0].String(), "rules.yaml: the file has no rules\n  fix: ")
	}
}

func TestProblemsHavePlaces(t *testing.T) {
	in := func(old, now string) string { return strings.Replace(dump, old, now, 1) }
	for text, want := range map[string]string{
		in("and foo", "and foo{a=b}"):                                  `rules.yaml:20:23: the expr of "Down" is not PromQL: `,
		in("1d", "1.5m"):                                               `rules.yaml:16:14: "1.5m" is not a duration`,
		in("for:", "fro:"):                                             `rules.yaml:16:9: a rule has no field "fro"`,
		in("yes", `"{{ $label.pod }}"`):                                `rules.yaml:17:24: the label "page" is not a valid template: undefined variable "$label"`,
		in("partial_response_strategy: warn", "interval: 1ms"):         "rules.yaml:13:17: an interval below 1s",
		in("  spec:", "  data:"):                                       "rules.yaml:7:3: the PrometheusRule has no spec",
		"groups: [{name: g, rules: [{alert: A, expr: 'rat(x[1m])'}]}]": `rules.yaml:1:46: the expr of "A" is not PromQL: unknown function with name "rat"`,
		"- alert: A\n  expr: up\n":                                     "rules.yaml:1:1: these rules are not under the key groups",
		"rule_files: [a.yaml]\n":                                       "rules.yaml:1:13: this file only names rules files",
		"route: {receiver: a}\n":                                       "rules.yaml:1:1: this is neither a rules file nor a Kubernetes object",
		"groups: [\n":                                                  "rules.yaml:1:",
		"":                                                             "rules.yaml: the file is empty",
	} {
		set, problems := Read("rules.yaml", []byte(text))
		assert.Nil(t, set)
		if assert.Len(t, problems, 1, want) {
			assert.True(t, strings.HasPrefix(problems[0].String(), want), "%s\nshould begin with %s", problems[0], want)
		}
	}
}

func TestLimitsOfAFile(t *testing.T) {
	const head = "groups:\n- name: g\n  rules:\n"
	for want, text := range map[string]string{
		"larger than 64 MiB":     strings.Repeat(" ", source.MaxManifestBytes+1),
		"more than 10,000 rules": head + strings.Repeat("  - {alert: A, expr: a}\n", maxRules+1),
		"longer than 64 KiB":     head + "  - {alert: A, expr: " + strings.Repeat("a", maxExpr+1) + "}\n",
		"and 30 more problems":   head + strings.Repeat("  - {alert: A}\n", 50),
	} {
		_, problems := Read("rules.yaml", []byte(text))
		assert.ErrorContains(t, problems, want)
	}
}

func TestRefusesWhatPrometheusRefuses(t *testing.T) {
	texts := []string{"groups: [{rules: []}]", "groups: [{name: a}, {name: a}]", "groups: [{name: a}]", "groups: [{name: a, limit: x}]", "groups: {a: b}",
		"groups: [{name: a, limit: -1, interval: 0, query_offset: 1m}]", "groups: [{name: a, labels: {__name__: b}}]", "groups: []\nother: 1", "groups: [{name: a, interval: 5}]"}
	for _, rule := range []string{"alert: A", "expr: a", "alert: A, record: r, expr: a", "alert: A b, expr: 1", "alert: A, expr: 'a[1m]'", "alert: A, expr: a +",
		"alert: A, expr: {a: b}", "alert: A, expr: a, for: 0", "alert: A, expr: a, for: 60", "alert: A, expr: a, for: -1m", "alert: A, expr: a, for: null",
		"record: r, expr: a, for: 1m", "record: r, expr: a, for: 0s", "record: r, expr: a, keep_firing_for: 1m", "record: r, expr: a, annotations: {a: b}",
		"record: 'r{a}', expr: a", "record: r.é, expr: a", "record: r, expr: a, labels: {a: '{{'}", "alert: A, expr: a, labels: {a: '{{'}",
		"alert: A, expr: a, annotations: {a: '{{ nope }}'}", "alert: A, expr: a, labels: {__name__: b}", "alert: A, expr: a, labels: {'': b}",
		"alert: A, expr: a, labels: {a: [b]}", "alert: A, expr: a, labels: [a]", "alert: A, expr: a, labels: {a: null, b-c: 1}", "alert: A, expr: a, severity: b",
	} {
		texts = append(texts, "groups: [{name: g, rules: [{"+rule+"}]}]")
	}
	for _, text := range texts {
		_, errs := rulefmt.Parse([]byte(text), false, model.UTF8Validation, promQL, slog.New(slog.DiscardHandler))
		_, problems := Read("rules.yaml", []byte(text))
		assert.Equal(t, len(errs) > 0, len(problems) > 0, "%s\n%v\n%v", text, errs, problems)
	}
}
