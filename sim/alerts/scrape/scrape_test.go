package scrape

import (
	"context"
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/prometheus/prometheus/promql/parser"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts/series"
	"statefulsim/sim/view/story"
)

const second = time.Second

var start = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

// database returns the manifests of a set db with a pod on each of the nodes a, b and c, if it has three. more ends its first container.
func database(replicas int, image, more string) string {
	return fmt.Sprintf(`
cluster: {nodes: [{name: a, zone: x}, {name: b, zone: y}, {name: c, zone: z}]}
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db, labels: {app: db, team: shop}}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{name: peers, port: 1}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, replicas: %d, podManagementPolicy: Parallel, selector: {matchLabels: {app: db}},
   volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}],
   template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "%s", volumeMounts: [{name: data, mountPath: /}]%s}]}}}}
`, replicas, image, more)
}

func sidecar(image, args string) string {
	return fmt.Sprintf(`}, {name: exporter, image: "%s", args: [%s], ports: [{name: metrics, containerPort: 9000}]`, image, args)
}

func deployment(name, container, node string) string {
	return fmt.Sprintf(`- {apiVersion: apps/v1, kind: Deployment, metadata: {name: %[1]s}, spec: {selector: {matchLabels: {app: %[1]s}}, template: {metadata: {labels: {app: %[1]s}},
   spec: {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%[3]s]}]}}]}},
   containers: [{name: main, %[2]s}]}}}}
`, name, container, node)
}

const metricsPort = `, ports: [{name: metrics, containerPort: 9000}]`

// seen is what Prometheus has of a run.
type seen struct {
	t     testing.TB
	story *story.Story
	db    *series.DB
	feed  *Feed
}

func run(t testing.TB, text string) *sim.Recording {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte(text), os.DirFS("../../../scenarios"))
	require.NoError(t, err)
	rec, err := sim.Run(context.Background(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	for i, step := range rec.Steps {
		require.True(t, step.Began && step.Failed == "", "step %d: %+v", i+1, step)
	}
	return rec
}

// watch fills a DB, and checks that Fed has announced each of its metrics and jobs.
func watch(t testing.TB, rec *sim.Recording, p Plan) *seen {
	t.Helper()
	s := &seen{t: t, story: story.Of(rec), db: series.New(start)}
	s.feed = Fed(s.story)
	require.NoError(t, Fill(context.Background(), s.db, s.story, p))
	for _, one := range s.db.All() {
		require.True(t, s.feed.Has(one.Name()), one.Name())
		require.Contains(t, s.feed.Jobs, one.Labels.Get("job"))
	}
	return s
}

func (s *seen) match(selector string) []*series.Series {
	matchers, err := parser.NewParser(parser.Options{}).ParseMetricSelector(selector)
	require.NoError(s.t, err)
	return s.db.Match(matchers...)
}

// at returns the values of a selector at an instant, sorted.
func (s *seen) at(at time.Duration, selector string) (values []float64) {
	for _, one := range s.match(selector) {
		points := slices.DeleteFunc(one.Points(), func(p series.Point) bool { return p.At > at || p.At <= at-5*time.Minute })
		if n := len(points); n > 0 && !points[n-1].Stale {
			values = append(values, points[n-1].Value)
		}
	}
	slices.Sort(values)
	return values
}

func (s *seen) has(at time.Duration, selector string, want ...float64) {
	s.t.Helper()
	assert.Equal(s.t, want, s.at(at, selector), "%s at %s", selector, at)
}

func TestFaultsInUp(t *testing.T) {
	s := watch(t, run(t, database(1, "web:1", "")+`for: 14m
steps:
- {at: 1m, for: 1m, crash: node a}
- {at: 4m, for: 1m, partition: {from: node b, to: everything else, oneWay: true}}
- {at: 4m, for: 1m, degrade: {from: node c, latency: 1s}}
- {at: 6m, for: 1m, degrade: {from: node c, latency: 5s}}
- {at: 6m, for: 1m, stop: kube-scheduler}
- {at: 6m, for: 1m, slow: {component: kube-apiserver, by: 2s}}
- {at: 8m, for: 1m, slow: {component: kube-controller-manager, by: 11s}}
- {at: 10m, for: 1m, stop: kube-apiserver}
- {at: 12m, deleteMachine: node c}
- {at: 12m1s, kubectl: delete node c --ignore-not-found}`), Plan{Seed: 1})
	down := func(at time.Duration) (jobs []string) {
		for _, one := range s.match("up") {
			if slices.Equal(s.at(at, one.Labels.String()), []float64{0}) {
				jobs = append(jobs, one.Labels.Get("job")+one.Labels.Get("node"))
			}
		}
		return slices.Sorted(slices.Values(jobs))
	}
	assert.Empty(t, down(59*second))
	assert.Equal(t, []string{"kubeleta", "kubeleta", "kubeleta"}, down(95*second))
	s.has(95*second, `kubelet_node_name{node="a"}`)
	assert.Equal(t, []string{"kubeletb", "kubeletb", "kubeletb"}, down(295*second))
	assert.Equal(t, []string{"kube-scheduler", "kubeletc", "kubeletc", "kubeletc"}, down(415*second))
	assert.Equal(t, []string{"kube-controller-manager"}, down(535*second))
	assert.Equal(t, []string{"apiserver", "kube-controller-manager", "kube-scheduler"}, down(655*second))
	s.has(655*second, "kube_statefulset_replicas", 1)
	assert.Empty(t, down(719*second))
	s.has(14*time.Minute, `up{node="c"}`)
}

const calm = "for: 2m\n"

func TestPhasesHistoryAndTheTimeAfter(t *testing.T) {
	rec := run(t, database(1, "mysql:8.0", sidecar("prom/mysqld-exporter", ""))+calm)
	plan := Plan{Seed: 1, Steady: time.Minute, History: 6 * time.Hour, Until: time.Hour}
	s := watch(t, rec, plan)
	phases := map[time.Duration]bool{}
	for _, one := range s.db.All() {
		points := one.Points()
		require.Less(t, points[0].At, plan.Steady-plan.History+Interval, one.Labels)
		require.GreaterOrEqual(t, points[0].At, plan.Steady-plan.History, one.Labels)
		require.Greater(t, points[len(points)-1].At, plan.Until-Interval, one.Labels)
		for i, p := range points[1:] {
			if p.At-points[i].At != Interval || p.Stale || p.Value != points[0].Value && one.Name() != "mysql_global_status_uptime" {
				require.Fail(t, "a calm series changes", "%s: %v after %v", one.Labels, p, points[i])
			}
		}
		phases[points[0].At] = true
	}
	assert.Len(t, phases, len(s.match("up")), "each target has its own phase")
	early, late := s.at(-5*time.Hour, "mysql_global_status_uptime"), s.at(time.Hour, "mysql_global_status_uptime")
	assert.Greater(t, early[0], 3600.0, "the server has not just started")
	assert.Equal(t, 6*3600.0, late[0]-early[0])

	first := func(s *seen) time.Duration { return s.match("mysql_up")[0].Points()[0].At }
	assert.Equal(t, first(s), first(watch(t, rec, plan)))
	plan.Seed, plan.Wanted = 2, func(metric string) bool { return metric == "mysql_up" }
	other := watch(t, rec, plan)
	assert.NotEqual(t, first(s), first(other))
	assert.Empty(t, other.match(`{__name__=~".+", __name__!~"up|mysql_up"}`))

	ended, cancel := context.WithCancel(context.Background())
	cancel()
	assert.ErrorIs(t, Fill(ended, series.New(start), s.story, plan), context.Canceled)
}

func TestMonitoringInPods(t *testing.T) {
	s := watch(t, run(t, database(1, "web:1", "")+deployment("ksm", "image: registry.example/kube-state-metrics:v2", "a")+deployment("prometheus", "image: prom/prometheus:v3", "b")+`for: 14m
steps:
- {at: 1m, crash: node a}
- {at: 10m, for: 1m, crash: node b}`), Plan{Seed: 1})
	s.has(59*second, "kube_node_info", 1, 1, 1)
	s.has(6*time.Minute, "kube_node_info")
	s.has(6*time.Minute, `up{job="kube-state-metrics"}`, 0)
	s.has(9*time.Minute, `up{job="kube-state-metrics"}`, 1)
	assert.Len(t, s.match(`kube_node_info{node="c"}`), 2, "the new pod has another instance")

	require.Len(t, s.feed.Away, 2, "until it has started, and while its node is down")
	away := s.feed.Away[1]
	assert.Equal(t, 10*time.Minute, away.From)
	assert.InDelta(t, 720, away.Until.Seconds(), 60)
	assert.False(t, slices.ContainsFunc(s.match(`up{job="apiserver"}`)[0].Points(), func(p series.Point) bool { return away.Has(p.At) }))
}

func TestEachClusterHasItsOwnPrometheus(t *testing.T) {
	rec := run(t, `for: 4m
clusters: {east: {}, west: {}}
steps:
- {at: 1m, crash: cluster west}
- {at: 30s, in: west, stop: kube-scheduler}`)
	east, west := watch(t, rec.Of("east"), Plan{}), watch(t, rec.Of("west"), Plan{})
	assert.Empty(t, east.feed.Away)
	assert.NotContains(t, east.at(4*time.Minute, "up"), 0.0)
	assert.Equal(t, []Period{{time.Minute, Forever}}, west.feed.Away)
	west.has(time.Minute, `up{job="kube-scheduler"}`, 0)
}

func TestKubelets(t *testing.T) {
	const gi = 1 << 30
	s := watch(t, run(t, database(1, "web:1", "")+`for: 9m
runs: {db: {process: plain, data: 4Gi, memory: 100Mi}}
steps:
- {at: 1m, for: 1m, disk: {target: db-0, fault: full}}
- {at: 3m, for: 2m, crashLoop: db-0}
- {at: 8m, nodePressureEvict: {target: db-0, resource: memory}}`), Plan{Seed: 1})
	s.has(59*second, volumeAvailable+`{namespace="default",persistentvolumeclaim="data-db-0"}`, 6*gi)
	s.has(59*second, runningPods, 0, 0, 1)
	s.has(59*second, workingSet+`{metrics_path="/metrics/cadvisor",pod="db-0"}`, 100<<20)
	s.has(119*second, volumeAvailable, 0)
	s.has(179*second, volumeUsed, 4*gi)
	s.has(299*second, volumeCapacity)
	s.has(479*second, evictions)
	s.has(9*time.Minute, evictions+`{eviction_signal="memory.available"}`, 1)
}

func TestVelero(t *testing.T) {
	s := watch(t, run(t, `for: 9m
manifests:
- manifests/velero.yaml
- {apiVersion: velero.io/v1, kind: Schedule, metadata: {name: often, namespace: velero}, spec: {schedule: "*/4 * * * *", template: {includedNamespaces: [default]}}}
steps:
- {at: 7m59s, objectStore: denied}`), Plan{Seed: 1, Until: time.Hour})
	const often = `{schedule="often"}`
	s.has(time.Minute, backupSuccesses+often, 0)
	s.has(time.Minute, backupLastSuccess)
	s.has(7*time.Minute, backupSuccesses+often, 1)
	assert.InDelta(t, start.Add(4*time.Minute).Unix(), s.at(time.Hour, backupLastSuccess+often)[0], 60)
	s.has(time.Hour, `{__name__=~"velero_backup_(validation_)?failure_total",schedule="often"}`, 0, 1)
	assert.True(t, slices.ContainsFunc(s.match(backupLastStatus + often)[0].Points(), func(p series.Point) bool { return p.Value == 0 }))
	s.has(time.Hour, backupLastStatus+often, 1)
}

// A recording that has dropped most of its frames gives the same series.
func TestThinnedFrames(t *testing.T) {
	rec := run(t, database(3, "etcd:3.6", metricsPort)+`for: 6m
runs: {db: etcd}
steps: [{at: 1m, for: 2m, crash: the node of the primary of db}]`)
	all := func() (text []string) {
		for _, one := range watch(t, rec, Plan{Seed: 1}).db.All() {
			text = append(text, fmt.Sprint(one.Labels, one.Points()))
		}
		return text
	}
	whole, frames := all(), len(rec.Frames)
	rec.Forget(1)
	require.Less(t, len(rec.Frames), frames)
	assert.Equal(t, whole, all())
}

func TestWhyAMetricIsMissing(t *testing.T) {
	feed := watch(t, run(t, database(1, "mysql:8.4", sidecar("prom/mysqld-exporter", ""))+calm+"runs: {db: replicated}"), Plan{}).feed
	for metric, why := range map[string]string{
		"mysql_up":                              "",
		"mysql_slave_status_replica_io_running": "",
		"mysql_slave_status_slave_io_running":   "the flags of mysqld_exporter, the database's version or its simulated process do not give this metric",
		"mysql_global_status_threads_connected": "the simulated database does not have this value",
		"pg_up":                                 "the manifests do not show postgres_exporter",
		"pg_replication_lag":                    "postgres_exporter has pg_replication_lag_seconds instead of pg_replication_lag",
		"velero_backup_success_total":           "the run has no Backup or Schedule of Velero",
		"node_load1":                            "node-exporter is not simulated",
		"apiserver_request_total":               "the simulated cluster does not have this value",
	} {
		assert.Equal(t, why, feed.WhyNot(metric), metric)
	}
}

func BenchmarkFill(b *testing.B) {
	s := story.Of(run(b, database(3, "mysql:8.0", sidecar("prom/mysqld-exporter", ""))+`for: 45m
runs: {db: replicated}
clients: [{name: writer, writes: db, rate: 2, from: 50s}]
steps: [{at: 90s, crash: the node of the primary of db}]`))
	for b.Loop() {
		Fed(s)
		require.NoError(b, Fill(context.Background(), series.New(start), s, Plan{Steady: 89 * second, History: 6 * time.Hour}))
	}
}
