package rehearse

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/trace"
)

// A recovery from an archive begins with a base backup, and fails probes while it fetches that.
func TestRecoveryFromABaseBackup(t *testing.T) {
	set := func(name, replicas, probe string) string {
		return `- {apiVersion: v1, kind: Service, metadata: {name: ` + name + `}, spec: {clusterIP: None, selector: {app: ` + name + `}, ports: [{port: 5432}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: ` + name + `}, spec: {replicas: ` + replicas + `, serviceName: ` + name + `, selector: {matchLabels: {app: ` + name + `}},
    template: {metadata: {labels: {app: ` + name + `}}, spec: {containers: [{name: db, image: "postgres:16", volumeMounts: [{name: data, mountPath: /data}], ` + probe + `}]}},
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}]}}
`
	}
	const liveness = "livenessProbe: {exec: {command: [pg_isready]}}"
	for _, c := range []struct {
		probe, suspend string
		recovers       bool
	}{
		{"", "false", true},
		{liveness, "false", false},
		{liveness + ", startupProbe: {exec: {command: [pg_isready]}, failureThreshold: 30}", "false", true},
		{"", "true", false},
	} {
		s, err := scenarios.Parse("base.yaml", []byte("for: 12m\nmanifests:\n"+set("old", "1", "")+set("new", "0", c.probe)+`
- {apiVersion: batch/v1, kind: CronJob, metadata: {name: base}, spec: {schedule: "2 0 * * *", suspend: `+c.suspend+`, jobTemplate: {spec: {template: {spec: {restartPolicy: Never,
    containers: [{name: c, image: tools, command: [sh, -c, "pg_basebackup -h old -D - -Ft -X none | aws s3 cp - s3://b/pg/base.tar"]}]}}}}}}
runs: {old: {process: replicated, archive: b/pg, data: 10Gi}, new: {process: replicated, recoverFrom: b/pg, data: 10Gi}}
clients: [{name: app, writes: old, from: 1m, rate: 0.2}]
steps: [{at: 8m, kubectl: scale statefulset new --replicas=1}]
`), nil)
		require.NoError(t, err)
		rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
		require.NoError(t, err)
		recovers := false
		for i := range rec.Events {
			recovers = recovers || rec.Events[i].Verb == trace.VerbRecover && rec.Events[i].Name == "new-0"
		}
		require.Equal(t, c.recovers, recovers, c)
	}
}

// A Job that fails, and succeeds at its next attempt, has hidden nothing.
func TestRetriedJob(t *testing.T) {
	for exit, hidden := range map[string]bool{trace.ReasonError: false, trace.ReasonCompleted: true} {
		runs := jobs.In([]sim.Event{
			{Kind: "Job", Name: "load", Verb: trace.VerbCreate},
			{Kind: trace.KindContainer, Name: "load-abcde/c", Verb: trace.VerbFail, Detail: "psql: no answer in time", Data: trace.Failed{Program: "psql"}},
			{Kind: trace.KindContainer, Name: "load-abcde/c", Verb: trace.VerbExit, Reason: exit},
			{Kind: "Job", Name: "load", Verb: trace.VerbUpdate, Reason: "Complete", At: time.Minute},
		})
		require.Equal(t, hidden, runs[0].Error() != "")
	}
}

// CloudNativePG does not archive to the folder from which it recovers.
func TestArchiveNotEmpty(t *testing.T) {
	set := func(name, replicas string) string {
		return `- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: ` + name + `}, spec: {replicas: ` + replicas + `, serviceName: ` + name + `, selector: {matchLabels: {app: ` + name + `}},
    template: {metadata: {labels: {app: ` + name + `}}, spec: {containers: [{name: db, image: "ghcr.io/cloudnative-pg/postgresql:16"}]}}}}
- {apiVersion: v1, kind: Service, metadata: {name: ` + name + `}, spec: {clusterIP: None, selector: {app: ` + name + `}, ports: [{port: 5432}]}}
`
	}
	for folder, refuses := range map[string]bool{"b/pg": true, "b/pg2": false} {
		s, err := scenarios.Parse("own.yaml", []byte("for: 6m\nmanifests:\n"+set("old", "1")+set("new", "0")+`
runs: {old: {process: replicated, archive: b/pg}, new: {process: replicated, recoverFrom: b/pg, archive: `+folder+`}}
clients: [{name: app, writes: old, from: 1m, rate: 0.2}]
steps: [{at: 4m, kubectl: scale statefulset new --replicas=1}]
`), nil)
		require.NoError(t, err)
		rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
		require.NoError(t, err)
		require.Equal(t, refuses, slices.ContainsFunc(rec.Events, func(e sim.Event) bool { return strings.Contains(e.Detail, "Expected empty archive") }), folder)
	}
}
