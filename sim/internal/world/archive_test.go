package world

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// databaseOf runs a single database of an image on a volume of 1Gi.
func databaseOf(t *testing.T, image, length, options, steps string) *record.Recording {
	t.Helper()
	s, err := scenarios.Parse("full.yaml", []byte(`for: `+length+`
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "`+image+`", volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {db: {process: replicated, data: 900Mi`+options+`}}
clients: [{name: app, writes: db, from: 1m, retries: 0}]
steps:
`+steps), fstest.MapFS{})
	require.NoError(t, err)
	return run(t, s, 1)
}

// exits returns how often containers have ended.
func exits(rec *record.Recording) int {
	return len(matching(rec, func(e *trace.Event) bool { return e.Kind == trace.KindContainer && e.Verb == trace.VerbExit }))
}

// Segments that cannot be archived fill the volume. MySQL then waits for room. PostgreSQL ends, and starts only on a larger volume.
func TestVolumeFullOfLog(t *testing.T) {
	for image, ends := range map[string]bool{"mysql:8.4": false, "postgres:17": true} {
		t.Run(image, func(t *testing.T) {
			rec := databaseOf(t, image, "30m", ", archive: logs/db, archiveTimeout: 1m", `- {at: 2m, objectStore: full}
- {at: 20m, kubectl: 'patch pvc data-db-0 -p ''{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'''}
`)
			require.Greater(t, rec.Clients[0].Failed, 500, "until there is room")
			require.Zero(t, rec.Clients[0].Lost)
			require.Equal(t, ends, exits(rec) > 3, "it ends each time that it is started")
			last := matching(rec, func(e *trace.Event) bool { return e.Verb == trace.VerbAck })
			require.Greater(t, last[len(last)-1].At, rec.Virtual*9/10, "the larger volume helps")
		})
	}
}

// On a disk that takes no writes, PostgreSQL ends as on one that its log has filled. MySQL refuses writes meanwhile.
func TestServerOnAFullDisk(t *testing.T) {
	for image, ends := range map[string]bool{"mysql:8.4": false, "postgres:17": true} {
		t.Run(image, func(t *testing.T) {
			rec := databaseOf(t, image, "5m", "", "- {at: 2m, for: 1m, disk: {target: db-0, fault: full}}\n")
			require.Greater(t, rec.Clients[0].Failed, 50)
			require.Zero(t, rec.Clients[0].Lost)
			require.Equal(t, ends, exits(rec) > 2, "it ends each time that it is started")
			require.True(t, rec.Pods[0].Ready, "it starts once there is room")
		})
	}
}
