package scrape

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

func monitorOf(kind, spec string) string {
	return "- {apiVersion: monitoring.coreos.com/v1, kind: " + kind + ", metadata: {name: watch}, spec: {" + spec + "}}\n"
}

func TestLabelsOfTargets(t *testing.T) {
	const (
		db      = "selector: {matchLabels: {app: db}}, "
		service = "- {apiVersion: v1, kind: Service, metadata: {name: db-metrics, labels: {app: db, team: shop}}, spec: {selector: {app: db}, ports: [{name: http, port: 80, targetPort: metrics}]}}\n"
		pod     = `namespace="default", pod="db-0"`
	)
	set := database(1, "mysql:8.0", sidecar("prom/mysqld-exporter:v0.17", ""))
	for name, c := range map[string]struct{ manifests, labels, assumes string }{
		"nothing":   {set, `container="exporter", job="db", ` + pod, byItself},
		"a Service": {set + service, `container="exporter", job="db-metrics", ` + pod + `, service="db-metrics"`, byItself},
		"a ServiceMonitor": {set + service + monitorOf("ServiceMonitor", db+"jobLabel: team, targetLabels: [app], endpoints: [{port: http}]"),
			`app="db", container="exporter", endpoint="http", job="shop", ` + pod + `, service="db-metrics"`, byMonitor},
		"a PodMonitor": {set + monitorOf("PodMonitor", db+"podMetricsEndpoints: [{port: metrics}]"), `container="exporter", endpoint="metrics", job="default/watch", ` + pod, byMonitor},
		"relabelings": {set + monitorOf("PodMonitor", db+`podMetricsEndpoints: [{portNumber: 9000, relabelings: [{sourceLabels: [__meta_kubernetes_pod_label_app], targetLabel: job, replacement: my-$1}],
    metricRelabelings: [{action: LabelDrop, regex: endpoint|container}]}]`), `job="my-db", ` + pod, byMonitor},
		"another namespace":  {set + monitorOf("PodMonitor", db+"namespaceSelector: {matchNames: [other]}, podMetricsEndpoints: [{port: metrics}]"), `container="exporter", job="db", ` + pod, byItself},
		"an invalid monitor": {set + monitorOf("PodMonitor", db+"podMetricsEndpoints: [{port: metrics, relabelings: [{action: guess}]}]"), `container="exporter", job="db", ` + pod, "The PodMonitor watch is skipped"},
		"an annotation": {strings.Replace(set, "metadata: {labels: {app: db}}", `metadata: {labels: {app: db}, annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9000"}}`, 1),
			`job="kubernetes-pods", namespace="default", node="c", pod="db-0"`, byAnnotation},
	} {
		t.Run(name, func(t *testing.T) {
			s := watch(t, run(t, c.manifests+calm), Plan{})
			found := s.match("mysql_up")
			require.Len(t, found, 1)
			assert.Regexp(t, `^10\.[0-9.]+:9000$`, found[0].Labels.Get("instance"))
			labels := found[0].Labels.MatchLabels(false, "instance")
			if c.assumes == byAnnotation { // it has all labels of the pod
				assert.Equal(t, "db", labels.Get("app"))
				labels = labels.MatchLabels(true, "job", "namespace", "node", "pod")
			}
			assert.Equal(t, "{"+c.labels+"}", labels.String())
			assert.Contains(t, strings.Join(s.feed.Assumptions, " "), c.assumes)
			assert.Equal(t, name == "another namespace", len(s.feed.Warnings) == 1, "monitors that miss an exporter: %q", s.feed.Warnings)
		})
	}
}

func TestIntervalOfAMonitor(t *testing.T) {
	s := watch(t, run(t, database(1, "web:1", metricsPort)+monitorOf("PodMonitor", "selector: {}, podMetricsEndpoints: [{port: metrics, interval: 10s}]")+calm), Plan{})
	points := s.match(`up{job="default/watch"}`)[0].Points()
	assert.Equal(t, 10*second, points[1].At-points[0].At)
}

func TestAnUnknownExporterHasOnlyUp(t *testing.T) {
	s := watch(t, run(t, database(1, "memcached:1", sidecar("prom/memcached-exporter", ""))+calm), Plan{})
	s.has(2*time.Minute, `{job="db"}`, 1)
}

func TestASavedScenarioKeepsItsMonitors(t *testing.T) {
	rec := run(t, database(1, "web:1", metricsPort)+monitorOf("PodMonitor", "selector: {}, podMetricsEndpoints: [{port: metrics}]")+calm)
	assert.NotContains(t, fmt.Sprint(rec.Scenario.Warnings), "PodMonitor")
	var saved strings.Builder
	require.NoError(t, scenarios.Write(&saved, rec.Scenario))
	assert.Contains(t, watch(t, run(t, saved.String()), Plan{}).feed.Jobs, "default/watch")
}

// The exporter beside a server tells of a dead or hung process, and of nothing worse.
func TestASidecarDiesWithItsPod(t *testing.T) {
	s := watch(t, run(t, database(1, "mysql:8.0", sidecar("prom/mysqld-exporter", ""))+`for: 12m
steps:
- {at: 1m, for: 1m, hang: db-0}
- {at: 3m, for: 1m, crashLoop: {target: db-0, container: db}}
- {at: 6m, for: 2m, partition: {from: the node of db-0, to: everything else}}
- {at: 10m, kubectl: scale statefulset db --replicas=0}`), Plan{Seed: 1})
	for at, want := range map[time.Duration][2][]float64{59: {{1}, {1}}, 119: {{1}, {0}}, 239: {{1}, {0}}, 359: {{1}, {1}}, 479: {{0}, nil}, 599: {{1}, {1}}, 720: {}} {
		s.has(at*second, `up{job="db"}`, want[0]...)
		s.has(at*second, "mysql_up", want[1]...)
	}
}

func TestCloudNativePGCreatesItsMonitor(t *testing.T) {
	s := watch(t, run(t, `for: 3m
manifests:
- {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg}, spec: {instances: 3, storage: {size: 10Gi}, monitoring: {enablePodMonitor: true}}}`), Plan{})
	s.has(3*time.Minute, `cnpg_pg_replication_in_recovery{job="default/pg"}`, 0, 1, 1)
	s.has(3*time.Minute, "cnpg_pg_replication_streaming_replicas", 0, 0, 2)
}
