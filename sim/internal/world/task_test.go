package world

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// A container of a Job ends by itself with exit code 0. If it is stopped earlier, it has failed, and its Job creates another pod.
func TestTasksEnd(t *testing.T) {
	s, err := scenarios.Parse("task.yaml", []byte(`title: Tasks
for: 3m
cluster: {zones: [zone-a]}
manifests:
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: backup}
    spec:
      template:
        metadata: {labels: {app: backup}}
        spec:
          restartPolicy: Never
          containers: [{name: dump, image: "example.com/report:1"}]
latencies: {jobRun: 40s, imagePull: 1s}
steps:
  - {at: 20s, kubectl: delete pod -l app=backup}
expect:
  - {at: 19s, that: 'job.backup.active == 1 && pods.all(p, p.phase == "Running")'}
  - {eventually: job.backup.failed == 1, by: 25s}
  - {at: 60s, that: '!job.backup.complete'}
  - {finally: 'job.backup.complete && job.backup.succeeded == 1 && pods.all(p, p.phase == "Succeeded" && p.restarts == 0)'}
`), nil)
	require.NoError(t, err)
	rec, err := Run(t.Context(), s, Options{Seed: 1})
	require.NoError(t, err)
	require.Empty(t, said(rec))
	require.Empty(t, rec.Violations)
}

// A Job is not complete before all main containers of its pod have ended, and one that serves or sleeps for ever does not. With the policy Forbid its CronJob then
// starts nothing more (kubernetes.io/docs/concepts/workloads/pods/sidecar-containers, pkg/controller/cronjob/cronjob_controllerv2.go:syncCronJob).
func TestJobWaitsForWhatRunsBesideIt(t *testing.T) {
	for name, c := range map[string]struct {
		pod  string
		jobs int
	}{
		"a proxy":                {"containers: [WORK, {name: p, image: 'gcr.io/cloud-sql-connectors/cloud-sql-proxy:2.11', args: [a:b:c]}]", 1},
		"a proxy by its command": {"containers: [WORK, {name: p, image: x, command: [/cloud_sql_proxy, -instances=a:b:c]}]", 1},
		"a server":               {"containers: [WORK, {name: p, image: 'redis:7'}]", 1},
		"a client of that":       {"containers: [WORK, {name: p, image: 'redis:7', command: [redis-cli, ping]}]", 3},
		"a port":                 {"containers: [WORK, {name: p, image: x, ports: [{containerPort: 80}]}]", 1},
		"sleep infinity":         {"containers: [WORK, {name: p, image: busybox, command: [sh, -c, 'echo; exec sleep infinity']}]", 1},
		"tail -f":                {"containers: [WORK, {name: p, image: busybox, command: [tail, -f, /dev/null]}]", 1},
		"a loop":                 {"containers: [WORK, {name: p, image: busybox, command: [sh, -c, 'while true; do date; sleep 5; done']}]", 1},
		"a loop that ends":       {"containers: [WORK, {name: p, image: busybox, command: [sh, -c, 'while true; do [ -f /x/done ] && exit 0; sleep 5; done']}]", 3},
		"it waits in vain":       {"containers: [WORK, {name: p, image: busybox, command: [sh, -c, 'until nc -z nobody 80; do sleep 5; done']}]", 1},
		"in the background":      {"containers: [WORK, {name: p, image: x, command: [sh, -c, '/cloud_sql_proxy & wait $!']}]", 3},
		"told to end":            {"containers: [{name: w, image: busybox, command: [sh, -c, 'wget --post-data= localhost:9091/quitquitquit']}, {name: p, image: cloud-sql-proxy}]", 3},
		"something unknown":      {"containers: [WORK, {name: p, image: example.com/report}]", 3},
		"a native sidecar":       {"initContainers: [{name: p, image: cloud-sql-proxy, restartPolicy: Always}], containers: [WORK]", 3},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := scenarios.Parse("beside.yaml", []byte(`title: Beside
for: 16m
cluster: {zones: [zone-a]}
latencies: {jobRun: 20s, imagePull: 1s}
manifests:
  - {apiVersion: v1, kind: Service, metadata: {name: nobody}, spec: {selector: {app: nobody}, ports: [{port: 80}]}}
  - apiVersion: batch/v1
    kind: CronJob
    metadata: {name: c}
    spec: {schedule: "*/5 * * * *", concurrencyPolicy: Forbid, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, `+
				strings.ReplaceAll(c.pod, "WORK", "{name: w, image: busybox, command: [date]}")+`}}}}}
`), nil)
			require.NoError(t, err)
			rec, err := Run(t.Context(), s, Options{Seed: 1})
			require.NoError(t, err)
			pods := 0
			for range store.All[*corev1.Pod](rec.Frames[len(rec.Frames)-1].Store) {
				pods++
			}
			require.Equal(t, c.jobs, pods)
		})
	}
}

// A dump that is killed reports no copy, and leaves the first part of one: the shell has created the file before the dump began.
func TestKilledDumpLeavesItsFirstPart(t *testing.T) {
	for name, script := range map[string]string{"plain": "mysqldump -h db --all-databases > /b/all.sql", "compressed": "mysqldump -h db --all-databases | gzip > /b/$(date +%F).sql.gz"} {
		t.Run(name, func(t *testing.T) {
			s, err := scenarios.Parse("killed.yaml", []byte(`title: Killed
for: 20m
cluster: {zones: [zone-a]}
manifests:
  - {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 3306}]}}
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: b}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      serviceName: db
      selector: {matchLabels: {app: db}}
      template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "mysql:8.4", volumeMounts: [{name: data, mountPath: /var/lib/mysql}]}]}}
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}}]
files:
  dump.yaml:
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: dump}
      spec: {activeDeadlineSeconds: 100, backoffLimit: 0, template: {spec: {restartPolicy: Never, volumes: [{name: b, persistentVolumeClaim: {claimName: b}}],
        containers: [{name: d, image: "mysql:8.4", command: [bash, -c, "`+script+`"], volumeMounts: [{name: b, mountPath: /b}]}]}}}
runs: {db: {process: replicated, data: 40Gi}}
clients: [{name: web, writes: db, from: 1m, rate: 1}]
steps: [{at: 3m, kubectl: create -f dump.yaml}]
`), nil)
			require.NoError(t, err)
			rec, err := Run(t.Context(), s, Options{Seed: 1})
			require.NoError(t, err)
			for _, e := range rec.Events {
				require.False(t, e.Verb == trace.VerbDump, "%s: %s", e.Name, e.Detail)
			}
			last := rec.Copies[len(rec.Copies)-1]
			require.False(t, last.Gone)
			require.Empty(t, last.Copies, "a part is no copy")
			require.Greater(t, last.At, 4*time.Minute)
		})
	}
}
