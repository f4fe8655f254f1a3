package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A Job that has reached another member than the primary gets the names of all of them, among which mongorestore finds it.
func TestRestoreThroughAServiceOfAllMembers(t *testing.T) {
	rec := playWith(t, `
for: 8m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: members}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 27017}]}}
- {apiVersion: v1, kind: Service, metadata: {name: standbys}, spec: {selector: {app: db, role: replica}, ports: [{port: 27017}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    replicas: 2
    serviceName: members
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "mongo:7", command: [mongod, --replSet, shop], volumeMounts: [{name: data, mountPath: /data/db}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
- apiVersion: batch/v1
  kind: Job
  metadata: {name: load}
  spec: {suspend: true, backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: c, image: "mongo:7",
    command: [bash, -ec, "mongodump --host standbys --archive=/tmp/a; mongorestore --host standbys --port 27017 --drop --archive=/tmp/a"]}]}}}
runs: {db: {process: replicated, data: 10Mi}}
clients: [{name: app, writes: members, from: 1m, until: 2m}]
steps:
- {at: 3m, kubectl: "patch job load -p '{spec: {suspend: false}}'"}
`, nil)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	require.Len(t, found, 1, said(found))
	require.Contains(t, found[0].Rule, "mongorestore: not the primary")
	require.True(t, found[0].Cure[0].Tried)
	require.Contains(t, found[0].Cure[0].Line(), "--host shop/db-0.members,db-1.members")
	require.Contains(t, strings.Join(found[0].Details, "\n"), "Service standbys routes to any member of db, but only the primary takes writes: with --host shop/")
}
