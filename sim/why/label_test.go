package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// Members that keep off each other keep off every pod that has their label. The label goes, and no machine comes.
func TestLabelOfOthers(t *testing.T) {
	const (
		apart = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchExpressions: [{key: $key, operator: Exists}]}, topologyKey: kubernetes.io/hostname}]}}"
		cron  = `- {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: "1 * * * *", jobTemplate: {spec: {template: {metadata: {labels: {app: web}},
 spec: {restartPolicy: Never, containers: [{name: r, image: "r:1"}]}}}}}}`
		tool = `- {apiVersion: apps/v1, kind: Deployment, metadata: {name: tool}, spec: {replicas: 0, selector: {matchLabels: {tool: a}}, template: {metadata: {labels: {app: web, part: db, tool: a}},
 spec: {containers: [{name: t, image: "t:1"}]}}}}`
	)
	for _, c := range []struct{ name, key, more, cure string }{
		{"a CronJob's pods", "app", cron, `'[{"op":"remove","path":"/spec/jobTemplate/spec/template/metadata/labels/app"}]' && kubectl delete job report-`},
		{"a Deployment's pods", "part", tool, `kubectl patch deployment tool --type=json -p '[{"op":"remove","path":"/spec/template/metadata/labels/part"}]'   # tried: `},
		{"a label by which a Service leads to them", "app", tool, "# add a node"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := setting{pod: strings.Replace(apart, "$key", c.key, 1), more: c.more}
			if c.more == tool {
				s.steps = "{at: 60s, kubectl: scale deployment/tool --replicas=1}"
			}
			rec := s.run(t)
			findings := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
			require.Len(t, findings, 1)
			require.Contains(t, strings.Join(findings[0].Details, "\n"), "keeps it away because of its label "+c.key+"=")
			require.Contains(t, findings[0].Cure[0].Line(), c.cure)
		})
	}
}
