package lang_test

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// A selector that also matches the pods of others is warned of, with the label that would tell them apart.
func TestStrangersAreWarnedOf(t *testing.T) {
	const (
		job      = "{apiVersion: batch/v1, kind: CronJob, metadata: {name: nightly}, spec: {schedule: '0 1 * * *', jobTemplate: {spec: {template: {metadata: {labels: {app: db}}, spec: {restartPolicy: Never, containers: [{name: c, image: 'c:1'}]}}}}}}"
		exporter = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: exporter}, spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db, part: metrics}}, spec: {containers: [{name: c, image: 'c:1', ports: [{containerPort: 9187}]}]}}}}"
	)
	for _, c := range []struct{ name, other, selector, what, cure string }{
		{"a Service and a Job", job, "{apiVersion: v1, kind: Service, metadata: {name: to}, spec: {selector: {app: db}, ports: [{port: 5432}]}}",
			`leads to the pods of StatefulSet "db", and also to those of CronJob "nightly"`, "add part: data to the selector"},
		{"a Service and an exporter", exporter, "{apiVersion: v1, kind: Service, metadata: {name: to}, spec: {selector: {app: db}, ports: [{port: 5432}]}}",
			`also to those of Deployment "exporter"`, "add part: data to the selector"},
		{"the Service of an exporter", exporter, "{apiVersion: v1, kind: Service, metadata: {name: to}, spec: {selector: {app: db, part: metrics}, ports: [{port: 9187}]}}", "", ""},
		{"a Service for one pod", exporter, "{apiVersion: v1, kind: Service, metadata: {name: to}, spec: {selector: {statefulset.kubernetes.io/pod-name: db-0}, ports: [{port: 5432}]}}", "", ""},
		{"a Service by a name that the exporter's port does not have", exporter, "{apiVersion: v1, kind: Service, metadata: {name: to}, spec: {selector: {app: db}, ports: [{port: 5432, targetPort: sql}]}}", "", ""},
		{"a budget of a number", exporter, "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: db}, spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}}",
			"allows one more eviction", "add part: data to the selector"},
		{"a budget of a share", exporter, "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: db}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: db}}}}", "", ""},
		{"a budget that needs a scale", job, "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: db}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: db}}}}",
			"those have no scale, so the budget allows no eviction while one exists", "add part: data to the selector"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := scenarios.Parse("strangers.yaml", []byte(`for: 1m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db, part: data}}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db, part: data}},
   spec: {containers: [{name: db, image: 'db:1', ports: [{name: sql, containerPort: 5432}]}]}}}}
- `+c.other+`
- `+c.selector+`
runs: {db: replicated}
`), fstest.MapFS{})
			require.NoError(t, err)
			if c.what == "" {
				require.Empty(t, s.Warnings)
				return
			}
			require.Len(t, s.Warnings, 1)
			require.Contains(t, s.Warnings[0].What, c.what)
			require.Contains(t, s.Warnings[0].Cure, c.cure)
		})
	}
}
