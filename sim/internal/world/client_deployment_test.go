package world

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// A client that belongs to a Deployment is connected only while that has pods: then PostgreSQL deletes its database.
func TestClientOfADeployment(t *testing.T) {
	s, err := scenarios.Parse("app.yaml", []byte(`
for: 4m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "postgres:16", volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}}
- apiVersion: batch/v1
  kind: Job
  metadata: {name: drop}
  spec: {suspend: true, backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: c, image: "postgres:16", command: [bash, -ec, "pg_dump -h db shop > /tmp/x; dropdb -h db shop"]}]}}}
runs: {db: {process: replicated, data: 10Mi}}
clients: [{name: app, writes: db, deployment: web, from: 30s}]
steps:
- {at: 60s, kubectl: scale deployment/web --replicas=0}
- {at: 2m, kubectl: "patch job drop -p '{\"spec\": {\"suspend\": false}}'"}
expect:
- {finally: 'job["drop"].complete'}
`), nil)
	require.NoError(t, err)
	rec := run(t, s, 1)
	require.True(t, rec.Passed(), details(rec, "Error"))
	require.Positive(t, rec.Clients[0].Acknowledged)
	for _, op := range rec.History {
		require.Less(t, op.Call, 100*time.Second, "its pods are gone")
	}
}

// A Service that publishes pods which are not Ready sends each new connection to any of them. A client that keeps its connection hardly notices.
func TestClientThatReconnects(t *testing.T) {
	failed := map[bool]int{}
	for _, reconnects := range []string{"true", "false"} {
		s, err := scenarios.Parse("front.yaml", []byte(`
for: 6m
latencies: {processStart: 40s}
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {publishNotReadyAddresses: true, selector: {app: web}, ports: [{port: 80}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: web}
  spec:
    serviceName: web
    replicas: 3
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: web}}
    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1", ports: [{containerPort: 80}], readinessProbe: {tcpSocket: {port: 80}}}]}}
clients: [{name: app, reads: web, from: 2m, retries: 0, reconnects: `+reconnects+`}]
steps: [{at: 150s, kubectl: delete pod web-1}]
`), nil)
		require.NoError(t, err)
		failed[reconnects == "true"] = run(t, s, 1).Clients[0].Failed
	}
	require.Greater(t, failed[true], 5)
	require.LessOrEqual(t, failed[false], 3)
}
